// Asks one controller about Slurm: its daemons, its files, whom it can ping, and the heartbeat on the shared state directory.

import type {ClusterConfig} from '../../config/schema.ts';
import type {ReadCommand} from '../../core/argv.ts';
import {can} from '../../core/capabilities.ts';
import {HpchaError} from '../../core/error.ts';
import type {UnitFacts} from '../../core/facts/host.ts';
import type {SlurmConfFacts, SlurmFacts} from '../../core/facts/services.ts';
import {concat, type Text} from '../../core/message.ts';
import {type HostName, isRunning} from '../../core/service.ts';
import {leasePaths} from '../../core/slurm-lease.ts';
import {t} from '../../text/phrases.ts';
import type {HostReader, ReadResult} from '../../transport/host.ts';
import {canonical, withAliases} from '../host-names.ts';
import {wholeText} from '../option-files.ts';
import {type PerHostProbeDefinition, pause} from '../probe.ts';
import {parseUnitShow} from '../units.ts';
import {
  mungeKeyDigestCommand,
  olderSlurmConfPath,
  slurmClockCommand,
  slurmConfCommand,
  slurmConfDigestCommand,
  slurmConfPath,
  slurmctldFilesCommand,
  slurmctldLogCommand,
  slurmHeartbeatCommand,
  slurmKeyDigestCommand,
  slurmLeaseCommand,
  slurmMountsCommand,
  slurmOwnPingCommand,
  slurmPingCommand,
  slurmPingCutOff,
  slurmStateMarkCommand,
  slurmUnits,
  slurmUnitsCommand,
  slurmVersionCommand,
} from './commands.ts';
import {parseSlurmConf, wholeSlurmConf} from './conf.ts';
import {parseLeaseStatus} from './read-lease.ts';

// Reads what one controller tells of Slurm:  `scontrol ping`, the heartbeat's bytes, the mount table.

/**
 * `Slurmctld(primary) at h1 is UP`, `(backup)` with two controllers, `(backup1)`, `(backup2)` with more. `waitingFor`: it was cut
 * off; the controllers in the order in which it asks. The first that it did not name is the one that did not answer; it says
 * nothing of those after that.
 */
export function parsePing(
  text: string,
  where: string,
  waitingFor: readonly string[] = [],
): NonNullable<SlurmFacts['ping']> {
  const pings = [...text.matchAll(/^Slurmctld\(([a-z]+\d*)\) at (\S+) is (UP|DOWN)/gm)].map(
    ([, role = '', host = '', state]) => ({role, host, up: state === 'UP'}),
  );
  const unresponsive = waitingFor[pings.length];
  if (unresponsive !== undefined)
    return [...pings, {role: pings.length === 0 ? 'primary' : `backup${pings.length}`, host: unresponsive, up: false}];
  if (pings.length === 0) {
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('scontrol ping listed no controller: {said}', {said: text.slice(0, 200)}),
    });
  }
  return pings;
}

/** Time and index from `od -An -v -tx1` of the heartbeat file; a short file is no heartbeat. `now` in seconds, the reader's clock. */
export function parseHeartbeat(text: string, now: number, where: string): NonNullable<SlurmFacts['heartbeat']> {
  const bytes = text.trim().split(/\s+/);
  if (bytes.length !== 16 || bytes.some((byte) => !/^[0-9a-f]{2}$/.test(byte))) {
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('the heartbeat file has {count} of 16 bytes', {count: text.trim() === '' ? 0 : bytes.length}),
    });
  }
  if (!Number.isFinite(now)) throw new HpchaError({code: 'parse', where, what: t('date did not print a valid time')});
  const writtenAt = Number(BigInt(`0x${bytes.slice(0, 8).join('')}`));
  const index = Number(BigInt(`0x${bytes.slice(8).join('')}`));
  return {index, writtenAt, ageSeconds: Math.round((now - writtenAt) * 10) / 10, digest: bytes.join('')};
}

/** Type of the file system that holds a path, by the longest mount point above it; the last mount on a point covers the others. */
export function fstypeOf(mounts: string, path: string): string | null {
  let best: {readonly point: string; readonly fstype: string} | null = null;
  for (const line of mounts.split('\n')) {
    const [, rawPoint, fstype] = line.split(' ');
    if (rawPoint === undefined || fstype === undefined) continue;
    const point = rawPoint.replace(/\\([0-7]{3})/g, (_, octal: string) =>
      String.fromCharCode(Number.parseInt(octal, 8)),
    );
    const holds = point === '/' || path === point || path.startsWith(`${point}/`);
    if (holds && (best === null || point.length >= best.point.length)) best = {point, fstype};
  }
  return best?.fstype ?? null;
}

