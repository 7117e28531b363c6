// Builds the three interfaces of a host on one link. The reader runs probes, the inspector reads as root, and the
// writer makes changes and requires a Permit.

import type {Argv, ReadCommand} from '../core/argv.ts';
import {HpchaError} from '../core/error.ts';
import {Permit} from '../core/operation.ts';
import type {SecretValues} from '../core/secret.ts';
import {t} from '../text/phrases.ts';
import {channelGraceMs, checkArgv, toOutput, withDeadline, withEnvironment} from './command.ts';
import {followCommand} from './follow.ts';
import type {ChangeOptions, HostConnection, HostInspector, HostReader, HostWriter, Output, ReadResult} from './host.ts';
import {HostServices, queryMs} from './host-services.ts';
import type {Link} from './link.ts';
import {LineSplitter} from './output.ts';
import {Reads} from './read-commands.ts';
import {readRootFiles, writeRootFiles} from './root-files.ts';
import type {RootRights} from './root-rights.ts';

const pingMs = 5000;
const clockCommand: ReadCommand = {name: 'ping-clock', argv: ['date', '+%s%N'], privileged: false, timeoutMs: pingMs};
const accountCommand: ReadCommand = {name: 'ping-account', argv: ['id', '-un'], privileged: false, timeoutMs: pingMs};

/**
 * `clockOffsetMs` is remote minus local time, corrected by half the round trip. It is accurate to a few milliseconds.
 */
export async function measurePing(
  host: string,
  reads: Pick<Reads, 'all'>,
  signal: AbortSignal,
): Promise<{readonly rttMs: number; readonly clockOffsetMs: number; readonly user: string}> {
  const [time, name] = await reads.all([clockCommand, accountCommand], signal);
  const clockOutput = requireOutput(time);
  const user = requireOutput(name).stdout.trim();
  const now = Date.now();
  const nanoseconds = clockOutput.stdout.trim();
  if (user === '' || !/^\d{16,20}$/.test(nanoseconds)) {
    throw new HpchaError({code: 'parse', where: host, what: t('unexpected output from date or id')});
  }
  const remote = Number(BigInt(nanoseconds) / 1_000_000n);
  return {rttMs: clockOutput.tookMs, clockOffsetMs: Math.round(remote - now + clockOutput.tookMs / 2), user};
}

function requireOutput(result: ReadResult | undefined) {
  if (result === undefined) throw new HpchaError({code: 'bug', where: 'ping', what: 'a read command has no result'});
  if (result.kind === 'error') throw result.error;
  return result.output;
}

/** A change that times out gets TERM first. A package manager then has this long to clean up before it is killed. */
const changeGraceSeconds = 10;

/** Builds the connection to a host on one link. */
export function openFaces(link: Link, rights: RootRights, secrets: SecretValues): HostConnection {
  const reads = new Reads(link, rights);
  const services = new HostServices(link, rights, reads, secrets);
  return {
    host: link.host,
    reader: readerOn(link, reads, services),
    follow: (command, sink, signal) => followCommand({link, rights}, command, sink, signal),
    inspector: inspectorOn(link, rights, services),
    writer: writerOn(link, rights, services),
    close: async () => {
      services.close();
      await link.close();
    },
  };
}

function readerOn(link: Link, reads: Reads, services: HostServices): HostReader {
  return {
    host: link.host,
    address: link.address,
    read: (command, signal) => reads.one(command, signal),
    readAll: (all, signal) => reads.all(all, signal),
    query: async (sql, signal, options) => services.query(sql, options?.timeoutMs ?? queryMs, signal),
    redis: async (port, command, signal, options) =>
      services.redis(port, command, options?.timeoutMs ?? queryMs, signal),
    ping: (signal) => measurePing(link.host, reads, signal),
  };
}

function inspectorOn(link: Link, rights: RootRights, services: HostServices): HostInspector {
  return {
    host: link.host,
    readFile: async (path, signal) => (await readRootFiles(rights, link.host, [path], signal))[0] ?? null,
    readFiles: (paths, signal) => readRootFiles(rights, link.host, paths, signal),
    inspect: (argv, options, signal) => runAsRoot(link, rights, argv, options, signal),
    query: async (sql, signal, options) => services.queryAsRoot(sql, options?.timeoutMs ?? queryMs, signal),
    redis: async (port, command, signal) => services.redis(port, command, queryMs, signal),
  };
}

function writerOn(link: Link, rights: RootRights, services: HostServices): HostWriter {
  const requirePermit = (permit: Permit): void => {
    if (permit instanceof Permit) return;
    throw new HpchaError({code: 'refused', where: link.host, what: 'a change was requested without a permit'});
  };
  return {
    host: link.host,
    address: link.address,
    run: async (argv, permit, options, signal) => {
      requirePermit(permit);
      return runAsRoot(link, rights, argv, options, signal);
    },
    writeFile: async (file, permit, signal) => {
      requirePermit(permit);
      await writeRootFiles(rights, link.host, [file], signal);
    },
    writeFiles: async (files, permit, signal) => {
      requirePermit(permit);
      await writeRootFiles(rights, link.host, files, signal);
    },
    sql: async (statement, permit, signal, options) => {
      requirePermit(permit);
      return services.change(statement, options?.timeoutMs ?? queryMs, signal);
    },
    redis: async (port, command, permit, signal) => {
      requirePermit(permit);
      return services.changeRedis(port, command, queryMs, signal);
    },
  };
}

/** Any exit code is returned as Output. A timeout throws, because it is then unknown how far the command got. */
async function runAsRoot(
  link: Link,
  rights: RootRights,
  argv: Argv,
  options: ChangeOptions,
  signal: AbortSignal,
): Promise<Output> {
  checkArgv(argv, link.host);
  const {timeoutMs, onLine, stdin, user} = options;
  const lines = onLine === undefined ? undefined : {stdout: new LineSplitter(onLine), stderr: new LineSplitter(onLine)};
  const raw = await rights.run(
    {
      argv,
      as: 'any',
      timeoutMs: timeoutMs + changeGraceSeconds * 1000 + channelGraceMs,
      ...(stdin === undefined ? {} : {stdin}),
      ...(user === undefined || user === 'root' ? {} : {user}),
      ...(lines === undefined ? {} : {onChunk: (stream, chunk) => lines[stream].add(chunk)}),
    },
    signal,
    (args) => withEnvironment(withDeadline(args, timeoutMs, changeGraceSeconds)),
  );
  lines?.stdout.end();
  lines?.stderr.end();
  const output = toOutput(raw);
  const wasKilled = output.exitCode === 124 || output.exitCode === 137;
  if (!wasKilled || output.tookMs < timeoutMs * 0.95) return output;
  throw new HpchaError({
    code: 'timeout',
    where: link.host,
    what: t('{command} timed out after {seconds} s and was killed', {
      command: argv.join(' ').slice(0, 200),
      seconds: timeoutMs / 1000,
    }),
  });
}
