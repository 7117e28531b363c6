// keepalived's share of `stop`. The VIP owner stops last, so that the VIP does not move.

import type {Stage} from '../../base/core/plan.ts';
import {t} from '../../base/text/phrases.ts';
import {vipOwners} from '../../engine/cluster/keepalived.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ActionContext} from '../action.ts';
import type {StopInput, StopPart} from '../stop-part.ts';
import {stopUnitSteps} from '../unit-steps.ts';

const stage: Stage = {id: 'stop-keepalived', title: t('stop keepalived and release the VIP'), mode: 'rolling'};

export function stopKeepalived({snapshot, config}: ActionContext<StopInput>): StopPart {
  const hosts = controllersWith(config, 'keepalived').map(({hostname}) => hostname);
  const owners = vipOwners({snapshot, config});
  const ordered = [...hosts.filter((host) => !owners.includes(host)).reverse(), ...owners];
  return {
    stages: [stage],
    steps: stopUnitSteps({stage, unit: 'keepalived.service', hosts: ordered}),
    blockers: [],
    decidedBy: {keepalived: ordered.join(' ')},
  };
}
