// Prints the help, the menu entry, the form and the plan of the example action in CONTRIBUTING.md.

import {plannerOf} from '../../src/actions/registry.ts';
import {formOf, forms} from '../../src/base/text/action-forms.ts';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {planText} from '../../src/terminal/cli/run/plan-text.ts';
import {actionMenu} from '../../src/terminal/state/action-menu.ts';
import {bareSnapshot, configOf, planOf} from '../actions/support/cluster.ts';

const config = configOf();
const form = formOf('trim-disks');
const plan = (input) => plannerOf('trim-disks').plan({snapshot: bareSnapshot(config), config, input, overrides: []});

async function output(...argv: readonly string[]): Promise<string> {
  const written: string[] = [];
  await runProgram(argv, {env: {}, stdout: (text: string) => written.push(text)});
  return written.join('');
}

process.stdout.write(
  JSON.stringify({
    commands: await output('--help'),
    help: await output('trim-disks', '--help'),
    menu: actionMenu(forms, null).find((group) => group.forms.includes(form))?.title.en,
    fields: form.fields.map(({name}) => name),
    plan: planText(planOf(plan({host: 'server2'})), 'ko'),
    invalid: await Promise.try(plan, {host: 'server2', path: 'var'}).catch(({what}) => what),
  }),
);
