// Starts Galera's arbitrator for `start --degraded`.

import {t} from '../../base/text/phrases.ts';
import {arbitratorOf, galeraView} from '../../engine/cluster/mariadb.ts';
import {noStages, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {type StartContext, startUnit} from '../start-part.ts';

/** The servers are left to `bootstrap-galera`, which first compares their seqnos. */
export function startArbitrator({snapshot, config, hosts}: StartContext): PlanFragment {
  const on = arbitratorOf(config)?.hostname;
  if (on === undefined || !hosts.includes(on) || galeraView(snapshot, config).primaries.length === 0) return noStages;
  return stageFragment('start-garb', t('start the arbitrator'), [startUnit(on, 'garb.service')]);
}
