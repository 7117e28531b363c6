// Reduces the steps of `setup` to those that a change affects: the steps that differ from what a host already has, and
// the steps that depend on those.

import type {Operation, RestartMarkerName} from '../../base/core/operation.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {markerDirectory} from '../mariadb/server.ts';
import type {PlanFragment} from '../plan-fragment.ts';
import {filesWrittenBy} from '../reference-copies.ts';
import {step as newStep} from '../step.ts';
import {type Fingerprinter, fingerprinter} from './fingerprint.ts';

export type Deployment = PlanFragment & {readonly config: ClusterConfig};

/** The steps of an earlier configuration, and the hosts that may have their results. */
export type Baseline = Deployment & {readonly hosts: readonly HostName[]};

export type Affected = {
  /** In their original order, which is also the order of the hosts in a rolling stage. */
  readonly steps: readonly Step[];
  /** Those of `steps` that differ themselves, and the restarts that they make necessary. */
  readonly changing: ReadonlySet<Step>;
};

/** A host in several baselines is in an unknown state between them, so a step is omitted only if all of them have it. */
export function affectedSteps(
  wanted: Deployment,
  baselines: readonly Baseline[],
  isAlwaysNeeded: (step: Step) => boolean,
): Affected {
  const fingerprints = fingerprinter(wanted.config);
  const readers = baselines.map(fingerprintsByHost);
  const byStage = Map.groupBy(wanted.steps, ({stage}) => stage);
  const inOrder = wanted.stages.flatMap(({id}) => byStage.get(id) ?? []);
  const changing = new Set<Step>();
  const kept = new Map<Step, Step>();
  for (const [host, own] of Map.groupBy(inOrder, ({on}) => on)) {
    const known = readers.map((read) => read(host)).filter((each) => each !== undefined);
    const isPresent = (fingerprint: string): boolean => known.length > 0 && known.every((set) => set.has(fingerprint));
    const effects = new Effects();
    for (const step of own) {
      const differing = differingPart(step, fingerprints, isPresent);
      const isChanging = differing !== undefined || effects.requiresRestart(step);
      if (!isChanging && !effects.mayRequire(step) && !isAlwaysNeeded(step)) continue;
      const part = differing ?? step;
      kept.set(step, part);
      effects.add(part, differing !== undefined);
      if (isChanging) changing.add(part);
    }
  }
  return {steps: inOrder.flatMap((step) => kept.get(step) ?? []), changing};
}

function fingerprintsByHost({config, steps, hosts}: Baseline): (host: HostName) => ReadonlySet<string> | undefined {
  const {ofStep, ofFile} = fingerprinter(config);
  const members = new Set(hosts);
  const byHost = Map.groupBy(steps, ({on}) => on);
  const ofAll = (step: Step): readonly string[] =>
    writesFiles(step) ? filesWrittenBy(step).map(ofFile) : [ofStep(step)];
  return (host) => (members.has(host) ? new Set(byHost.get(host)?.flatMap(ofAll)) : undefined);
}

function writesFiles({operation}: Step): boolean {
  return operation.kind === 'file' || operation.kind === 'files';
}

/** Of a step that writes several files, only the files that differ remain. */
function differingPart(
  step: Step,
  {ofStep, ofFile}: Fingerprinter,
  isPresent: (fingerprint: string) => boolean,
): Step | undefined {
  const {operation} = step;
  if (operation.kind === 'file') return isPresent(ofFile(operation)) ? undefined : step;
  if (operation.kind !== 'files') return isPresent(ofStep(step)) ? undefined : step;
  const files = operation.files.filter((file) => !isPresent(ofFile(file)));
  if (files.length === operation.files.length) return step;
  return files.length === 0 ? undefined : newStep({...step, operation: {...operation, files}});
}

export function marksOf(operation: Operation): readonly RestartMarkerName[] {
  if (operation.kind === 'files') return operation.files.flatMap(({marks}) => marks);
  return 'marks' in operation ? (operation.marks ?? []) : [];
}

/** What the kept steps so far do on one host. */
class Effects {
  readonly #certainMarks = new Set<RestartMarkerName>();
  readonly #possibleMarks = new Set<RestartMarkerName>();
  readonly #stages = new Set<string>();
  readonly #paths = new Set<string>();

  add(step: Step, differs: boolean): void {
    const {operation} = step;
    for (const mark of marksOf(operation)) {
      this.#possibleMarks.add(mark);
      this.#paths.add(`${markerDirectory}/${mark}`);
      if (differs) this.#certainMarks.add(mark);
    }
    // Only the host can tell whether an upload differs.
    if (operation.kind === 'verify' || !(differs || operation.kind === 'upload')) return;
    this.#stages.add(step.stage);
    for (const {path} of filesWrittenBy(step)) this.#paths.add(path);
  }

  requiresRestart({operation}: Step): boolean {
    return operation.kind === 'restart' && this.#certainMarks.has(operation.mark);
  }

  /**
   * A command may read any file that it names, and anything that its stage has written. One with preconditions is about
   * the state of a service instead, and could block the change. A unit reads its own files.
   */
  mayRequire({operation, stage, before}: Step): boolean {
    switch (operation.kind) {
      case 'restart':
        return this.#possibleMarks.has(operation.mark);
      case 'exec':
        return (
          (this.#stages.has(stage) && before.length === 0) ||
          [...operation.argv, ...operation.unless.argv].some((word) => this.#paths.has(word))
        );
      case 'unit':
        return [...this.#paths].some((path) => path.split('/').some((name) => isOfUnit(name, operation.unit)));
      default:
        return false;
    }
  }
}

function isOfUnit(fileName: string, unit: string): boolean {
  return fileName === unit || fileName === `${unit}.d`;
}
