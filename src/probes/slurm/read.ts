// Reads Slurm on one controller: daemons, files, ping results, and the heartbeat in the shared state directory.

import {hasCapability} from '../../base/core/capabilities.ts';
import {HpchaError} from '../../base/core/error.ts';
import type {UnitFacts} from '../../base/core/facts/host.ts';
import type {SlurmConfFacts, SlurmFacts} from '../../base/core/facts/slurm.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import {leasePaths} from '../../base/core/slurm-lease.ts';
import {manualFailover, manualRoles} from '../../base/core/slurm-manual-failover.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {canonicalName, withAliases} from '../host-names.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {parseUnitShow} from '../units.ts';
import {type CommandResults, type Output, optionalOutput, runCommands} from './command-results.ts';
import {
  mungeKeyDigestCommand,
  olderSlurmConfPath,
  slurmConfCommand,
  slurmConfDigestCommand,
  slurmConfPath,
  slurmctldFilesCommand,
  slurmctldLogCommand,
  slurmKeyDigestCommand,
  slurmLeaseCommand,
  slurmMountsCommand,
  slurmPingCommand,
  slurmPingTimeoutExitCode,
  slurmRoleCommand,
  slurmUnits,
  slurmUnitsCommand,
  slurmVersionCommand,
} from './commands.ts';
import {expandedSlurmConf, parseSlurmConf} from './conf.ts';
import {filesystemTypeAt, parseDigest, parsePing, parseUnitDependencies, parseVersion} from './parse.ts';
import {noHeartbeat, readHeartbeat} from './read-heartbeat.ts';
import {parseLeaseStatus} from './read-lease.ts';
import {readSettingsDigest} from './read-settings-digest.ts';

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
    // The ping may wait for a controller that is down, so it runs concurrently with everything else.
    const pinging = runCommands(reader, [slurmPingCommand(slurm)], signal);
    pinging.catch(() => undefined);
    const results = await runCommands(reader, Object.values(commands), signal);
    const units = slurmUnitFacts(reader, results);
    if (Object.values(units).every((unit) => unit.active === 'not-found')) return 'not-deployed';
    const version = results.optional(commands.version, (output) => parseVersion(output.stdout));
    const text = await readConf(reader, slurm, results, signal);
    const written = text === null ? null : parseSlurmConf(text);
    const known = await withAliases(reader, config, written === null ? [] : hostsIn(written), signal);
    const nameOf = (name: string): HostName => canonicalName(known, name, 'hostname');
    const conf = written === null ? null : withCanonicalHosts(written, nameOf);
    const state = conf?.stateSaveLocation ?? null;
    const fstype = results.optional(commands.mounts, (output) =>
      state === null ? null : filesystemTypeAt(output.stdout, state),
    );
    const waits = results.optional(commands.files, (output) => parseUnitDependencies(output.stdout));
    const isLeased = state === leasePaths.liveState;
    const configDigest = results.optional(commands.confDigest, (output) => requireDigest(output, reader.host));
    const [settings, heartbeat, pinged] = await Promise.all([
      readSettingsDigest(reader, config, configDigest, signal),
      isLeased ? noHeartbeat : readHeartbeat(reader, state, fstype, signal),
      pinging,
    ]);
    // Read the lease last. The ping may have taken seconds, which is as long as a whole failover.
    const lease = isLeased
      ? parseLeaseStatus((await reader.read(slurmLeaseCommand, signal)).stdout, reader.host)
      : null;
    const isManual = results.optional(commands.files, ({stdout}) => stdout.includes(manualFailover.program)) === true;
    // Such a ping does not show which controller hangs.
    const hasPingTimedOut =
      !isLeased &&
      hasCapability({slurm: version ?? ''}, 'pingAnswersAtOnce') &&
      pinged.optional(slurmPingCommand(slurm), ({exitCode}) => exitCode === slurmPingTimeoutExitCode);
    const pings = hasPingTimedOut
      ? null
      : pinged.optional(slurmPingCommand(slurm), (output) => parsePingOutput(output, conf, reader.host));
    return {
      ...units,
      version,
      ...(await lastFatal(reader, units.slurmctld, signal)),
      mungeKeyDigest: conf?.withoutMunge
        ? parseDigest(await optionalOutput(reader, slurmKeyDigestCommand(slurm), signal))
        : results.optional(commands.mungeDigest, (output) => requireDigest(output, reader.host)),
      configDigest,
      ...settings,
      conf,
      stateLocation: state === null || fstype === null ? null : {path: state, fstype},
      ...(waits == null ? {} : {waitsForMounts: waits}),
      ...heartbeat,
      ...(lease === null ? {} : {lease}),
      ...(isManual && {manual: await readManualRole(reader, signal)}),
      ping:
        pings?.flatMap((ping) => {
          if (!ping.host.includes(',')) return [{...ping, host: nameOf(ping.host)}];
          // For a slurmctld that is moved between hosts, only the host that runs it knows its location.
          return isRunning(units.slurmctld) ? [{...ping, host: reader.host}] : [];
        }) ?? null,
      problems: [...results.problems, ...pinged.problems],
    };
  },
};

