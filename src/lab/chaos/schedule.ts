// What a campaign does, as data: a list of episodes, each of which injects faults and removes them again.

/**
 * Hosts are named by their role when the episode starts, so that a seed aims at the same roles in every run.
 * `standby1` and `standby2` are the first two controllers that do not run the active slurmctld.
 */
export type Target = 'active' | 'standby1' | 'standby2' | 'node';

export type Targets = readonly (Target | 'controllers')[];

export const DAEMONS = {
  slurmctld: {unit: 'slurmctld.service', command: 'slurmctld'},
  'slurm-supervisor': {unit: 'slurmctld.service', command: ''},
  etcd: {unit: 'hpcha-etcd.service', command: ''},
  'slurm-store': {unit: 'hpcha-slurm-store.service', command: ''},
  slurmdbd: {unit: 'slurmdbd.service', command: ''},
  mariadb: {unit: 'mariadb.service', command: ''},
  glusterd: {unit: 'glusterd.service', command: ''},
  brick: {unit: 'glusterd.service', command: 'glusterfsd'},
  redis: {unit: 'redis-server.service', command: ''},
  keepalived: {unit: 'keepalived.service', command: ''},
} as const;

export type Daemon = keyof typeof DAEMONS;

/** A fault that holds while the steps in `during` run, and is removed afterwards. */
export type LastingFault = {readonly during: readonly Step[]} & (
  | {readonly kind: 'link-down'; readonly host: Target}
  | {readonly kind: 'partition'; readonly host: Target; readonly peers: Targets; readonly drops: Direction}
  | {readonly kind: 'packet-loss'; readonly host: Target; readonly percent: number}
  | {readonly kind: 'freeze'; readonly host: Target}
  | {readonly kind: 'full-disk' | 'hung-disk'; readonly host: Target}
  | {readonly kind: 'full-volume'}
);

export type Direction = 'both' | 'incoming' | 'outgoing';

export type Step =
  | LastingFault
  | {readonly kind: 'power-off' | 'shut-down' | 'power-on' | 'restart-mariadb'; readonly hosts: Targets}
  | {readonly kind: 'kill'; readonly host: Target; readonly daemon: Daemon}
  | {readonly kind: 'operator'; readonly words: readonly string[]; readonly host?: Target}
  | {readonly kind: 'wait'; readonly seconds: number}
  | {readonly kind: 'expect'; readonly service: 'slurm' | 'vip'};

export type Episode = {
  /** Its place in the seed's full schedule, from 1. It stays the same when only some episodes are replayed. */
  readonly number: number;
  readonly title: string;
  readonly steps: readonly Step[];
  /** False if the next episode starts while the cluster is still recovering. */
  readonly awaitsRecovery: boolean;
};

export type Schedule = {
  readonly episodes: readonly Episode[];
  /** Whether a recovery may take the one command that `status` names. */
  readonly allowsOperator: boolean;
};

export function wait(seconds: number): Step {
  return {kind: 'wait', seconds};
}

export function waitedSeconds(steps: readonly Step[]): number {
  const secondsOf = (step: Step): number => {
    if (step.kind === 'wait') return step.seconds;
    return 'during' in step ? waitedSeconds(step.during) : 0;
  };
  return steps.reduce((sum, step) => sum + secondsOf(step), 0);
}
