// The input and output types of a service's judge: the pure function that turns readings into findings and a verdict.

import type {Finding} from '../base/core/finding.ts';
import type {Snapshot} from '../base/core/snapshot.ts';
import type {ServiceVerdict} from '../base/core/verdict.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';

export type JudgeInput = {
  readonly snapshot: Snapshot;
  readonly config: ClusterConfig;
  /**
   * A few earlier snapshots, newest first. They are used to compute rates and to confirm a first bad sample
   * (docs/development/services.md#second-sample).
   */
  readonly history: readonly Snapshot[];
};

export type ServiceJudgement = {readonly verdict: ServiceVerdict; readonly findings: readonly Finding[]};

export type JudgeService = (input: JudgeInput) => ServiceJudgement;
