// The stages that replace an existing keepalived configuration without losing the VIP.

import {vipOwners} from '../../cluster/keepalived.ts';
import {takeoverFolder} from '../../core/facts/host.ts';
import {t} from '../../text/phrases.ts';
import {inOrder, type Part, part} from '../compose.ts';
import {check} from '../step.ts';
import {hostsWith, once, program, type Takeover} from './takeover.ts';

/** Old and new do not hear each other (another version, password, multicast), so they never run at the same time. */
export function replaceKeepalived(takeover: Takeover): Part {
  const {vip} = takeover.config.network;
  const hosts = hostsWith(takeover, 'keepalived');
  const [owner] = vipOwners(takeover);
  const standbys = hosts.filter((host) => host !== owner);
  return inOrder(
    part(
      'adopt-vip-standbys',
      t('keepalived: stop the standbys'),
      standbys.map((on) => ({
        on,
        title: t('stop {unit}', {unit: 'keepalived'}),
        operation: once('keepalived', ['systemctl', 'stop', 'keepalived']),
        before: [check('vip-not-here', {vip})],
      })),
    ),
    part(
      'adopt-vip-owner',
      t('keepalived: reconfigure the VIP owner without releasing the VIP'),
      owner === undefined
        ? []
        : [
            {
              on: owner,
              title: t('restart keepalived and keep the VIP'),
              operation: once('keepalived', program('hand-over-vip', vip, `${takeoverFolder}/before.tar`)),
              before: [check('vip-owned-once', {vip, hosts})],
              after: [check('vip-owned-once', {vip, hosts})],
            },
          ],
    ),
  );
}