/** `DIGEST  PATH` of sha256sum. */
export function parseDigest(text: string): string | null {
  return /^\\?([0-9a-f]{64}) /.exec(text)?.[1] ?? null;
}

/** `slurm-wlm 22.05.8`, `slurm 24.11.3`. */
export function parseVersion(text: string): string | null {
  return /^slurm\S*\s+(\S+)/m.exec(text)?.[1] ?? null;
}

/** Paths of RequiresMountsFor= and units of Requires= and BindsTo=; null where not even ExecStart= was found: no file was read. */
export function parseWaits(text: string): readonly string[] | null {
  const pairs = text.split('\n').flatMap((line): readonly (readonly [string, string])[] => {
    const cut = line.indexOf('=');
    return cut < 0 ? [] : [[line.slice(0, cut), line.slice(cut + 1).trim()]];
  });
  if (!pairs.some(([key]) => key === 'ExecStart')) return null;
  return pairs.flatMap(([key, value]) => (key === 'ExecStart' ? [] : value.split(/\s+/)));
}

export const slurmProbe: PerHostProbeDefinition<'slurm'> = {
  per: 'host',
  id: 'slurm',
  service: 'slurm',
  intervalMs: 3000,
  watchedMs: 10_000,
  timeoutMs: 7000,
  async read(reader, {config}, signal) {
    const {slurm} = config;
    const commands = {
      units: slurmUnitsCommand,
      conf: slurmConfCommand(slurm),
      confDigest: slurmConfDigestCommand(slurm),
      mungeDigest: mungeKeyDigestCommand,
      version: slurmVersionCommand(slurm),
      mounts: slurmMountsCommand,
      files: slurmctldFilesCommand,
    };
    // The ping may wait for a controller that is gone; nothing else here depends on it.
    const pinging = answersOf(reader, [slurmPingCommand(slurm)], signal);
    pinging.catch(() => undefined);
    const answers = await answersOf(reader, Object.values(commands), signal);
    const units = unitsOf(reader, answers);
    if (Object.values(units).every((unit) => unit.active === 'not-found')) return 'not-deployed';
    const version = answers.part(commands.version, (output) => parseVersion(output.stdout));
    const text = await readConf(reader, slurm, answers, signal);
    const written = text === null ? null : parseSlurmConf(text);
    const known = await withAliases(reader, config, written === null ? [] : hostsIn(written), signal);
    const nameOf = (name: string): HostName => canonical(known, name, 'hostname');
    const conf = written === null ? null : renamed(written, nameOf);
    const state = conf?.stateSaveLocation ?? null;
    const fstype = answers.part(commands.mounts, (output) => (state === null ? null : fstypeOf(output.stdout, state)));
    const waits = answers.part(commands.files, (output) => parseWaits(output.stdout));
    const isLeased = state === leasePaths.liveState;
    const [heartbeat, pinged] = await Promise.all([
      isLeased ? noHeartbeat : readHeartbeat(reader, state, fstype, signal),
      pinging,
    ]);
    // Read last: the ping may have waited for seconds, and a failover takes no longer.
    const lease = isLeased
      ? parseLeaseStatus((await reader.read(slurmLeaseCommand, signal)).stdout, reader.host)
      : null;
    const isCutOff =
      !isLeased &&
      can({slurm: version ?? ''}, 'pingAnswersAtOnce') &&
      pinged.part(slurmPingCommand(slurm), ({exitCode}) => exitCode === slurmPingCutOff);
    const pings = isCutOff
      ? await ownPing(reader, slurm, conf, signal)
      : pinged.part(slurmPingCommand(slurm), (output) => pingOf(output, conf, reader.host));
    return {
      ...units,
      version,
      ...(await lastFatal(reader, units.slurmctld, signal)),
      mungeKeyDigest: conf?.withoutMunge
        ? parseDigest(await textOf(reader, slurmKeyDigestCommand(slurm), signal))
        : answers.part(commands.mungeDigest, (output) => digestOf(output, reader.host)),
      configDigest: answers.part(commands.confDigest, (output) => digestOf(output, reader.host)),
      conf,
      stateLocation: state === null || fstype === null ? null : {path: state, fstype},
      ...(waits == null ? {} : {waitsForMounts: waits}),
      ...heartbeat,
      ...(lease === null ? {} : {lease}),
      ping:
        pings?.flatMap((ping) => {
          if (!ping.host.includes(',')) return [{...ping, host: nameOf(ping.host)}];
          // Of a slurmctld that is moved between hosts only the one on which it runs knows where it is.
          return isRunning(units.slurmctld) ? [{...ping, host: reader.host}] : [];
        }) ?? null,
      problems: [...answers.problems, ...pinged.problems],
    };
  },
};

