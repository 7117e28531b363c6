// The first login, against a real SSH server in this process: the prompts, the output, and where the password goes.

import {existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, describe, expect, it} from 'vitest';
import {runProgram} from '../../src/terminal/cli/program.ts';
import {newKeys, type Sshd, startSshd} from '../transport/loopback-sshd.ts';
import {type FakeIo, fakeIo} from './fake-io.ts';

const hostKeys = newKeys();
const password = 'c0rrect horse';
const closing: Sshd[] = [];
afterEach(async () => {
  for (const server of closing.splice(0)) await server.close();
});

type Site = {
  readonly server: Sshd;
  readonly dir: string;
  run(io: FakeIo, ...flags: readonly string[]): Promise<number>;
};

/** One controller that accepts only a password, and an operator who has no SSH key. */
async function site({isKnown}: {readonly isKnown: boolean} = {isKnown: true}): Promise<Site> {
  const server = await startSshd({hostKeys: [hostKeys], authorized: [], password: {text: password, by: 'password'}});
  closing.push(server);
  const dir = mkdtempSync(join(tmpdir(), 'hpcha-contact-'));
  const known = !isKnown ? '' : `[127.0.0.2]:${server.port} ${hostKeys.public}\n`;
  writeFileSync(join(dir, 'known_hosts'), known);
  const ssh = `{port: ${server.port}, become: none, config_file: false, identity_file: ${dir}/id, known_hosts: ${dir}/known_hosts}`;
  const services = '{glusterfs: false, mariadb: false, redis: false, slurm: false, web: false, keepalived: true}';
  const file = join(dir, 'c.yaml');
  writeFileSync(
    file,
    `cluster: {name: contact}
ssh: ${ssh}
nodes:
  controllers:
    - {hostname: server1, ip_address: 127.0.0.2, priority: 100, vip_owner: true, services: ${services}}
network: {vip: 127.0.0.9}
`,
    {mode: 0o600},
  );
  const run = (io: FakeIo, ...flags: readonly string[]): Promise<number> =>
    runProgram(['setup', file, '--skip-multihead', ...flags], io);
  return {server, dir, run};
}

const state = (): {readonly XDG_STATE_HOME: string} => ({XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'hpcha-state-'))});

const terminal = (answers: readonly string[]): FakeIo & {readonly questions: readonly string[]} => {
  const questions: string[] = [];
  const left = [...answers];
  const leaving = new AbortController();
  const out: string[] = [];
  const io = fakeIo({
    signal: leaving.signal,
    // These tests do not cover the plan of the setup itself.
    stdout: (text) => {
      out.push(text);
      if (text.includes('dry run, nothing was changed')) leaving.abort();
    },
    stdinIsTty: true,
    env: state(),
    ask: async (question, options) => {
      questions.push(`${options?.hidden === true ? 'hidden: ' : ''}${question}`);
      const answer = left.shift();
      if (answer === undefined) throw new Error(`nobody answers: ${question}`);
      return answer;
    },
  });
  return {...io, questions, out: () => out.join('')};
};

describe('setup on a host that accepts no key yet', () => {
  it('asks for the password until it is right, and shows what it would do', async () => {
    const {server, dir, run} = await site();
    const io = terminal(['wrong', password]);
    await run(io, '--dry-run');
    const question = 'hidden: SSH password for server1 (used once, not stored): ';
    expect(io.questions).toEqual([question, question]);
    expect(io.err()).toContain('127.0.0.2 rejected the password for root');
    expect(io.err()).toContain(`No SSH key was found. ${dir}/id will be created`);
    expect(io.out()).toMatch(/install the SSH key \S+ on server1 — safe/);
    expect(io.out()).toContain('~ server1    add the key to authorized_keys');
    // A dry run creates no key, and sends the password only to sshd.
    expect(existsSync(join(dir, 'id'))).toBe(false);
    expect(server.commands.filter((command) => command.includes('mkdir -p .ssh'))).toEqual([]);
    const written = readdirSync(dir).map((name) => readFileSync(join(dir, name), 'utf8'));
    expect([...server.commands, ...written, io.out(), io.err()].join('\n')).not.toContain(password);
  });

  it('sends no password if the operator rejects an unknown host key', {timeout: 60_000}, async () => {
    const {server, run} = await site({isKnown: false});
    const io = terminal(['n']);
    expect(await run(io, '--dry-run')).toBe(77);
    expect(io.err()).toMatch(/server1: the host key is not in known_hosts: ssh-ed25519 SHA256:/);
    expect(io.questions).toEqual([expect.stringContaining('Trust them? [y/N]')]);
    expect(server.passwords()).toBe(0);
  });

  it.each([
    ['without a terminal', () => fakeIo({env: state()}), ['--yes']],
    ['with --watch', () => terminal([]), ['--watch', '--dry-run']],
  ] as const)('does not prompt %s, and says what to do', {timeout: 60_000}, async (_when, make, flags) => {
    const {server, run} = await site();
    const io = make();
    expect(await run(io, ...flags)).toBe(69);
    expect(io.err()).toContain('permission denied for root@127.0.0.2');
    expect(io.err()).toMatch(/ssh-copy-id -p \d+ root@127.0.0.2.* In a terminal, hpcha-tui setup installs the key/);
    expect(server.passwords()).toBe(0);
  });
});

it('prints the warnings about Slurm accounts in setup, but not in status', async () => {
  const {dir, run} = await site();
  const file = join(dir, 'c.yaml');
  writeFileSync(file, 'slurm: {accounts: {physics: {limits: {MaxJobs: 9}}}}\n', {flag: 'a'});
  const [setup, status] = [fakeIo({env: state()}), fakeIo({env: state()})];
  await run(setup, '--dry-run');
  await runProgram(['status', '--config', file], status);
  expect(setup.err()).toContain('AccountingStorageEnforce');
  expect(status.err() + status.out()).not.toContain('AccountingStorageEnforce');
});
