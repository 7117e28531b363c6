// A phase of `setup`: its number, its name, and a pure function that plans its stages and steps.

import type {Finding} from '../base/core/finding.ts';
import type {Stage, Step} from '../base/core/plan.ts';
import type {Snapshot} from '../base/core/snapshot.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';

/** What one phase contributes to a plan. A refusal stops the whole plan before anything changes. */
export type PhasePart =
  | {
      readonly kind: 'part';
      readonly stages: readonly Stage[];
      readonly steps: readonly Step[];
      readonly notes: readonly Finding[];
      readonly decidedBy: Readonly<Record<string, string | number | boolean>>;
    }
  | {readonly kind: 'refusal'; readonly findings: readonly Finding[]};

export type Phase = {
  readonly number: 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7;
  /** For example `glusterfs`, whose log on the controllers is `phase1_glusterfs.log`. */
  readonly name: string;
  readonly title: {readonly en: string; readonly ko: string};
  plan(snapshot: Snapshot, config: ClusterConfig): PhasePart;
};
