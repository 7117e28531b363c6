// Privileged reads when sudo requires a password: one password check for all, or one per command for a restricted
// account.

import {chmodSync, mkdtempSync, readFileSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it} from 'vitest';
import type {Argv} from '../../src/base/core/argv.ts';
import {Secret} from '../../src/base/core/secret.ts';
import type {Link} from '../../src/engine/transport/link.ts';
import {LocalLink} from '../../src/engine/transport/local-link.ts';
import {Reads} from '../../src/engine/transport/read-commands.ts';
import {RootAccess} from '../../src/engine/transport/root-rights.ts';
import {SudoPasswords} from '../../src/engine/transport/sudo-passwords.ts';

const never = new AbortController().signal;

/** A fake sudo that records its flags. `only` lists what the account may run. */
const standIn = (log: string, only: string): string => `#!/bin/sh
echo "$1 $*" | cut -c1-2 >> ${log}
if [ "$1" = -n ]; then echo 'sudo: a password is required' >&2; exit 1; fi
IFS= read -r line
if [ "$line" != 'right one' ]; then echo 'Sorry, try again.' >&2; exit 1; fi
shift 5
case "$1" in ${only}) exec "$@" ;; esac
echo 'Sorry, user kim is not allowed to execute that as root on server1.' >&2; exit 1
`;

function withSudoFrom(dir: string, [program, ...words]: Argv): Argv {
  return [program, ...words.map((word) => (word.startsWith('PATH=') ? word.replace('PATH=', `PATH=${dir}:`) : word))];
}

function host(only: string): {readonly looks: Reads; checks(): number} {
  const dir = mkdtempSync(join(tmpdir(), 'hpcha-sudo-'));
  const log = join(dir, 'log');
  writeFileSync(join(dir, 'sudo'), standIn(log, only));
  chmodSync(join(dir, 'sudo'), 0o755);
  const local = new LocalLink('server1', '127.0.0.1');
  const link: Link = {
    ...{host: 'server1', address: '127.0.0.1', batchesReads: true, user: 'kim'},
    exec: (request, signal) => local.exec({...request, argv: withSudoFrom(dir, request.argv)}, signal),
    openStream: (target, signal) => local.openStream(target, signal),
    close: () => local.close(),
  };
  const passwords = new SudoPasswords(async () => new Secret('right one'));
  const checks = (): number => readFileSync(log, 'utf8').match(/^-k/gm)?.length ?? 0;
  return {looks: new Reads(link, new RootAccess(link, 'auto', passwords)), checks};
}

const asked = (round: number) =>
  Array.from({length: 12}, (_, index) => ({
    ...{name: 'look', argv: ['echo', `${round}.${index}`] as const, privileged: true, timeoutMs: 5000},
  }));
const said = async (looks: Reads, round: number): Promise<readonly string[]> =>
  (await looks.all(asked(round), never)).map((one) =>
    one.kind === 'output' ? one.output.stdout.trim() : `${one.error.what}`,
  );

it('privileged reads go through one agent that runs as root', async () => {
  const {looks, checks} = host('*');
  for (const round of [1, 2, 3]) expect(await said(looks, round)).toEqual(asked(round).map(({argv}) => argv[1]));
  // The password was tried, and the program started.
  expect(checks()).toBe(2);
});

it('privileged reads are sent one by one if sudo allows only those commands', async () => {
  const {looks, checks} = host('echo');
  for (const round of [1, 2]) expect(await said(looks, round)).toEqual(asked(round).map(({argv}) => argv[1]));
  expect(checks()).toBe(2 + 2 * 12);
});