type Output = Extract<ReadResult, {kind: 'output'}>['output'];

type Answers = {
  /** The parsed answer, or null with the reason noted: each part fails for itself. */
  part<T>(command: ReadCommand, parse: (output: Output) => T): T | null;
  /** The answer itself; what failed is thrown. */
  must(command: ReadCommand): Output;
  readonly problems: readonly Text[];
};

async function answersOf(reader: HostReader, commands: readonly ReadCommand[], signal: AbortSignal): Promise<Answers> {
  const results = await reader.readAll(commands, signal);
  const problems: Text[] = [];
  const resultOf = (command: ReadCommand): ReadResult => {
    const result = results[commands.findIndex((each) => each.name === command.name)];
    if (result === undefined)
      throw new HpchaError({
        code: 'bug',
        where: reader.host,
        what: t('{command} was not run', {command: command.name}),
      });
    return result;
  };
  return {
    problems,
    must(command) {
      const result = resultOf(command);
      if (result.kind === 'error') throw result.error;
      return result.output;
    },
    part(command, parse) {
      const result = resultOf(command);
      if (result.kind === 'error') {
        problems.push(concat`${command.name}: ${result.error.what}`);
        return null;
      }
      try {
        return parse(result.output);
      } catch (thrown) {
        if (!(thrown instanceof HpchaError)) throw thrown;
        problems.push(concat`${command.name}: ${thrown.what}`);
        return null;
      }
    },
  };
}

function unitsOf(reader: HostReader, answers: Answers): Pick<SlurmFacts, 'slurmctld' | 'slurmdbd' | 'munge'> {
  const units = parseUnitShow(answers.must(slurmUnitsCommand).stdout, slurmUnits, reader.host);
  const [slurmctld, slurmdbd, munge] = slurmUnits.map((name) => units.get(name));
  if (slurmctld === undefined || slurmdbd === undefined || munge === undefined) {
    throw new HpchaError({
      code: 'parse',
      where: reader.host,
      what: t('a Slurm unit is missing from the output of systemctl show'),
    });
  }
  return {slurmctld, slurmdbd, munge};
}

/** Of a look that only adds to the picture; empty where it failed. */
async function textOf(reader: HostReader, command: ReadCommand, signal: AbortSignal): Promise<string> {
  return wholeText((await reader.readAll([command], signal))[0]) ?? '';
}

async function readConf(
  reader: HostReader,
  slurm: ClusterConfig['slurm'],
  answers: Answers,
  signal: AbortSignal,
): Promise<string | null> {
  const read = (targets: readonly string[]): ReadCommand => slurmConfCommand(slurm, targets);
  const usual = answers.part(slurmConfCommand(slurm), (output) => confText(output, reader.host));
  if (usual !== null) return wholeSlurmConf(reader, slurmConfPath(slurm), usual, read, signal);
  const older = await textOf(reader, read([olderSlurmConfPath]), signal);
  return older === '' ? null : wholeSlurmConf(reader, olderSlurmConfPath, older, read, signal);
}

/** A ping of all that was cut off does not tell who is mute: each controller then speaks for itself alone. */
async function ownPing(
  reader: HostReader,
  slurm: ClusterConfig['slurm'],
  conf: SlurmConfFacts | null,
  signal: AbortSignal,
): Promise<SlurmFacts['ping']> {
  const word = / is (UP|DOWN)/.exec(await textOf(reader, slurmOwnPingCommand(slurm, reader.address), signal))?.[1];
  const index = conf?.controllers.indexOf(reader.host) ?? 0;
  return word === undefined
    ? null
    : [{role: index < 1 ? 'primary' : `backup${index}`, host: reader.host, up: word === 'UP'}];
}

async function lastFatal(reader: HostReader, unit: UnitFacts, signal: AbortSignal): Promise<Pick<SlurmFacts, 'fatal'>> {
  if (unit.active !== 'failed' && !unit.sub.startsWith('auto-restart')) return {};
  const fatal = [...(await textOf(reader, slurmctldLogCommand, signal)).matchAll(/fatal: (.*)/g)].at(-1)?.[1];
  return fatal === undefined ? {} : {fatal: fatal.slice(0, 300)};
}

