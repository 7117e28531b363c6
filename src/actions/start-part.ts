// The input and the common steps of each service's part of `start --degraded`.

import type {HostName} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import type {Observed} from '../engine/cluster/service-hosts.ts';
import type {ControllerConfig} from '../engine/config/schema.ts';
import {exitsZero} from './command-operations.ts';
import {hostnames} from './hostnames.ts';
import type {HostStep} from './plan-fragment.ts';
import {check} from './step.ts';

export type StartContext = Observed & {
  /** The reachable controllers. */
  readonly reached: readonly HostName[];
  /** Those of them that are not in maintenance. Services start only there. */
  readonly hosts: readonly HostName[];
};

export function among(hosts: readonly HostName[], controllers: readonly ControllerConfig[]): readonly HostName[] {
  return hostnames(controllers).filter((host) => hosts.includes(host));
}

export function startUnit(on: HostName, unit: string): HostStep {
  return {
    on,
    title: t('start {unit}', {unit}),
    operation: {kind: 'unit', unit, state: 'started'},
    after: [check('unit-active', {unit})],
  };
}

/** For a unit that waits, without a time limit, for a service that may not return in this run. */
export function queueStart(on: HostName, unit: string): HostStep {
  const isActiveOrQueued = 'systemctl is-active -q "$1" || systemctl list-jobs --no-legend "$1" | grep -qw start';
  return {
    on,
    title: t('start {unit}', {unit}),
    operation: {
      kind: 'exec',
      argv: ['systemctl', 'start', '--no-block', unit],
      unless: exitsZero(['sh', '-c', isActiveOrQueued, 'hpcha-started', unit]),
    },
  };
}
