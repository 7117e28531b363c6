// A planned change is announced by a marker file on the controller. It names the service that a run is changing, so
// that monitoring does not report the change as a fault.

import type {Plan, Step} from './plan.ts';
import {type ServiceId, services} from './service.ts';

/** `service` is `host` if the whole controller is affected. */
export type PlannedChange = {readonly service: ServiceId; readonly action: string};

/**
 * Holds one empty file `SERVICE.ACTION` per planned change. The files are removed with the run's lock, except that
 * those of `stop` remain until the next start or boot.
 */
export const plannedChangesDirectory = '/run/hpcha/ordered';

const serviceNamePatterns: readonly (readonly [ServiceId, RegExp])[] = [
  ['glusterfs', /gluster|brick|\.mount\b/],
  ['mariadb', /mariadb|galera|garb|split-brain/],
  ['redis', /redis/],
  ['slurm', /slurm|munge/],
  ['keepalived', /keepalived|vip/],
  ['web', /web|nginx/],
];

/** The service that a unit, a stage or an action is named after. */
export function serviceNamedIn(name: string): ServiceId | undefined {
  return serviceNamePatterns.find(([, pattern]) => pattern.test(name))?.[0];
}

/**
 * The change that a step announces if it has work to do, or undefined if no service can be affected. A drill announces
 * nothing, because its fault must be detected like a real one.
 */
export function plannedChangeForStep(
  {action}: Pick<Plan, 'action'>,
  {operation, stage}: Step,
): PlannedChange | undefined {
  if (['drill', 'test', 'backup', 'slurm-job', 'slurm-reservation', 'silence', 'test-alerts'].includes(action))
    return undefined;
  if (['node', 'upgrade', 'rotate'].includes(action)) return {service: 'host', action};
  if (action.startsWith('maintenance')) return {service: 'host', action: 'maintenance'};
  if (['file', 'files', 'directory', 'block', 'user', 'program', 'upload'].includes(operation.kind)) return undefined;
  if (operation.kind === 'verify' && ['setup', 'start', 'adopt'].includes(action)) return undefined;
  if (operation.kind === 'package') return {service: 'host', action};
  const unit = 'unit' in operation ? operation.unit : '';
  const service = serviceNamedIn(unit) ?? serviceNamedIn(stage) ?? serviceNamedIn(action);
  return service === undefined ? undefined : {service, action};
}

/** Parses the name of a marker file. Returns undefined for any other name. */
export function parsePlannedChange(name: string): PlannedChange | undefined {
  const [first, action] = name.split('.');
  const service = services.find((id) => id === first);
  return service === undefined || action === undefined ? undefined : {service, action};
}
