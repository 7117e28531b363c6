// Starts the web services, nginx and Prometheus for `start --degraded`.

import {t} from '../../base/text/phrases.ts';
import {controllersWith, observersOf} from '../../engine/config/hosts.ts';
import {type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {among, type StartContext, startUnit} from '../start-part.ts';
import {startHelpersStep, startSteps} from './deploy-units.ts';
import {prometheus, proxyUnit} from './paths.ts';

export function startWeb({config, hosts}: StartContext): PlanFragment {
  const frontUnits = [proxyUnit, ...(config.web.metrics.prometheus ? [prometheus.unit] : [])];
  return stageFragment('start-web', t('start the web services'), [
    ...observersOf(config)
      .filter(({hostname}) => hosts.includes(hostname))
      .flatMap((each) => [startHelpersStep(unassignedStage, config, each), ...startSteps(unassignedStage, each)]),
    ...among(hosts, controllersWith(config, 'web')).flatMap((on) => frontUnits.map((unit) => startUnit(on, unit))),
  ]);
}
