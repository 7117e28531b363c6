// Turns the VIP's health check of the portal on again when nginx starts after `stop --service web`.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {writeStep} from '../file-steps.ts';
import {render} from '../render.ts';
import {inServiceMarker, proxyUnit, systemdDirectory} from '../web/paths.ts';

/** `setup` does not install this drop-in, because its first start of nginx comes before the portal is ready. */
export function restoreMarkerStep(stage: string, on: HostName): Step {
  const path = `${systemdDirectory}/${proxyUnit}.d/hpcha-vip-check.conf`;
  return writeStep(stage, on, path, render('keepalived/portal-check.conf', {marker: inServiceMarker}));
}
