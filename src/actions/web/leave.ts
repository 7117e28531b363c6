// Stops the web services. nginx stops first, so that browsers get an error immediately. The services, their helpers and
// Prometheus follow.

import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, observersOf} from '../../engine/config/hosts.ts';
import type {ActionContext} from '../action.ts';
import {hostnames} from '../hostnames.ts';
import {restoreMarkerStep} from '../keepalived/portal-check.ts';
import {step} from '../step.ts';
import type {StopInput, StopPart} from '../stop-part.ts';
import {stopUnitSteps} from '../unit-steps.ts';
import {helpers} from './deploy-units.ts';
import {inServiceMarker, prometheus, proxyUnit, webTarget} from './paths.ts';

const removeMarkerStage: Stage = {
  id: 'stop-web-mark',
  title: t('exclude nginx from the VIP health check'),
  mode: 'parallel',
};
const nginxStage: Stage = {id: 'stop-web-front', title: t('stop nginx'), mode: 'parallel'};
const services: Stage = {id: 'stop-web-services', title: t('stop the web services'), mode: 'parallel'};

export function stopWeb(context: ActionContext<StopInput>): StopPart {
  const hosts = controllersWith(context.config, 'web').map(({hostname}) => hostname);
  const backendUnits = [webTarget, ...helpers.map((name) => `hpcha-${name}.socket`), prometheus.unit];
  const everywhere = stopsOnlyWebEverywhere(context, hosts);
  return {
    stages: [removeMarkerStage, nginxStage, services],
    steps: [
      ...(everywhere ? hosts.flatMap((on) => [restoreMarkerStep(removeMarkerStage.id, on), removeMarkerStep(on)]) : []),
      ...stopUnitSteps({stage: nginxStage, unit: proxyUnit, hosts}),
      ...backendUnits.flatMap((unit) =>
        stopUnitSteps({
          stage: services,
          unit,
          hosts: unit === prometheus.unit ? hosts : hostnames(observersOf(context.config)),
        }),
      ),
      ...(context.config.web.pam ? stopUnitSteps({stage: services, unit: 'hpcha-pam.socket', hosts}) : []),
    ],
    blockers: [],
    decidedBy: everywhere ? {web: 'nowhere in service'} : {},
  };
}

/**
 * The in-service marker is removed only when the web services alone are stopped on every controller. If an excluded
 * controller may still serve them, the VIP belongs there. After a stop of all services, the marker must remain, because
 * the web services start again at the next boot.
 */
function stopsOnlyWebEverywhere({snapshot, input}: ActionContext<StopInput>, hosts: readonly HostName[]): boolean {
  return input.service === 'web' && hosts.every((host) => readingOf(snapshot, 'reach', host).kind === 'seen');
}

/** This runs before nginx stops anywhere, so that no health check fails. The next start of nginx undoes it. */
function removeMarkerStep(on: HostName): Step {
  return step({
    stage: removeMarkerStage.id,
    on,
    title: t('remove the in-service marker of the web services'),
    operation: {
      kind: 'exec',
      argv: ['rm', '-f', inServiceMarker],
      unless: {argv: ['test', '!', '-e', inServiceMarker], expect: {kind: 'exit', codes: [0]}},
    },
  });
}
