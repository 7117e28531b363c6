// Starts keepalived for `start --degraded`.

import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {among, type StartContext, startUnit} from '../start-part.ts';

export function startKeepalived({config, hosts}: StartContext): PlanFragment {
  const steps = among(hosts, controllersWith(config, 'keepalived')).map((on) => startUnit(on, 'keepalived.service'));
  return stageFragment('start-keepalived', t('start keepalived'), steps);
}