function slurmUnitFacts(
  reader: HostReader,
  results: CommandResults,
): Pick<SlurmFacts, 'slurmctld' | 'slurmdbd' | 'munge'> {
  const units = parseUnitShow(results.required(slurmUnitsCommand).stdout, slurmUnits, reader.host);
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

async function readConf(
  reader: HostReader,
  slurm: ClusterConfig['slurm'],
  results: CommandResults,
  signal: AbortSignal,
): Promise<string | null> {
  const read = (targets: readonly string[]): ReadCommand => slurmConfCommand(slurm, targets);
  const usual = results.optional(slurmConfCommand(slurm), (output) => confText(output, reader.host));
  if (usual !== null) return expandedSlurmConf(reader, slurmConfPath(slurm), usual, read, signal);
  const older = await optionalOutput(reader, read([olderSlurmConfPath]), signal);
  return older === '' ? null : expandedSlurmConf(reader, olderSlurmConfPath, older, read, signal);
}

async function readManualRole(reader: HostReader, signal: AbortSignal): Promise<NonNullable<SlurmFacts['manual']>> {
  const {stdout} = await reader.read(slurmRoleCommand, signal);
  return {role: manualRoles.find((role) => role === stdout.trim()) ?? null};
}

async function lastFatal(reader: HostReader, unit: UnitFacts, signal: AbortSignal): Promise<Pick<SlurmFacts, 'fatal'>> {
  if (unit.active !== 'failed' && !unit.sub.startsWith('auto-restart')) return {};
  const fatal = [...(await optionalOutput(reader, slurmctldLogCommand, signal)).matchAll(/fatal: (.*)/g)].at(-1)?.[1];
  return fatal === undefined ? {} : {fatal: fatal.slice(0, 300)};
}

/** grep's exit code 2 means a missing or unreadable file. That is no configuration, rather than an empty one. */
function confText(output: Output, where: string): string {
  if (output.exitCode === 2)
    throw new HpchaError({code: 'missing', where, what: output.stderr.trim() || 'no slurm.conf'});
  return output.stdout;
}

/** `localhost` is left out, because it means a different host after every failover. */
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

function withCanonicalHosts(conf: SlurmConfFacts, nameOf: (name: string) => HostName): SlurmConfFacts {
  const {controllers, movedBetween, accountingHost, accountingBackupHost} = conf;
  return {
    ...conf,
    controllers: controllers.map(nameOf),
    ...(movedBetween === undefined ? {} : {movedBetween: movedBetween.map(nameOf)}),
    accountingHost: accountingHost === null ? null : nameOf(accountingHost),
    accountingBackupHost: accountingBackupHost === null ? null : nameOf(accountingBackupHost),
  };
}

function parsePingOutput(output: Output, conf: SlurmConfFacts | null, where: string): NonNullable<SlurmFacts['ping']> {
  return parsePing(output.stdout, where, output.exitCode === slurmPingTimeoutExitCode ? (conf?.controllers ?? []) : []);
}

function requireDigest(output: Output, where: string): string {
  const digest = parseDigest(output.stdout);
  if (digest === null) throw new HpchaError({code: 'missing', where, what: output.stderr.trim() || 'no digest'});
  return digest;
}
