// Reads the whole Slurm cluster from one controller. It uses summaries only, so that the output stays a few lines long
// even with 10,000 nodes and 100,000 jobs.

import {HpchaError} from '../../base/core/error.ts';
import type {SlurmClusterFacts} from '../../base/core/facts/slurm.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import type {Instant} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {parseClusterRow} from '../../base/core/slurm-registration.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {slurmView} from '../../engine/cluster/slurm.ts';
import {controllersWith, slurmClusterName} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {ReadResult} from '../../engine/transport/host.ts';
import type {PerClusterProbeDefinition} from '../probe.ts';
import {
  slurmAccountingCommand,
  slurmLoadCommand,
  slurmNodesCommand,
  slurmPartitionsCommand,
} from './cluster-commands.ts';
import {parseLoad, parseNodes, parsePartitions} from './parse-cluster.ts';
import {readObstacles} from './read-obstacles.ts';
import {beginRunawayCheck} from './read-runaways.ts';
import {readUsage} from './read-usage.ts';

export const slurmClusterProbe: PerClusterProbeDefinition<'slurmCluster'> = {
  per: 'cluster',
  id: 'slurmCluster',
  service: 'slurm',
  intervalMs: 5000,
  watchedMs: 20_000,
  timeoutMs: 5000,
  observers,
  async read(reader, {config, now, before}, signal) {
    const {slurm} = config;
    const commands = [slurmNodesCommand(slurm), slurmPartitionsCommand(slurm), slurmLoadCommand(slurm)] as const;
    const known = slurm.accounting ? cachedAccounting(before, reader.host, now()) : null;
    const accounting = slurm.accounting && known === null ? [slurmAccountingCommand(slurm)] : [];
    const [[nodes, partitions, load, dbd], usage, findRunaways] = await Promise.all([
      reader.readAll([...commands, ...accounting], signal),
      readUsage(reader, config, before, signal),
      beginRunawayCheck(reader, {config, before, now: now()}, signal),
    ]);
    if (isMissing(nodes)) return 'not-deployed';
    const summary = parseNodes(completeText(nodes, commands[0], reader.host), reader.host);
    const parts = parsePartitions(completeText(partitions, commands[1], reader.host));
    // sinfo prints no end marker. If a partition has nodes but sinfo lists none, its output was truncated.
    if (summary.unreadLines === undefined && parts.some((part) => part.nodes > 0) && summary.nodesTotal === 0)
      throw new HpchaError({
        code: 'parse',
        where: reader.host,
        what: t('the output of {command} is truncated', {command: commands[0].name}),
      });
    const counts = parseLoad(completeText(load, commands[2], reader.host), reader.host);
    const [obstacles, runaways] = await Promise.all([
      readObstacles(reader, {config, before}, {...summary, ...counts}, signal),
      findRunaways(counts),
    ]);
    return {
      askedOf: reader.host,
      ...summary,
      ...usage,
      partitions: parts,
      ...counts,
      ...obstacles,
      ...runaways,
      ...(known ?? parseAccounting(config, dbd, now())),
    };
  },
};

/** The active controller comes first, because no network fault can separate it from slurmctld. Standbys come next. */
function observers(snapshot: Snapshot, config: ClusterConfig): readonly HostName[] {
  const view = slurmView({snapshot, config});
  const rank = (host: HostName): number => {
    if (view.inControl?.host === host) return 0;
    return view.running.some((each) => each.host === host) ? 1 : 2;
  };
  const names = controllersWith(config, 'slurm').map((controller) => controller.hostname);
  return [...names].sort((a, b) => rank(a) - rank(b));
}

function isMissing(result: ReadResult | undefined): boolean {
  return result?.kind === 'error' && result.error.code === 'missing';
}

function completeText(result: ReadResult | undefined, command: ReadCommand, where: string): string {
  if (result === undefined)
    throw new HpchaError({code: 'bug', where, what: t('{command} was not run', {command: command.name})});
  if (result.kind === 'error') throw result.error;
  const {stdout, truncated} = result.output;
  if (truncated || (stdout !== '' && !stdout.endsWith('\n')))
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('the output of {command} is truncated', {command: command.name}),
    });
  return result.output.stdout;
}

type Accounting = Pick<SlurmClusterFacts, 'dbdAnswers' | 'dbdControlHost' | 'dbdAnsweredAt'>;

/**
 * sacctmgr takes 180 ms however fast slurmdbd is, because each of its four exchanges hits a 40 ms delayed ACK. So a
 * successful result is reused for this long. A failure, or a result from another observer, is never reused.
 */
const accountingCacheMs = 10_000;

function cachedAccounting(before: SlurmClusterFacts | null, observer: HostName, now: Instant): Accounting | null {
  if (before?.dbdAnswers !== true || before.dbdAnsweredAt === undefined || before.askedOf !== observer) return null;
  const {dbdAnswers, dbdControlHost, dbdAnsweredAt} = before;
  return now - dbdAnsweredAt < accountingCacheMs ? {dbdAnswers, dbdControlHost, dbdAnsweredAt} : null;
}

/** An unreachable slurmdbd is recorded as a fact. The rest of the reading remains valid. */
function parseAccounting(config: ClusterConfig, result: ReadResult | undefined, now: Instant): Accounting {
  if (result === undefined) return {dbdAnswers: null, dbdControlHost: null};
  // A working slurmdbd lists the cluster, so empty output is a failure.
  if (result.kind === 'error' || result.output.exitCode !== 0 || !result.output.stdout.endsWith('\n'))
    return {dbdAnswers: false, dbdControlHost: null};
  const row = parseClusterRow(result.output.stdout, slurmClusterName(config));
  return {dbdAnswers: true, dbdControlHost: row?.controlHost ?? null, dbdAnsweredAt: now};
}
