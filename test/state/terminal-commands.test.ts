// Commands that the console runs in the terminal: what is run, and in which mode.

import {describe, expect, it} from 'vitest';
import {terminalForms} from '../../src/base/text/terminal-forms.ts';
import {readLine} from '../../src/terminal/cli/console/command-line.ts';
import {actionMenu} from '../../src/terminal/state/action-menu.ts';
import {commandWords} from '../../src/terminal/state/reduce-terminal.ts';
import {openKeyboard} from './builders/keyboard.ts';
import {buildSummary} from './builders/state.ts';
import {nodesRead} from './builders/workload.ts';

const started = (console: ReturnType<typeof openKeyboard>) =>
  console.effectsOf('run-in-terminal').map(({words}) => words.join(' '));

describe('a command without a dialog', () => {
  const changes = [
    'node remove node1',
    'upgrade',
    'rotate munge',
    'exec node1 reboot',
    'power off --all',
    'restore --all',
    'backup verify',
    'setup --nodes node1',
    'report --output x.csv',
  ];

  it.each(changes)('%s runs in operate mode only', (line) => {
    expect(started(openKeyboard({mode: 'operate'}).line(line))).toEqual([line]);
    expect(started(openKeyboard({mode: 'watch'}).line(line))).toEqual([]);
    expect(started(openKeyboard({mode: 'watch-only'}).line(line))).toEqual([]);
  });

  it.each(['doctor', 'report', 'power status'])('%s runs in watch mode too', (line) => {
    expect(started(openKeyboard({mode: 'watch-only'}).line(line))).toEqual([line]);
  });

  it('is refused with --yes, which would skip the confirmation', () => {
    expect(started(openKeyboard({mode: 'operate'}).line('exec node1 --yes reboot'))).toEqual([]);
  });
});

describe('the action menu', () => {
  it('prompts for the options of node add, and closes when the command starts', () => {
    const console = openKeyboard({mode: 'operate'}).send('a', '/').type('node add').send('enter');
    console.type('node2').type('10.0.0.2').type('node1').type('');
    expect(started(console)).toEqual(['node add --address=10.0.0.2 --like=node1 -- node2']);
    expect(console.state.layers).toHaveLength(1);
  });

  it('never lets a typed value become an option', () => {
    const console = openKeyboard({mode: 'operate'}).send('N', nodesRead(2), '*', 'X').type('--yes');
    expect(started(console)).toEqual(['exec -- node[0001-0002] --yes']);
  });

  it.each(terminalForms(['munge']))('$id builds a valid command line', (form) => {
    const input = Object.fromEntries(
      form.fields.map(({name, kind, choices}) => [name, kind === 'flag' || (choices?.at(-1) ?? 'value')]),
    );
    expect(readLine(commandWords(form, input).join(' '), buildSummary())).toMatchObject({
      kind: 'terminal',
      isReadOnly: form.terminal?.isReadOnly ?? false,
    });
  });

  it('lists every action once, in a group for its task', () => {
    const {actions} = openKeyboard().state.summary;
    const groups = actionMenu(actions, 'redis');
    expect(groups.flatMap(({forms}) => forms.map(({id}) => id)).sort()).toEqual(actions.map(({id}) => id).sort());
    expect(groups[0].forms.map(({id}) => id)).toContain('switch-redis');
    expect(groups.map(({title}) => title.en)).not.toContain('Other commands');
  });
});
