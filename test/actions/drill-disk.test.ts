// The restore script of D16 removes the fill file, and restarts a database node that has left the cluster.

import {execFileSync} from 'node:child_process';
import {expect, it} from 'vitest';
import {fillDisk} from '../../src/actions/drills/faults.ts';

/** Runs the restore script with stubbed commands, and returns what it did to the unit. */
function restored(active: boolean, ready: string): string {
  const fakes = [
    `systemctl() { [ "$1" != is-active ] || return ${active ? 0 : 3}; echo "$*"; }`,
    `timeout() { printf 'wsrep_ready\\t%s\\n' '${ready}'; }`,
    'sleep() { :; }',
  ];
  const {restore} = fillDisk('/nowhere/hpcha-test', 1);
  return execFileSync('sh', ['-c', `${fakes.join('\n')}\n${restore}`], {encoding: 'utf8'});
}

it('starts a server that stopped because the disk was full', () => {
  expect(restored(false, '')).toBe('reset-failed mariadb\nstart mariadb\n');
});

it('restarts an Inconsistent node, which would never rejoin on its own', () => {
  expect(restored(true, 'OFF')).toBe('restart mariadb\n');
});

it('does not touch a node that is ready or does not respond', () => {
  expect(restored(true, 'ON')).toBe('');
  expect(restored(true, '')).toBe('');
});
