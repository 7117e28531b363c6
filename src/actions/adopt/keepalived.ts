// The stages that replace an existing keepalived configuration without losing the VIP.

import {vipOwners} from '../../cluster/keepalived.ts';
import {takeoverFolder} from '../../core/facts/host.ts';
import {t} from '../../text/phrases.ts';
import {check} from '../step.ts';
import {hostsWith, type Insertion, insertion, once, program, type Takeover} from './takeover.ts';

/** Old and new do not hear each other (another version, password, multicast), so they never run at the same time. */
export function address(takeover: Takeover): readonly Insertion[] {
  const {vip} = takeover.config.network;
  const hosts = hostsWith(takeover, 'keepalived');
  const [owner] = vipOwners(takeover);
  const others = hosts.filter((host) => host !== owner);
  return [
    insertion(
      'vip-first',
      {id: 'adopt-vip-standbys', title: t('keepalived: stop the standbys'), mode: 'parallel'},
      others.map((on) => ({
        on,
        title: t('stop {unit}', {unit: 'keepalived'}),
        operation: once('keepalived', ['systemctl', 'stop', 'keepalived']),
        before: [check('vip-not-here', {vip})],
      })),
    ),
    insertion(
      'vip-first',
      {
        id: 'adopt-vip-owner',
        title: t('keepalived: reconfigure the VIP owner without releasing the VIP'),
        mode: 'parallel',
      },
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
  ];
}
