// The parts of `node replace` that let Redis and Slurm continue from a minority, after half or more of their hosts were
// reinstalled. volume.ts does the same for GlusterFS.

import {script} from '../../base/core/argv.ts';
import {timeText} from '../../base/core/facts/slurm-lease.ts';
import type {Finding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {leasePaths, leaseUnits} from '../../base/core/slurm-lease.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {isReplica} from '../../engine/cluster/redis.ts';
import {slurmView} from '../../engine/cluster/slurm.ts';
import {generationsOnDisks} from '../../engine/cluster/slurm-lease.ts';
import {leaseVoters} from '../../engine/config/hosts.ts';
import {exitsZero} from '../command-operations.ts';
import {criticalFinding} from '../common-findings.ts';
import {hostnames} from '../hostnames.ts';
import {inSequence, noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {agreedMaster, redisNodes, serverInfo} from '../redis/masters.ts';
import {leaseCommand, stateCopyTimeoutMs} from '../slurm/lease/command.ts';
import {clearFenceTerms} from '../slurm/lease/move-state.ts';
import {checkOn} from '../step.ts';
import {leavesMinorityOf, type MembershipChange} from './change.ts';

/**
 * Too few sentinels remain to elect a master. The replicas still follow the old address, so one must be promoted before
 * an empty server starts there.
 */
export function promoteRedisReplica(change: MembershipChange): PlanFragment {
  const {snapshot, config} = change;
  const nodes = redisNodes(snapshot, config);
  const hosts = nodes.map(({host}) => host);
  if (config.redis.mode !== 'sentinel' || !leavesMinorityOf(change, hosts)) return noStages;
  const {named} = agreedMaster(nodes);
  const isMasterReplaced = nodes.some(
    ({host, address}) => change.input.added.includes(host) && named.includes(address),
  );
  const running = nodes.filter((node) => serverInfo(node) !== null);
  const hasNoMaster = running.every((node) => isReplica(serverInfo(node) ?? {}));
  const sentinels = running.filter(({facts}) => facts?.sentinel?.master != null);
  const [sentinel] = sentinels;
  if (!isMasterReplaced || !hasNoMaster || sentinel === undefined) return noStages;
  const name = config.redis.sentinel.master_name;
  const addresses = running.map(({address}) => address);
  const anyRemaining = addresses.join('|').replaceAll('.', '\\.');
  return stageFragment('members-redis-promote', t('promote a remaining Redis replica'), [
    {
      on: sentinel.host,
      title: t('run SENTINEL FAILOVER'),
      operation: {
        kind: 'redis',
        port: 26_379,
        look: {command: ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name], matches: `^(${anyRemaining})$`},
        commands: [['SENTINEL', 'FAILOVER', name]],
      },
      after: sentinels.map(({host}) => checkOn(host, 'sentinel-names', {name, addresses})),
    },
  ]);
}

export type LeaseRebuild = {
  readonly discardEtcd: PlanFragment;
  readonly restoreState: PlanFragment;
  readonly blockers: readonly Finding[];
};

/** etcd holds only the lease and the name of the last saved state. The state itself is in the remaining stores. */
export function planLeaseRebuild(change: MembershipChange): LeaseRebuild {
  const {snapshot, config} = change;
  const nothing = {discardEtcd: noStages, restoreState: noStages, blockers: []};
  const {lease} = slurmView(change);
  const voters = hostnames(leaseVoters(config));
  if (lease === null || lease.head !== null || !leavesMinorityOf(change, voters)) return nothing;
  const newest = generationsOnDisks(lease).find(({isIncomplete}) => isIncomplete !== true);
  const on = newest?.hosts[0];
  if (newest === undefined || on === undefined)
    return {...nothing, blockers: [criticalFinding('MembersNotServing', {service: leaseUnits.store})]};
  const title = t("restore Slurm's state as of {time} (generation {name})", {
    time: timeText(newest.savedAt),
    name: newest.name,
  });
  const unless = exitsZero(leaseCommand('has-state'));
  const operation = {kind: 'exec', argv: leaseCommand('restore', newest.name), unless} as const;
  return {
    discardEtcd: discardEtcd(change, voters),
    restoreState: inSequence(
      // The lost controllers may have held later terms than the remaining ones know.
      clearFenceTerms(snapshot, config),
      stageFragment('members-slurm-state', title, [{on, title, operation, timeoutMs: stateCopyTimeoutMs}]),
    ),
    blockers: [],
  };
}

/** This runs before the lease is installed on the new hosts. So if they have it, an earlier run has done this. */
function discardEtcd({snapshot, input: {added}}: MembershipChange, voters: readonly HostName[]): PlanFragment {
  if (added.some((host) => readingValue(readingOf(snapshot, 'slurm', host))?.lease !== undefined)) return noStages;
  const title = t('move aside the etcd data that has lost its majority');
  const hasNoEtcd = ['test', '!', '-e', `${leasePaths.etcdData}/cluster.env`] as const;
  // The directory is a mount point, so it is copied and emptied.
  const moveAside =
    'systemctl stop "$1" && cp -a "$2" "$2.lost-$(date -u +%Y%m%dT%H%M%SZ)" && rm -rf "$2/data" "$2/cluster.env"';
  const argv = script('hpcha-etcd', moveAside, leaseUnits.etcd, leasePaths.etcdData);
  return stageFragment(
    'members-etcd',
    title,
    voters
      .filter((host) => !added.includes(host))
      .map((on) => ({
        on,
        title,
        operation: {kind: 'exec', argv, unless: exitsZero(hasNoEtcd)},
        before: added.map((host) => checkOn(host, 'command-succeeds', {argv: hasNoEtcd})),
      })),
  );
}
