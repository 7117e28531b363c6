// The hash that identifies a plan between its confirmation and its run.

import {createHash} from 'node:crypto';
import type {Plan, Step} from './plan.ts';
import type {Packed} from './plan-packing.ts';
import {packPlan, stepForHost} from './plan-packing.ts';

/**
 * Covers what a plan does and the facts that decided it. The Runner plans again under the lock and compares the hashes.
 * Titles and other texts for people are left out, so rewording one does not change the hash.
 */
export function planHash(plan: Plan): string {
  const {packed} = packPlan(plan);
  const basis = {
    action: plan.action,
    stages: plan.stages.map(({title: _title, ...stage}) => stage),
    steps: packed === undefined ? plan.steps.map(withoutTexts) : packedWithoutTexts(packed),
    decidedBy: plan.decidedBy,
  };
  return sha256(canonicalJson(basis)).slice(0, 16);
}

function withoutTexts({title: _title, ...step}: Step): object {
  if (step.operation.kind !== 'drill') return step;
  const {title: _drillTitle, unwatched = {}, ...spec} = step.operation.spec;
  return {...step, operation: {kind: 'drill', spec: {...spec, unwatched: Object.keys(unwatched).sort()}}};
}

/** Models that differ only in their title and host count as one, because titles affect how a plan is packed. */
function packedWithoutTexts({models, hosts, order}: Packed): object {
  const indexByDigest = new Map<string, number>();
  const indexOfModel = models.map((model) => {
    const digest = sha256(canonicalJson(withoutTexts(stepForHost(model, ''))));
    const index = indexByDigest.get(digest) ?? indexByDigest.size;
    indexByDigest.set(digest, index);
    return index;
  });
  return {
    models: [...indexByDigest.keys()],
    hosts,
    modelOfStep: order.map(([model]) => indexOfModel[model]).join(),
    hostOfStep: order.map(([, host]) => host).join(),
  };
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(',')}]`;
  if (typeof value === 'object' && value !== null) {
    const entries = Object.entries(value)
      .filter(([, inner]) => inner !== undefined)
      .sort(([a], [b]) => (a < b ? -1 : 1));
    return `{${entries.map(([key, inner]) => `${JSON.stringify(key)}:${canonicalJson(inner)}`).join(',')}}`;
  }
  return JSON.stringify(value) ?? 'null';
}
