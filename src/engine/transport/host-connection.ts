// Builds the three interfaces of a host on one link. The reader runs probes, the inspector reads as root, and the
// writer makes changes and requires a Permit.

import type {Argv} from '../../base/core/argv.ts';
import {HpchaError} from '../../base/core/error.ts';
import {Permit} from '../../base/core/permit.ts';
import type {SecretValues} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import type {Bmc} from './bmc/bmc.ts';
import {abbreviateCommand, channelGraceMs, checkArgv, toOutput, withDeadline, withEnvironment} from './command.ts';
import {followCommand} from './follow.ts';
import type {ChangeOptions, HostConnection, HostInspector, HostReader, HostWriter, Output} from './host.ts';
import {HostServices, queryMs} from './host-services.ts';
import type {Link} from './link.ts';
import {measurePing} from './ping.ts';
import {Reads} from './read-commands.ts';
import {readRootFiles, writeRootFiles} from './root-files.ts';
import type {RootAccess} from './root-rights.ts';
import {LineSplitter} from './stream-buffers.ts';

/** A change that times out gets TERM first. A package manager then has this long to clean up before it is killed. */
const changeGraceSeconds = 10;

/** Builds the connection to a host on one link. */
export function openHostConnection(link: Link, rights: RootAccess, secrets: SecretValues, bmc: Bmc): HostConnection {
  const reads = new Reads(link, rights);
  const services = new HostServices(link, rights, reads, secrets);
  return {
    host: link.host,
    reader: readerOn(link, reads, services),
    follow: (command, sink, signal) => followCommand({link, rights}, command, sink, signal),
    readLarge: (command, onChunk, signal) => reads.onOwnChannel(command, signal, onChunk),
    inspector: inspectorOn(link, rights, services, bmc),
    writer: writerOn(link, rights, services, bmc),
    close: async () => {
      await services.close();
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

function inspectorOn(link: Link, rights: RootAccess, services: HostServices, bmc: Bmc): HostInspector {
  return {
    host: link.host,
    readFile: async (path, signal) => (await readRootFiles(rights, link.host, [path], signal))[0] ?? null,
    readFiles: (paths, signal) => readRootFiles(rights, link.host, paths, signal),
    inspect: (argv, options, signal) => runAsRoot(link, rights, argv, options, signal),
    query: async (sql, signal, options) => services.queryAsRoot(sql, options?.timeoutMs ?? queryMs, signal),
    redis: async (port, command, signal) => services.redis(port, command, queryMs, signal),
    powerState: (signal) => bmc.state(signal),
    bmcIdentity: (signal) => bmc.identity(signal),
  };
}

function writerOn(link: Link, rights: RootAccess, services: HostServices, bmc: Bmc): HostWriter {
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
    setPower: async (state, permit, signal) => {
      requirePermit(permit);
      await bmc.set(state, signal);
    },
  };
}

/** Any exit code is returned as Output. A timeout throws, because it is then unknown how far the command got. */
async function runAsRoot(
  link: Link,
  rights: RootAccess,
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
      command: abbreviateCommand(argv),
      seconds: timeoutMs / 1000,
    }),
  });
}
