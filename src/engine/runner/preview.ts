// The dry run inspects every operation and applies none. It has neither a permit nor a writer, so it cannot change
// anything.

import {mapConcurrently} from '../../base/core/concurrency.ts';
import {toHpchaError} from '../../base/core/error.ts';
import {mapText, type Text} from '../../base/core/message.ts';
import type {Plan, Step} from '../../base/core/plan.ts';
import {isLarge} from '../../base/core/plan-packing.ts';
import type {SecretValues} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import type {HostInspector} from '../transport/host.ts';
import {generatedSecretNames, generateSecret, readGeneratedSecrets} from './generated-secrets.ts';
import {generateOneTimeSecrets} from './one-time-secrets.ts';
import type {InspectContext, ProgramSource} from './operations/contract.ts';
import {inspectOperation} from './operations/registry.ts';
import {truncateText} from './record/journal.ts';
import {createRedactor} from './record/redact.ts';

/** `later` means that the step cannot be inspected until an earlier step has run. It is counted as a change. */
export type PreviewOutcome = 'change' | 'later' | 'nothing' | 'fail';

export type StepPreview = {
  readonly step: Step;
  readonly would: PreviewOutcome;
  /** What would change, with secrets masked. */
  readonly diff?: string;
  /** Why the step would fail or cannot be inspected yet. */
  readonly why?: Text;
};

export type PreviewDeps = {
  readonly secrets: SecretValues;
  readonly controllers: readonly HostName[];
  readonly program?: ProgramSource;
  inspector(host: HostName): HostInspector;
};

/** Inspects the hosts concurrently, and returns the steps in plan order. */
export async function previewPlan(plan: Plan, deps: PreviewDeps, signal: AbortSignal): Promise<readonly StepPreview[]> {
  const secrets = await withGenerated(plan, deps, signal);
  const redact = createRedactor(secrets);
  const byStage = Map.groupBy(plan.steps, (step) => step.stage);
  const byHost = Map.groupBy(
    plan.stages.flatMap(({id}) => byStage.get(id) ?? []),
    (step) => step.on,
  );
  const previewsByHost = await mapConcurrently([...byHost], async ([host, steps]) => {
    const previews = await previewHost(
      steps,
      {inspector: deps.inspector(host), secrets, ...programOption(deps)},
      signal,
    );
    const isAbbreviated = isLarge(plan) && !deps.controllers.includes(host);
    return previews.map((preview) =>
      redactPreview(preview, isAbbreviated ? (text) => truncateText(redact(text), true) : redact),
    );
  });
  const found = new Map(previewsByHost.flat().map((preview) => [preview.step.id, preview]));
  const stagesWithWork = new Set(
    previewsByHost
      .flat()
      .filter(({would}) => would === 'change' || would === 'later')
      .map(({step}) => step.stage),
  );
  return plan.steps.map((step) =>
    deferIfDependent(found.get(step.id) ?? {step, would: 'nothing'}, plan, stagesWithWork),
  );
}

async function withGenerated(plan: Plan, deps: PreviewDeps, signal: AbortSignal): Promise<SecretValues> {
  const inspectors = deps.controllers.map((host) => deps.inspector(host));
  const stored = await readGeneratedSecrets(generatedSecretNames(plan), inspectors, signal);
  const standIns = await Promise.all(stored.absent.map(async (name) => [name, await generateSecret(name)] as const));
  return new Map([...deps.secrets, ...stored.found, ...standIns, ...generateOneTimeSecrets(plan)]);
}

type HostContext = InspectContext;

function programOption({program}: PreviewDeps): Pick<InspectContext, 'program'> {
  return program === undefined ? {} : {program};
}

/** What the earlier steps on a host would have done. */
type Simulated = {readonly marks: Set<string>; readonly stoppedUnits: Set<string>; hasChanged: boolean};

/** Inspects one host's steps in order, so that starts and restarts appear as they would in a real run. */
async function previewHost(
  steps: readonly Step[],
  context: HostContext,
  signal: AbortSignal,
): Promise<readonly StepPreview[]> {
  const simulated: Simulated = {marks: new Set(), stoppedUnits: new Set(), hasChanged: false};
  const previews: StepPreview[] = [];
  for (const step of steps) {
    const preview = await previewStep(step, simulated, context, signal);
    previews.push(preview);
    if (preview.would !== 'nothing') simulate(step, simulated);
  }
  return previews;
}

function simulate({operation}: Step, simulated: Simulated): void {
  simulated.hasChanged = true;
  if ('marks' in operation) for (const mark of operation.marks ?? []) simulated.marks.add(mark);
  if (operation.kind !== 'unit') return;
  if (operation.state === 'stopped') simulated.stoppedUnits.add(operation.unit);
  if (operation.state === 'started') {
    simulated.stoppedUnits.delete(operation.unit);
    for (const mark of operation.clears ?? []) simulated.marks.delete(mark);
  }
}

async function previewStep(
  step: Step,
  {marks, stoppedUnits, hasChanged}: Simulated,
  context: HostContext,
  signal: AbortSignal,
): Promise<StepPreview> {
  const {operation} = step;
  // A verification has to act, so a dry run can only list it.
  if (operation.kind === 'verify') return {step, would: 'nothing'};
  if (operation.kind === 'restart' && marks.has(operation.mark)) {
    return {step, would: 'change', diff: `${operation.unit}: ${operation.how} (its configuration would change)\n`};
  }
  if (operation.kind === 'unit' && operation.state === 'started' && stoppedUnits.has(operation.unit))
    return {step, would: 'change', diff: `${operation.unit}: start\n`};
  try {
    const {needed, diff} = await inspectOperation(operation, context, signal);
    if (!needed) return {step, would: 'nothing'};
    return {step, would: 'change', ...(diff === undefined ? {} : {diff})};
  } catch (thrown) {
    const why = toHpchaError(thrown, step.on).text;
    return {step, would: hasChanged ? 'later' : 'fail', why};
  }
}

/**
 * An inspection that fails while an earlier stage still has work is not a failure. An example is SQL on a server that
 * joins later.
 */
function deferIfDependent(preview: StepPreview, plan: Plan, stagesWithWork: ReadonlySet<string>): StepPreview {
  if (preview.would !== 'fail') return preview;
  const before = plan.stages.findIndex((stage) => stage.id === preview.step.stage);
  const earlier = plan.stages.slice(0, before).some(({id}) => stagesWithWork.has(id));
  return earlier ? {...preview, would: 'later'} : preview;
}

function redactPreview(preview: StepPreview, redact: (text: string) => string): StepPreview {
  return {
    ...preview,
    ...(preview.diff === undefined ? {} : {diff: redact(preview.diff)}),
    ...(preview.why === undefined ? {} : {why: mapText(preview.why, redact)}),
  };
}
