// Orders: marks on a controller that say which service a run is changing, so that no watcher takes that for a fault.

import type {Plan, Step} from './plan.ts';
import {type ServiceId, services} from './service.ts';

/** `service` is `host` where the whole controller is meant. */
export type Order = {readonly service: ServiceId; readonly action: string};

/** One empty file `SERVICE.ACTION` an order. They go with the run's lock; those of `stop` stay until a start or a boot. */
export const ordersFolder = '/run/hpcha/ordered';

const namesOfService: readonly (readonly [ServiceId, RegExp])[] = [
  ['glusterfs', /gluster|brick|\.mount\b/],
  ['mariadb', /mariadb|galera|garb|split-brain/],
  ['redis', /redis/],
  ['slurm', /slurm|munge/],
  ['keepalived', /keepalived|vip/],
  ['web', /web|nginx/],
];

/** The service that a unit, a stage or an action is named after. */
export function serviceNamedIn(name: string): ServiceId | undefined {
  return namesOfService.find(([, pattern]) => pattern.test(name))?.[0];
}

/** What a step orders when it finds work; undefined where no service can notice it. A drill's fault is a real one. */
export function orderOf({action}: Pick<Plan, 'action'>, {operation, stage}: Step): Order | undefined {
  if (['drill', 'test', 'backup', 'slurm-job', 'slurm-reservation', 'silence', 'test-alerts'].includes(action))
    return undefined;
  if (action === 'node' || action === 'upgrade') return {service: 'host', action};
  if (action.startsWith('maintenance')) return {service: 'host', action: 'maintenance'};
  if (['file', 'files', 'directory', 'block', 'user', 'program', 'upload'].includes(operation.kind)) return undefined;
  if (operation.kind === 'verify' && ['setup', 'start', 'adopt'].includes(action)) return undefined;
  if (operation.kind === 'package') return {service: 'host', action};
  const unit = 'unit' in operation ? operation.unit : '';
  const service = serviceNamedIn(unit) ?? serviceNamedIn(stage) ?? serviceNamedIn(action);
  return service === undefined ? undefined : {service, action};
}

/** The order that a file of `ordersFolder` stands for; undefined for any other name. */
export function parseOrder(name: string): Order | undefined {
  const [first, action] = name.split('.');
  const service = services.find((id) => id === first);
  return service === undefined || action === undefined ? undefined : {service, action};
}
