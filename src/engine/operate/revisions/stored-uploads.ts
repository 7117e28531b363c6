// A controller that applies a stored revision has none of its author's files. It uploads the copies in the revision.

import {mkdir, utimes, writeFile} from 'node:fs/promises';
import {basename, join} from 'node:path';
import {criticalFinding} from '../../../actions/common-findings.ts';
import type {Plan, PlanResult, Step} from '../../../base/core/plan.ts';
import {attachmentAt} from './as-applied.ts';
import type {WorkingCopy} from './working-copy.ts';

/** Refuses a plan that needs a source whose content the revision does not have. */
export async function withStoredUploads(plan: Plan, revision: WorkingCopy, directory: string): Promise<PlanResult> {
  const copies = new Map<string, string>();
  const steps: Step[] = [];
  for (const step of plan.steps) {
    const {operation} = step;
    if (operation.kind !== 'upload') {
      steps.push(step);
      continue;
    }
    const stored = attachmentAt(revision, operation.source);
    if (stored === undefined && operation.optional) continue;
    if (stored?.content === undefined)
      return {kind: 'refusal', findings: [criticalFinding('CatchUpLacksFile', {path: operation.source}, step.on)]};
    const source = copies.get(operation.source) ?? join(directory, `${copies.size}-${basename(operation.source)}`);
    if (!copies.has(operation.source)) {
      await mkdir(directory, {recursive: true, mode: 0o700});
      await writeFile(source, Buffer.from(stored.content, 'base64'), {mode: 0o600});
      await utimes(source, stored.seconds ?? 0, stored.seconds ?? 0);
      copies.set(operation.source, source);
    }
    steps.push({...step, operation: {...operation, source}});
  }
  return {kind: 'plan', plan: {...plan, steps}};
}
