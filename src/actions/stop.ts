// Plans `stop` for all services or for one, in an order that loses no data. `start` starts them again.

import {type Finding, sortFindings} from '../base/core/finding.ts';
import type {Text} from '../base/core/message.ts';
import type {Plan, PlanResult, Step} from '../base/core/plan.ts';
import type {HostName, ServiceId} from '../base/core/service.ts';
import {managedServices} from '../base/core/service.ts';
import {readingOf} from '../base/core/snapshot.ts';
import {t} from '../base/text/phrases.ts';
import {controllersWith} from '../engine/config/hosts.ts';
import type {ActionContext} from './action.ts';
import {operatedServices} from './services.ts';
import type {StopInput, StopPart} from './stop-part.ts';

/**
 * Compute nodes are not touched, and their jobs continue without a controller. An unreachable controller blocks the
 * plan, unless the operator excludes it with `--override ControllerUnseen:HOST`.
 */
export function planStop(context: ActionContext<StopInput>): PlanResult {
  const {service} = context.input;
  const chosen = managedServices
    .filter((id) => service === undefined || id === service)
    .map((id) => operatedServices[id])
    .toSorted((a, b) => a.stopOrder - b.stopOrder);
  if (chosen.length === 0) return {kind: 'refusal', findings: [notStoppable(service ?? 'host')]};
  const unreachable = unreachableControllers(context);
  const parts = chosen.map(({stop}) => stop(context));
  const blockers = [...unreachable.blockers, ...parts.flatMap((part) => part.blockers)];
  if (blockers.length > 0) return {kind: 'refusal', findings: sortFindings(blockers)};
  const steps = parts.flatMap((part) => part.steps).filter(({on}) => !unreachable.leftOut.includes(on));
  return {kind: 'plan', plan: buildPlan(context, parts, steps, unreachable.leftOut)};
}

function buildPlan(
  {config, input}: ActionContext<StopInput>,
  parts: readonly StopPart[],
  steps: readonly Step[],
  leftOut: readonly HostName[],
): Plan {
  const used = new Set(steps.map(({stage}) => stage));
  const {service} = input;
  return {
    action: 'stop',
    title:
      service === undefined
        ? t('stop all services of {cluster}', {cluster: config.cluster.name})
        : t('stop {service} of {cluster}', {service, cluster: config.cluster.name}),
    danger: service === undefined || leftOut.length > 0 ? 'destructive' : 'disruptive',
    target: config.cluster.name,
    stages: parts.flatMap((part) => part.stages).filter(({id}) => used.has(id)),
    steps,
    mayLose: loss(service),
    notes: [],
    decidedBy: Object.assign({leftOut: leftOut.join(' ')}, ...parts.map((part) => part.decidedBy)),
  };
}

function loss(service: ServiceId | undefined): Text {
  if (service === undefined || service === 'host')
    return t(
      'No stored data. All services are down until the next start. Running jobs continue, but no controller records them.',
    );
  return operatedServices[service].mayLose ?? t('No stored data. {service} is down until the next start.', {service});
}

function unreachableControllers({snapshot, config, overrides, input}: ActionContext<StopInput>): {
  readonly blockers: readonly Finding[];
  readonly leftOut: readonly HostName[];
} {
  const {service} = input;
  const hosts =
    service === undefined || service === 'host' ? config.nodes.controllers : controllersWith(config, service);
  const unreachable = hosts
    .map(({hostname}) => hostname)
    .filter((host) => readingOf(snapshot, 'reach', host).kind !== 'seen');
  const leftOut = unreachable.filter((host) => overrides.includes(`ControllerUnseen:${host}`));
  const blockers = unreachable
    .filter((host) => !leftOut.includes(host))
    .map((host): Finding => {
      const reading = readingOf(snapshot, 'reach', host);
      const why = reading.kind === 'lost' ? reading.error.what : t('the host was not probed');
      return {
        code: 'ControllerUnseen',
        level: 'critical',
        where: host,
        service: 'host',
        params: {why},
        overridable: true,
      };
    });
  return {blockers, leftOut};
}

function notStoppable(service: ServiceId): Finding {
  return {code: 'ServiceNotStoppable', level: 'critical', where: 'cluster', service, params: {service}};
}
