// The stages that replace an existing keepalived configuration without losing the VIP.

import {adoptionDirectory} from '../../base/core/facts/inventory.ts';
import {t} from '../../base/text/phrases.ts';
import {vipOwners} from '../../engine/cluster/keepalived.ts';
import {inSequence, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {check} from '../step.ts';
import {type Adoption, adoptOnce, adoptProgram, hostsWith} from './adoption.ts';

/**
 * The old and new instances may not receive each other's advertisements, because VRRP version, password or multicast
 * differ. So they must never run at the same time.
 */
export function replaceKeepalived(adoption: Adoption): PlanFragment {
  const {vip} = adoption.config.network;
  const hosts = hostsWith(adoption, 'keepalived');
  const [owner] = vipOwners(adoption);
  const standbys = hosts.filter((host) => host !== owner);
  return inSequence(
    stageFragment(
      'adopt-vip-standbys',
      t('keepalived: stop the standbys'),
      standbys.map((on) => ({
        on,
        title: t('stop {unit}', {unit: 'keepalived'}),
        operation: adoptOnce('keepalived', ['systemctl', 'stop', 'keepalived']),
        before: [check('vip-not-here', {vip})],
      })),
    ),
    stageFragment(
      'adopt-vip-owner',
      t('keepalived: reconfigure the VIP owner without releasing the VIP'),
      owner === undefined
        ? []
        : [
            {
              on: owner,
              title: t('restart keepalived and keep the VIP'),
              operation: adoptOnce('keepalived', adoptProgram('hand-over-vip', vip, `${adoptionDirectory}/before.tar`)),
              before: [check('vip-owned-once', {vip, hosts})],
              after: [check('vip-owned-once', {vip, hosts})],
            },
          ],
    ),
  );
}
