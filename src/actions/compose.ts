// Puts plans together from parts, for actions that do something before, between or after the phases.

import type {ClusterConfig} from '../config/schema.ts';
import type {Argv} from '../core/argv.ts';
import {script} from '../core/argv.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../core/finding.ts';
import {hostsAtOnce} from '../core/many.ts';
import type {Text} from '../core/message.ts';
import type {Operation} from '../core/operation.ts';
import type {Plan, Stage} from '../core/plan.ts';
import type {HostName} from '../core/service.ts';
import type {Snapshot} from '../core/snapshot.ts';
import {underWayFolder} from '../core/written-files.ts';
import {t} from '../text/phrases.ts';
import {surveyOf} from './platform.ts';
import type {StepSpec} from './step.ts';
import {check, never, step, succeeds} from './step.ts';

export type Part = Pick<Plan, 'stages' | 'steps'>;

/** One stage; none where it has no steps. Steps of other stages become its own. */
export function part(
  id: string,
  title: Text,
  steps: readonly Omit<StepSpec, 'stage'>[],
  more: Partial<Stage> = {},
): Part {
  return {
    stages: steps.length === 0 ? [] : [{id, title, mode: 'parallel', atOnce: hostsAtOnce, ...more}],
    steps: steps.map((each) => step({...each, stage: id})),
  };
}

export function inOrder(...parts: readonly Part[]): Part {
  return {stages: parts.flatMap(({stages}) => stages), steps: parts.flatMap(({steps}) => steps)};
}

/** `whole` with the parts before the first stage whose id matches; at its end where none does. */
export function insertBefore(whole: Part, id: RegExp, ...parts: readonly Part[]): Part {
  const index = whole.stages.findIndex((stage) => id.test(stage.id));
  const added = inOrder(...parts);
  return {
    stages: whole.stages.toSpliced(index < 0 ? whole.stages.length : index, 0, ...added.stages),
    steps: [...whole.steps, ...added.steps],
  };
}

/** A command that is run every time, and whose last lines are shown. */
export function act(argv: Argv): Operation {
  return {kind: 'verify', act: {via: 'exec', argv}};
}

/** The same for one that changes something, and leaves nothing by which a look could tell. */
export function everyTime(argv: Argv): Pick<StepSpec, 'operation' | 'after'> {
  return {
    operation: {kind: 'exec', argv, unless: never, tells: true},
    after: [check('command-succeeds', {argv: ['true']})],
  };
}

/** Runs the command unless the machine has that mark, which it leaves when the command has ended well. */
export function once(mark: string, argv: Argv = ['true']): Operation {
  const path = `${underWayFolder}/${mark}`;
  const marking = 'mark=$1; shift; "$@" && mkdir -p "${mark%/*}" && : >"$mark" && sync -f "$mark"';
  return {
    kind: 'exec',
    argv: script('hpcha-once', marking, path, ...argv),
    unless: succeeds(['test', '-e', path]),
    tells: true,
  };
}

export function marksOn(snapshot: Snapshot, host: HostName): readonly string[] {
  return surveyOf(snapshot, host)?.underWay ?? [];
}

export function marksCleared(hosts: readonly HostName[]): Part {
  const operation: Operation = {
    kind: 'exec',
    argv: ['rm', '-r', underWayFolder],
    unless: succeeds(['test', '!', '-e', underWayFolder]),
  };
  return part(
    'finished',
    t('remove the progress markers'),
    hosts.map((on) => ({on, title: t('remove the progress markers'), operation})),
  );
}

/** Against everything but `own`, the mark of that work itself: `upgrade`, `upgrade+to_trixie+empty-queue`, `restore+all`. */
export function unfinished(snapshot: Snapshot, config: ClusterConfig, own = ''): readonly Finding[] {
  const mark = config.nodes.controllers
    .flatMap(({hostname}) => marksOn(snapshot, hostname))
    .find((each) => /^(upgrade|restore)(\+|$)/.test(each) && each !== own);
  return mark === undefined
    ? []
    : [objection('WorkUnfinished', {command: mark.replaceAll('+', ' --').replace('_', ' ')})];
}

export function objection<Code extends FindingCode>(
  code: Code,
  params: FindingParams<Code>,
  where: Finding['where'] = 'cluster',
): Finding {
  return asFinding({code, level: 'critical', where, params});
}

export function hostnames(machines: readonly {readonly hostname: HostName}[]): readonly HostName[] {
  return machines.map(({hostname}) => hostname);
}

/** On plans that have not come to their end on real services (docs/limits.md#not-covered). */
export const untried: Finding = {code: 'NotTriedYet', level: 'warning', where: 'cluster', params: {}};
