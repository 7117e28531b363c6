// The hook as the build compiles it, preloaded into a small imitation of slurmctld.

import {execFileSync} from 'node:child_process';
import {once} from 'node:events';
import {readFileSync} from 'node:fs';
import {connect} from 'node:net';
import {join} from 'node:path';
import {expect, onTestFinished, test} from 'vitest';
import {compileHook, hookLibraries} from '../../scripts/build/hook-libraries.ts';
import {hookEnvironment} from '../../src/controller/supervisor/hook/hook-environment.ts';
import {linux} from '../../src/controller/supervisor/system/linux.ts';
import {temporaryDirectory} from './support.ts';

const [ping, submit] = [1008, 4003];
const messageBytes = 16;

test('the libraries require no version of glibc', () => {
  for (const library of Object.values(hookLibraries()))
    expect(Buffer.from(library, 'base64').includes('GLIBC')).toBe(false);
});

async function startImitation(call: 'send' | 'writev') {
  const cwd = temporaryDirectory();
  const program = join(cwd, 'slurmctld');
  execFileSync('gcc', ['-rdynamic', '-pthread', '-o', program, join(import.meta.dirname, 'imitated-slurmctld.c')]);
  const reports: string[] = [];
  const log: string[] = [];
  const daemon = linux.startDaemon(program, [call], {
    cwd,
    env: {...hookEnvironment, LD_PRELOAD: compileHook(process.arch)},
    onLogLine: (line) => log.push(line),
    onChannelLine: (line) => reports.push(line),
  });
  onTestFinished(() => daemon.kill('SIGKILL'));
  const ticketOf = (event: string) => reports.findLast((line) => line.startsWith(event))?.split(' ')[1];
  daemon.sendChannelLine('hold');
  await expect.poll(() => ticketOf('holding') && log[0], {timeout: 20_000}).toBeDefined();

  /** The type follows the flags from Slurm 22.05 (protocol 38), and is two bytes later before. */
  function request(type: number, protocol: number) {
    const message = Buffer.alloc(messageBytes);
    message.writeUInt32BE(messageBytes - 4);
    message[4] = protocol;
    message.writeUInt16BE(type, protocol >= 38 ? 8 : 10);
    const socket = connect(Number(log[0]), '127.0.0.1');
    onTestFinished(() => void socket.destroy());
    socket.resume().write(message);
    return socket;
  }
  return {daemon, cwd, ticketOf, request};
}

test.each([
  ['send', 36],
  ['send', 38],
  ['writev', 42],
] as const)(
  'with %s and protocol %i, a query passes while a submission waits for its release',
  async (call, protocol) => {
    const {daemon, ticketOf, request} = await startImitation(call);
    const submission = request(submit, protocol);
    await expect.poll(() => ticketOf('waiting'), {timeout: 20_000}).toBeDefined();
    daemon.sendChannelLine('save');
    await expect.poll(() => ticketOf('saved'), {timeout: 20_000}).toBe(ticketOf('waiting'));
    const query = request(ping, protocol);
    await once(query, 'end');
    expect([query.bytesRead, submission.bytesRead, submission.readableEnded]).toEqual([16, 15, false]);

    daemon.sendChannelLine(`release ${ticketOf('saved')}`);
    await once(submission, 'end');
    expect(submission.bytesRead).toBe(messageBytes);
  },
);

test('a child of slurmctld gets neither the hook nor the channel', async () => {
  const {cwd} = await startImitation('send');
  const seen = readFileSync(join(cwd, 'child'), 'utf8');
  expect(seen).toContain('0 -> /dev/null');
  expect(seen).not.toMatch(/LD_PRELOAD|HPCHA_HOOK|\s3 -> socket/);
});
