// Builds the step that installs packages, and merges all such steps of a plan into one per host.

import type {Step} from '../base/core/plan.ts';
import type {HostName} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import {check, step} from './step.ts';

/** Installs the packages on a host, and verifies them in dpkg's list. */
export function packageStep(stage: string, on: HostName, names: readonly string[]): Step {
  const sorted = [...new Set(names)].sort();
  return step({
    stage,
    on,
    title: t('install packages'),
    operation: {kind: 'package', names: sorted},
    after: [check('packages-installed', {names: sorted})],
  });
}

/**
 * Merges the package steps of each host into its first one. Because of dpkg's lock, several installations are always
 * slower than one, and no service needs its packages installed late.
 */
export function mergePackageSteps(steps: readonly Step[]): readonly Step[] {
  const namesByHost = new Map<HostName, string[]>();
  for (const {on, operation} of steps) {
    if (operation.kind === 'package') namesByHost.set(on, [...(namesByHost.get(on) ?? []), ...operation.names]);
  }
  const served = new Set<HostName>();
  return steps.flatMap((given) => {
    if (given.operation.kind !== 'package') return [given];
    if (served.has(given.on)) return [];
    served.add(given.on);
    return [packageStep(given.stage, given.on, namesByHost.get(given.on) ?? [])];
  });
}
