// The compact form in which a large plan is hashed, sent and logged: a step that many hosts share is stored once, as a
// model (docs/development/formats.md).

import {memoizeByObject} from './memoize.ts';
import type {Operation} from './operation.ts';
import type {Plan, Step} from './plan.ts';
import {isDeepEqual} from './plan-equality.ts';
import type {HostName} from './service.ts';

/** The threshold corresponds to about 150 hosts. */
export function isLarge({steps}: Plan): boolean {
  return steps.length > 5000;
}

/** For each step, `order` holds the index of its model and the index of its host. */
export type Packed = {
  readonly format: 2;
  readonly models: readonly Step[];
  readonly hosts: readonly HostName[];
  readonly order: readonly (readonly [number, number])[];
};
export type PackedPlan = Plan & {readonly packed?: Packed};

export const packPlan = memoizeByObject((plan: Plan): PackedPlan => {
  if (!isLarge(plan)) return plan;
  const models: Step[] = [];
  const hosts = new Map<HostName, number>();
  const modelByOperation = new Map<Operation, number>();
  const modelByName = new Map<string, number>();
  const ifMatching = (index: number | undefined, step: Step): number | undefined => {
    const model = index === undefined ? undefined : models[index];
    return model !== undefined && matchesModel(model, step) ? index : undefined;
  };
  const findOrAddModel = (step: Step): number => {
    const name = idForHost(step, '');
    const index = ifMatching(modelByName.get(name), step) ?? models.push(step) - 1;
    modelByName.set(name, index);
    modelByOperation.set(step.operation, index);
    return index;
  };
  const order = plan.steps.map((step) => {
    // Most equal steps share one operation object, which is faster to look up than the name.
    const index = ifMatching(modelByOperation.get(step.operation), step) ?? findOrAddModel(step);
    const host = hosts.get(step.on) ?? hosts.size;
    hosts.set(step.on, host);
    return [index, host] as const;
  });
  return {...plan, steps: [], packed: {format: 2, models, hosts: [...hosts.keys()], order}};
});

export function unpackPlan({packed, ...plan}: PackedPlan): Plan {
  if (packed === undefined) return plan;
  return {
    ...plan,
    steps: packed.order.flatMap(([index, host]) => {
      const model = packed.models[index];
      return model === undefined ? [] : stepForHost(model, packed.hosts[host] ?? '');
    }),
  };
}

/**
 * The operation of a step for `--json`. With about a thousand hosts or more, all operations would not fit into one
 * string, so a repeated one refers to the first step that has it.
 */
export function operationJson(plan: Plan, step: Step, index: number): object {
  const {packed} = packPlan(plan);
  const model = plan.steps.length > 35_000 ? packed?.models[packed.order[index]?.[0] ?? -1] : undefined;
  return model === undefined || model.id === step.id ? step.operation : {kind: step.operation.kind, sameAs: model.id};
}

export function stepForHost(model: Step, on: HostName): Step {
  return {...model, on, id: idForHost(model, on)};
}

/** For a large plan this compares the indexes of its packed form, which is much faster than comparing every ID. */
export function hasUniqueStepIds(plan: Plan): boolean {
  const {packed} = packPlan(plan);
  if (packed === undefined) return new Set(plan.steps.map(({id}) => id)).size === plan.steps.length;
  const {models, hosts, order} = packed;
  const idsWithoutHost = models.map((model) => idForHost(model, ''));
  const indexById = new Map(idsWithoutHost.map((id, index) => [id, index]));
  const idIndexOfModel = idsWithoutHost.map((id) => indexById.get(id) ?? 0);
  return (
    new Set(order.map(([model, host]) => (idIndexOfModel[model] ?? 0) * hosts.length + host)).size === order.length
  );
}

function idForHost(model: Step, on: HostName): string {
  return model.id.replace(`/${model.on}/`, `/${on}/`);
}

function matchesModel(model: Step, step: Step): boolean {
  return isDeepEqual(model, step, placement) && step.id === idForHost(model, step.on);
}

const placement = ['id', 'on'];
