// One moment: what may only be answers of different age is said once all sides were asked again (docs/services.md#one-moment).

import type {Finding} from '../core/finding.ts';
import {keyOf} from '../core/finding.ts';
import type {Instant, Reading} from '../core/reading.ts';
import {services} from '../core/service.ts';
import type {PerHostProbe, Snapshot} from '../core/snapshot.ts';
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

/**
 * Whether a side that the finding rests on has not been asked again since it was first found at `since`. A side that gives no answer
 * becomes a lost reading within its probe's timeout, so nothing is held back for longer.
 */
export function isSuspicion({code, params}: Finding, since: Instant, snapshot: Snapshot): boolean {
  const probe = settledBy[code];
  if (probe === undefined) return false;
  const stale = Object.entries<Reading<unknown>>(snapshot.hosts[probe]).filter(
    ([, reading]) => reading.kind === 'seen' && reading.at - reading.tookMs < since,
  );
  // Two that hold the address by their newest word do so whatever a silent third one did.
  if (code !== 'VipDuplicate') return stale.length > 0;
  return (
    String(params['owners'])
      .split(', ')
      .filter((owner) => !stale.some(([host]) => host === owner)).length < 2
  );
}

/** Of a finding's key: it is suspected anew each time it comes. */
export function needsAllSides(key: string): boolean {
  return key.slice(0, key.indexOf('@')) in settledBy;
}
