// A form shows all its fields on one screen, and offers the hosts and partitions of the cluster.

import {expect, it} from 'vitest';
import {openKeyboard} from '../state/builders/keyboard.ts';

function openForm(name: string, options = {}) {
  const console = openKeyboard({mode: 'operate', ...options});
  const partitions = ['short', 'long'];
  console.state = {...console.state, summary: {...console.state.summary, nodes: ['node1', 'gpu1'], partitions}};
  return console.send('a', '/').type(name).send('enter');
}

const typed = (text: string) => ({type: 'typed', text, at: 0}) as const;
const screenOf = (console) => [console.screen()].flat().join('\n');

it('shows the earlier answers, the current field and the later fields together', () => {
  expect(screenOf(openForm('node add').type('node2').send(typed('10.0.0.2')))).toMatch(
    /hosts, such as.* node2.*\n.*first new host +10\.0\.0\.2.*\n.*settings are copied.*\n.*storage network/,
  );
});

it('offers no existing host as the name of a new one', () => {
  expect(screenOf(openForm('node add'))).not.toContain('gpu1');
});

it('takes a host from the list with the arrow keys', () => {
  const console = openForm('node add').type('node2').type('10.0.0.2');
  expect(screenOf(console)).toMatch(/node1.*\n.*gpu1.*\n.*server1/);
  console.send('down', 'down', 'down', 'up', 'enter', 'enter');
  expect(console.effectsOf('run-in-terminal')[0].words).toContain('--like=gpu1');
});

it('narrows the list to what was typed, and still accepts a host list', () => {
  expect(screenOf(openForm('node remove').send(typed('gpu')))).not.toContain('node1');
  const console = openForm('node remove').type('node[1-4]');
  expect(console.effectsOf('run-in-terminal')[0].words).toContain('node[1-4]');
});

it('returns to the previous field with its answer on Esc', () => {
  const console = openForm('node add').type('node2').send('esc', typed('0'), 'enter');
  expect(screenOf(console)).toContain('node20');
});

it.each(['en', 'ko'])('fits the longest form and its list of partitions into 80x24 in %s', (language) => {
  const console = openForm('slurm-job', {language}).type('1234').send('end', 'enter').type('').type('').type('');
  expect(screenOf(console)).toMatch(/1234[\s\S]*limit[\s\S]*QOS[\s\S]*short.*\n.*long/);
});
