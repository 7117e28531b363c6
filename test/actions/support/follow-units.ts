// Follows a plan step by step, and keeps track of the units that it has stopped.

import type {Check} from '../../../src/base/core/check.ts';
import type {Plan} from '../../../src/base/core/plan.ts';

const unitsOfChecks: readonly (readonly [RegExp, string])[] = [
  [/^galera-(synced|primary|size|at-least|same-cluster)$/, 'mariadb.service'],
  [/^gluster-(peers|volume|bricks|heal)/, 'glusterd.service'],
  [/^slurmdbd-runs$/, 'slurmdbd.service'],
  [/^slurm-supervisor-is$/, 'slurmctld.service'],
  [/^slurm-store-ready$/, 'hpcha-slurm-store.service'],
  [/^sentinel-/, 'redis-sentinel.service'],
  [/^munge-works$/, 'munge.service'],
];

const neededUnit = ({name, args}: Check) =>
  name === 'unit-active' ? args['unit'] : unitsOfChecks.find(([pattern]) => pattern.test(name))?.[1];

/** `stopped` has `HOST UNIT` for each unit that stays stopped although it was not disabled. */
export function followUnits({stages, steps}: Plan) {
  const stopped = new Set<string>();
  const disabled = new Set<string>();
  const waitsInVain: string[] = [];
  const inOrder = stages
    .filter(({when}) => when !== 'after-failure')
    .flatMap(({id}) => steps.filter(({stage}) => stage === id));
  for (const {id, on, operation, before, after} of inOrder) {
    const needsStopped = (check: Check) => stopped.has(`${check.on ?? on} ${neededUnit(check)}`);
    if (before.some(needsStopped)) waitsInVain.push(id);
    if (operation.kind === 'unit') {
      for (const unit of [operation.unit, ...(operation.members ?? [])]) {
        if (operation.state === 'stopped') stopped.add(`${on} ${unit}`);
        if (operation.state === 'started') stopped.delete(`${on} ${unit}`);
        if (operation.enabled === false) disabled.add(`${on} ${unit}`);
      }
    }
    if (operation.kind === 'exec' && operation.argv.join(' ').includes('galera_new_cluster'))
      stopped.delete(`${on} mariadb.service`);
    if (after.some(needsStopped)) waitsInVain.push(id);
  }
  return {waitsInVain, stopped: [...stopped].filter((unit) => !disabled.has(unit))};
}
