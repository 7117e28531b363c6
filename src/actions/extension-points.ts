// The places where `node`, `adopt`, `upgrade` and `restore --all` insert their own stages into the plan of `setup`.
//
// `setup` runs these phases (setup.ts). The indented names are the extension points, in the order in which they come.
//
//   0 prepare     packages, /etc/hosts, time, firewall
//                   beforeGlusterfsPhase
//   1 glusterfs   start glusterd, probe the peers,
//                   beforeGlusterVolume
//                 create, start and mount the volume
//   2 mariadb     write the settings, bootstrap Galera if it is new, create accounts, join nodes, start the arbitrator,
//                   beforeMariadbRestart
//                 restart nodes whose settings changed, install automatic recovery
//                   beforeRedisPhase
//   3 redis       write the settings, start servers and sentinels,
//                   beforeRedisRestart
//                 restart those whose units changed
//                   beforeSlurmFiles
//   4 slurm       write slurm.conf and the other files,
//                   beforeMunge
//                 start munge, update the etcd members and start the state stores (with the lease),
//                   beforeSlurmState, beforeClientsStart
//                 initialize the state,
//                   beforeSlurmDaemons
//                 start slurmdbd,
//                   beforeSlurmctld
//                 start slurmctld,
//                   beforeSlurmd
//                 start slurmd, restart daemons whose files changed
//   5 keepalived  write the settings, reload running instances,
//                   beforeKeepalivedStart
//                 start keepalived
//                   beforeWebPhase
//   6 web         install and start the portal and nginx
//   7 verify      test every service end to end
//
// test/actions/stage-order.test.ts lists every stage of the resulting plans.

import type {ManagedService} from '../base/core/service.ts';
import {controllersWith} from '../engine/config/hosts.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import {inSequence, type PlanFragment} from './plan-fragment.ts';

/** A position directly before the first of `stages` that the plan contains. A plan omits stages that have no steps. */
type Anchor = {readonly service: ManagedService; readonly stages: readonly string[]};

const slurmState: Anchor = {service: 'slurm', stages: ['slurm-state-stop', 'slurm-state']};
/** `slurm-primary` is omitted while `takeover-slurm` keeps the primary slurmctld masked. */
const slurmctldStages = ['slurm-primary', 'slurm-standbys'];

/** Each point uses its first anchor whose service is enabled. If none is enabled, the point is the end of the plan. */
export const extensionPoints = {
  beforeGlusterfsPhase: [{service: 'glusterfs', stages: ['glusterfs-daemon']}],
  beforeGlusterVolume: [{service: 'glusterfs', stages: ['glusterfs-volume']}],
  beforeMariadbRestart: [{service: 'mariadb', stages: ['mariadb-restart']}],
  beforeRedisPhase: [{service: 'redis', stages: ['redis-files']}],
  beforeRedisRestart: [{service: 'redis', stages: ['redis-restart']}],
  beforeSlurmFiles: [{service: 'slurm', stages: ['slurm-ground']}],
  beforeMunge: [{service: 'slurm', stages: ['slurm-munge']}],
  beforeSlurmState: [slurmState],
  /** The volume, MariaDB and Redis are running, and nothing uses their data yet. */
  beforeClientsStart: [
    slurmState,
    {service: 'keepalived', stages: ['vip-files']},
    {service: 'web', stages: ['web-administrator']},
  ],
  beforeSlurmDaemons: [{service: 'slurm', stages: ['slurm-accounting', ...slurmctldStages]}],
  beforeSlurmctld: [{service: 'slurm', stages: slurmctldStages}],
  /** Slurm accepts commands, but a stopped cluster cannot start jobs yet. */
  beforeSlurmd: [{service: 'slurm', stages: ['slurm-nodes', 'slurm-restart-accounting', 'slurm-restart']}],
  beforeKeepalivedStart: [{service: 'keepalived', stages: ['vip-first']}],
  beforeWebPhase: [{service: 'web', stages: ['web-files']}],
} as const satisfies Readonly<Record<string, readonly Anchor[]>>;

export type ExtensionPoint = keyof typeof extensionPoints;

/**
 * Inserts stages into the plan of `setup`. Throws if there is something to insert, the point's service is enabled, and
 * the plan lacks the point's stage: running those stages at any other time could damage the cluster.
 */
export function extendSetup(
  setup: PlanFragment,
  config: ClusterConfig,
  extensions: Readonly<Partial<Record<ExtensionPoint, PlanFragment>>>,
): PlanFragment {
  let extended = setup;
  for (const [point, anchors] of Object.entries<readonly Anchor[]>(extensionPoints)) {
    const added = extensions[point as ExtensionPoint];
    if (added === undefined || added.stages.length === 0) continue;
    const anchor = anchors.find(({service}) => controllersWith(config, service).length > 0);
    extended = anchor === undefined ? inSequence(extended, added) : insertBeforeStage(extended, anchor.stages, added);
  }
  return extended;
}

/** Inserts `added` before the stage with that ID, or the earliest of several. Throws if there is none. */
export function insertBeforeStage(
  whole: PlanFragment,
  stageIds: string | readonly string[],
  added: PlanFragment,
): PlanFragment {
  const wanted = [stageIds].flat();
  const index = whole.stages.findIndex(({id}) => wanted.includes(id));
  if (index < 0) {
    const addedIds = added.stages.map(({id}) => id).join(', ');
    throw new Error(`cannot insert ${addedIds}: the plan has no stage ${wanted.join(' or ')}`);
  }
  return {stages: whole.stages.toSpliced(index, 0, ...added.stages), steps: [...whole.steps, ...added.steps]};
}
