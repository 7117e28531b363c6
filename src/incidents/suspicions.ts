// One moment: what may only be answers of different age is said once all sides were asked again (docs/services.md#one-moment).

import {keyOf} from '../core/finding.ts';
import {services} from '../core/service.ts';
import type {PerHostProbe} from '../core/snapshot.ts';
import type {Judgement} from '../core/verdict.ts';

/** Findings that compare what several controllers said, or two files of one, and the probe that settles each. */
const settledBy: Readonly<Record<string, PerHostProbe>> = {
  VipDuplicate: 'keepalived',
  VipOrphaned: 'keepalived',
  VipAbsent: 'keepalived',
  VipMasterWithoutAddress: 'keepalived',
  VipStaleNeighbour: 'keepalived',
  GaleraViewsDiffer: 'mariadb',
  GaleraSplitBrain: 'mariadb',
  GaleraUnknownMember: 'mariadb',
  GaleraForeignNode: 'mariadb',
  RedisTwoMasters: 'redis',
  RedisStaleMaster: 'redis',
  RedisSentinelsDisagree: 'redis',
  RedisReplicaOfAnother: 'redis',
  RedisClusterDisagreement: 'redis',
  SlurmDualControl: 'slurm',
  SlurmStateDirDiverged: 'slurm',
  GlusterPeerAsymmetry: 'glusterfs',
};

/** Keys of the poll tasks to ask at once for what `after` finds and `before` did not. */
export function questionsBetween(before: Judgement | null, after: Judgement): readonly string[] {
  if (before === null) return [];
  const hosts = Object.keys(after.controllers);
  const everywhere = (probe: string): readonly string[] => hosts.map((host) => `${probe}@${host}`);
  const known = new Set(before.findings.map(keyOf));
  // What went unanswered is asked again by the poller itself; more questions would only add to the load that caused it.
  const fresh = after.findings.filter(
    (each) => (each.level === 'warning' || each.level === 'critical') && !known.has(keyOf(each)),
  );
  const sides = fresh.flatMap(({code}) => settledBy[code] ?? []).flatMap(everywhere);
  // Whether it was ordered, or the controller has just booted.
  const orders = fresh.length === 0 ? [] : everywhere('host');
  const moved = hosts.some((host) => before.controllers[host]?.reach !== after.controllers[host]?.reach);
  return [...new Set([...sides, ...orders, ...(moved ? services.flatMap(everywhere) : [])])];
}
