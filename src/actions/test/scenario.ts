// A scenario of `test` consists of stages that test one service end to end, and stages that remove the test data.

import type {Argv} from '../../base/core/argv.ts';
import type {Check} from '../../base/core/check.ts';
import type {Finding} from '../../base/core/finding.ts';
import {concat, type Text} from '../../base/core/message.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {testNames} from '../../base/text/actions/testing.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {step} from '../step.ts';

/** The names that `--test` accepts. */
export type TestName = (typeof testNames)[number];

export type Scenario = {
  readonly stages: readonly Stage[];
  readonly steps: readonly Step[];
  readonly notes: readonly Finding[];
  /** The VIP owner, if the scenario interrupts it briefly. null if users notice nothing. */
  readonly interrupts: HostName | null;
};

/** `webUser` is the account that the web test uses, or null for a temporary one. */
export type PlanScenario = (config: ClusterConfig, snapshot: Snapshot, webUser: string | null) => Scenario;

/** The stage IDs of a scenario share a prefix, so that its result can be derived from its steps. */
export function stageId(test: TestName, part: string): string {
  return `test-${test}-${part}`;
}

export function testOfStage(stage: string): TestName | undefined {
  return testNames.find((name) => stage.startsWith(`test-${name}-`));
}

/** Each scenario is its own group, so it runs even if another has failed. Its `clean` stage always runs. */
export function stage(test: TestName, part: string, title: Text, mode: Stage['mode'] = 'parallel'): Stage {
  const cleans = part === 'clean' ? {when: 'always' as const} : {};
  return {
    id: stageId(test, part),
    title: test === 'backup' ? t('backup: {what}', {what: title}) : concat`${test}: ${title}`,
    mode,
    group: test,
    ...cleans,
  };
}

export type TestCommand = {
  readonly on: HostName;
  readonly title: Text;
  readonly argv: Argv;
  readonly before?: readonly Check[];
  readonly after?: readonly Check[];
  readonly timeoutMs?: number;
};

/** A step that runs a test command. It never counts as a change, because the scenario restores the previous state. */
export function testStep(testStage: Stage, {argv, timeoutMs = 60_000, ...rest}: TestCommand): Step {
  return step({...rest, stage: testStage.id, operation: {kind: 'verify', act: {via: 'exec', argv}}, timeoutMs});
}

export const emptyScenario: Scenario = {stages: [], steps: [], notes: [], interrupts: null};