/** grep's exit code 2 is a file that is not there or cannot be read: no configuration, rather than an empty one. */
function confText(output: Output, where: string): string {
  if (output.exitCode === 2)
    throw new HpchaError({code: 'missing', where, what: output.stderr.trim() || 'no slurm.conf'});
  return output.stdout;
}

/** `localhost` stays as it is: it means another machine after every takeover. */
function hostsIn({
  controllers,
  movedBetween = [],
  accountingHost,
  accountingBackupHost,
}: SlurmConfFacts): readonly string[] {
  return [...controllers, ...movedBetween, accountingHost, accountingBackupHost].flatMap((name) =>
    name === null || name === 'localhost' ? [] : [name],
  );
}

function renamed(conf: SlurmConfFacts, nameOf: (name: string) => HostName): SlurmConfFacts {
  const {controllers, movedBetween, accountingHost, accountingBackupHost} = conf;
  return {
    ...conf,
    controllers: controllers.map(nameOf),
    ...(movedBetween === undefined ? {} : {movedBetween: movedBetween.map(nameOf)}),
    accountingHost: accountingHost === null ? null : nameOf(accountingHost),
    accountingBackupHost: accountingBackupHost === null ? null : nameOf(accountingBackupHost),
  };
}

function pingOf(output: Output, conf: SlurmConfFacts | null, where: string): NonNullable<SlurmFacts['ping']> {
  return parsePing(output.stdout, where, output.exitCode === slurmPingCutOff ? (conf?.controllers ?? []) : []);
}

function digestOf(output: Output, where: string): string {
  const digest = parseDigest(output.stdout);
  if (digest === null) throw new HpchaError({code: 'missing', where, what: output.stderr.trim() || 'no digest'});
  return digest;
}

type HeartbeatFacts = Pick<SlurmFacts, 'heartbeat' | 'heartbeatError' | 'hasState'>;

const noHeartbeat: HeartbeatFacts = {heartbeat: null, heartbeatError: null};

/**
 * slurmctld writes the time and the index one after the other and replaces the file by unlink and link (heartbeat.c): for a moment
 * there is none, or half of one, and Gluster stretches that moment. Both were seen in the lab; neither is worth a word by itself.
 */
const heartbeatReads = 4;
const betweenReadsMs = 200;

async function readHeartbeat(
  reader: HostReader,
  state: string | null,
  fstype: string | null,
  signal: AbortSignal,
): Promise<HeartbeatFacts> {
  if (state === null || !state.startsWith('/'))
    return {heartbeat: null, heartbeatError: 'StateSaveLocation is unknown'};
  let seen = await findHeartbeat(reader, state, signal);
  for (let round = 1; round < heartbeatReads && seen.again; round += 1) {
    await pause(betweenReadsMs, signal);
    seen = await findHeartbeat(reader, state, signal);
  }
  const {heartbeat, heartbeatError} = seen;
  const isMissing = heartbeat === null && heartbeatError === null;
  // A state on another file system is a different one, whatever it holds.
  const hasState =
    isMissing && fstype === 'fuse.glusterfs' && (await textOf(reader, slurmStateMarkCommand(state), signal)) !== '';
  return {heartbeat, heartbeatError, ...(hasState && {hasState})};
}

/** `again`: it may only be between two beats. A look that hangs or is refused is not asked again: that is the answer. */
async function findHeartbeat(
  reader: HostReader,
  state: string,
  signal: AbortSignal,
): Promise<HeartbeatFacts & {readonly again: boolean}> {
  const [file, clock] = await reader.readAll([slurmHeartbeatCommand(state), slurmClockCommand], signal);
  if (file === undefined || clock === undefined) {
    throw new HpchaError({code: 'bug', where: reader.host, what: 'readAll returned too few results'});
  }
  const failed = (error: Text | null, again: boolean) => ({heartbeat: null, heartbeatError: error, again});
  if (file.kind === 'error') return failed(file.error.what, false);
  if (clock.kind === 'error') return failed(clock.error.what, false);
  if (file.output.exitCode !== 0) {
    const missing = /No such file|Stale file handle/.test(file.output.stderr);
    return missing
      ? failed(null, true)
      : failed(file.output.stderr.trim() || 'the heartbeat file cannot be read', false);
  }
  try {
    const now = Number(clock.output.stdout.trim());
    return {heartbeat: parseHeartbeat(file.output.stdout, now, reader.host), heartbeatError: null, again: false};
  } catch (thrown) {
    if (!(thrown instanceof HpchaError)) throw thrown;
    return failed(thrown.what, true);
  }
}
