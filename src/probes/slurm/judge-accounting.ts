// Judges accounting: the primary and backup slurmdbd, and slurmctld's message queue for them
// (docs/development/services.md#slurm-accounting).

import type {SlurmClusterFacts} from '../../base/core/facts/slurm.ts';
import type {Finding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import {isRunning} from '../../base/core/service.ts';
import type {SlurmHost, SlurmView} from '../../engine/cluster/slurm.ts';
import {hostNamed} from '../../engine/cluster/slurm.ts';
import {hasSlurmLease} from '../../engine/config/hosts.ts';
import {conditionDurationMs} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';
import {openRecordStates} from './cluster-commands.ts';
import {defaultMaxJobCount} from './obstacles.ts';

export function judgeAccounting(input: JudgeInput, view: SlurmView): readonly Finding[] {
  if (!input.config.slurm.accounting) return [];
  const cluster = readingValue(input.snapshot.shared.slurmCluster) ?? null;
  const down = dbdHosts(view).filter((host) => host.facts !== null && !isRunning(host.facts.slurmdbd));
  return [
    ...down.map(dbdDown),
    ...judgeDbdResponse(view, cluster),
    ...judgeQueue(input, view, cluster),
    ...judgeRunaways(input, cluster),
    ...judgeLayout(view),
  ];
}

/** Returns the hosts that slurm.conf names for slurmdbd (at most two). Without slurm.conf, those that have the unit. */
export function dbdHosts(view: SlurmView): readonly SlurmHost[] {
  const conf = view.hosts.map((host) => host.facts?.conf ?? null).find((each) => each?.accountingHost != null);
  if (conf === null || conf === undefined) {
    return view.hosts.filter((host) => host.facts !== null && host.facts.slurmdbd.active !== 'not-found');
  }
  return [conf.accountingHost, conf.accountingBackupHost].flatMap((name) => {
    const host = hostNamed(view.hosts, name);
    return host === undefined ? [] : [host];
  });
}

function dbdDown(host: SlurmHost): Finding {
  const unit = host.facts?.slurmdbd;
  return {
    code: 'SlurmdbdDown',
    level: 'warning',
    where: host.host,
    service: 'slurm',
    params: {state: unit?.active ?? '?'},
    evidence: {command: 'systemctl show slurmdbd.service', raw: `ActiveState=${unit?.active ?? '?'}`},
    remedy: 'start',
  };
}

/** An unresponsive slurmdbd is not an outage, because slurmctld queues its messages up to a limit (see judgeQueue). */
function judgeDbdResponse(view: SlurmView, cluster: SlurmClusterFacts | null): readonly Finding[] {
  if (cluster?.dbdAnswers !== false) return [];
  const raw = dbdHosts(view).map((host) => `${host.host}: slurmdbd ${host.facts?.slurmdbd.active ?? 'not seen'}`);
  return [
    {
      code: 'SlurmAccountingDown',
      level: 'warning',
      where: 'cluster',
      service: 'slurm',
      params: {queue: cluster.dbdQueue ?? '?'},
      evidence: {command: 'sacctmgr show cluster', raw: [`${cluster.askedOf}: no response`, ...raw].join('\n')},
    },
  ];
}

/** Beyond the limit, messages are discarded and runaway jobs result (slurm.conf(5), MaxDBDMsgs). */
function judgeQueue(input: JudgeInput, view: SlurmView, cluster: SlurmClusterFacts | null): readonly Finding[] {
  const queue = cluster?.dbdQueue ?? 0;
  if (cluster === null || queue === 0) return [];
  const limit = queueLimit(view, cluster);
  const queuedMs = conditionDurationMs(
    input,
    (snapshot) => (readingValue(snapshot.shared.slurmCluster)?.dbdQueue ?? 0) > 0,
  );
  const share = queue / limit;
  const level =
    share > 0.75 ? 'critical' : share > 0.25 || (queuedMs !== null && queuedMs >= 60_000) ? 'warning' : 'info';
  return [
    {
      code: 'SlurmAccountingQueue',
      level,
      where: 'cluster',
      service: 'slurm',
      params: {queue, limit, percent: Math.round(share * 100)},
      evidence: {command: 'sdiag', raw: `DBD Agent queue size: ${queue}`},
    },
  ];
}

/** With a lease, the supervisor reports lost jobs itself. Without one, their open records are the only trace. */
function judgeRunaways({config}: JudgeInput, cluster: SlurmClusterFacts | null): readonly Finding[] {
  const {count = 0, ids = []} = cluster?.runaways ?? {};
  if (count === 0) return [];
  return [
    {
      ...(hasSlurmLease(config)
        ? ({code: 'SlurmRunawayJobs', level: 'info'} as const)
        : ({code: 'SlurmJobsVanished', level: 'warning'} as const)),
      where: 'cluster',
      service: 'slurm',
      params: {count, jobs: `${ids.join(', ')}${count > ids.length ? ', …' : ''}`},
      evidence: {command: `sacct -a -X -s ${openRecordStates(config)}; squeue -a -t all`, raw: ids.join('\n')},
      remedy: 'acknowledge-lost-jobs',
    },
  ];
}

/** Returns how many messages slurmctld queues before it discards them. */
export function queueLimit(view: SlurmView, cluster: SlurmClusterFacts): number {
  const conf = view.hosts.map((host) => host.facts?.conf ?? null).find((each) => each !== null);
  // The documented default is the larger of 10000 and MaxJobCount * 2 + nodes * 4.
  return (
    conf?.maxDbdMessages ?? Math.max(10_000, (conf?.maxJobCount ?? defaultMaxJobCount) * 2 + cluster.nodesTotal * 4)
  );
}

/** Matches the names by which a host refers to itself. */
const localhostPattern = /^(localhost(\.localdomain)?|127(\.\d+){3}|::1)$/i;

/** L18: with one slurmdbd per controller, several write to the same database, or one is missing after a failover. */
function judgeLayout(view: SlurmView): readonly Finding[] {
  const local = view.hosts.filter((host) => localhostPattern.test(host.facts?.conf?.accountingHost ?? ''));
  if (local.length === 0 || view.order.length < 2) return [];
  const raw = local
    .map((host) => `${host.host}: AccountingStorageHost=${host.facts?.conf?.accountingHost ?? ''}`)
    .join('\n');
  const evidence = {command: 'grep AccountingStorageHost slurm.conf', raw};
  return [
    {
      code: 'SlurmAccountingLocalhost',
      level: 'warning',
      where: 'cluster',
      service: 'slurm',
      params: {},
      evidence,
      remedy: 'start',
    },
  ];
}
