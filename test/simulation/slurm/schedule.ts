// Draws a cluster and its schedule of faults, operator commands and submissions, and names their simpler forms.

import type {Random} from '../random.ts';
import {type StepKind, stepKinds} from './steps.ts';

export type Setup = {
  readonly voters: 3 | 5;
  readonly hasWitness: boolean;
  readonly controllerTimeout: number;
  /** `old`: before 3.4.31 and 3.5.13, with the paths of 3.3. */
  readonly etcd: 'old' | 'new';
  readonly state: 'empty' | 'imported' | 'about to wrap';
  /** `counts`: with `wait_for_replication: false`. `unsupported`: with Slurm 26.05. */
  readonly hook: 'holds' | 'counts' | 'unsupported';
  /** The mean time between submissions; 0 for none. */
  readonly submitEveryMs: number;
  readonly runsJobs: boolean;
  /** For so long nothing is submitted after the last step. */
  readonly idleMs: number;
};

export type Step = {
  readonly atMs: number;
  readonly kind: StepKind;
  /** The holder of the lease, the leader of etcd, or a host by its distance from the holder. */
  readonly on: 'holder' | 'leader' | number;
  readonly ms: number;
  /** The step waits for this moment, which would seldom be hit by chance. */
  readonly upon?: 'acquisition' | 'capture' | 'commit' | 'stop';
};

const allKinds = Object.keys(stepKinds) as StepKind[];
const userKinds: readonly StepKind[] = ['submit', 'reject', 'cancel'];

/** Each schedule uses only a few kinds of steps, so that those meet each other often. */
export function draw(random: Random): {setup: Setup; steps: Step[]} {
  const isHealthy = random.chance(0.06);
  const sparesHolder = random.chance(0.12);
  const setup: Setup = {
    voters: random.chance(0.15) ? 5 : 3,
    hasWitness: random.chance(0.15),
    controllerTimeout: random.pick([5, 8, 8, 8, 16]),
    etcd: random.chance(0.6) ? 'old' : 'new',
    state: random.pick(['empty', 'imported', 'imported', 'about to wrap']),
    hook: random.pick(['holds', 'holds', 'holds', 'counts', 'unsupported']),
    submitEveryMs: isHealthy ? 0 : random.pick([0, 400, 1500, 1500]),
    runsJobs: random.chance(0.5),
    idleMs: random.chance(isHealthy ? 0.5 : 0.005) ? 130_000 : 0,
  };
  const drawKinds = () => Array.from({length: random.integer(1, 4)}, () => random.pick(allKinds));
  const kinds = isHealthy
    ? userKinds
    : [random.pick(['power', 'isolate', 'stall', 'freeze', 'pause machine']), ...drawKinds()];
  let atMs = 0;
  const steps = Array.from({length: random.integer(1, 6)}, (): Step => {
    atMs += random.magnitude(100, 8000);
    const standby = random.integer(1, setup.voters - 1);
    return {
      atMs,
      kind: random.pick(kinds),
      on: random.pick(sparesHolder ? ['leader', 'leader', standby] : ['holder', 'holder', 'leader', standby]),
      ms: random.chance(0.02) ? random.integer(30_000, 130_000) : random.magnitude(800, 16_000),
      ...(!isHealthy && random.chance(0.3) && {upon: random.pick(['acquisition', 'capture', 'commit', 'stop'])}),
    };
  });
  return {setup, steps};
}

export function simplerSteps({upon, ...step}: Step): Step[] {
  const shorter = step.ms > 1000 ? [{...step, ...(upon && {upon}), ms: Math.floor(step.ms / 2)}] : [];
  return upon === undefined ? shorter : [step, ...shorter];
}

const simplest = {voters: 3, hasWitness: false, state: 'imported', submitEveryMs: 0, runsJobs: false, idleMs: 0};

export function simplerSetups(setup: Setup): Setup[] {
  return Object.entries(simplest).flatMap(([key, value]) => (setup[key] === value ? [] : {...setup, [key]: value}));
}
