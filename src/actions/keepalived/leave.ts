// Stops keepalived, the owner of the address last; and the maintenance flag, with which a controller gives the address away.

import {programText} from '../../assets.ts';
import {vipOwners} from '../../cluster/keepalived.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {Check} from '../../core/operation.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext, Make} from '../action.ts';
import {check, step} from '../step.ts';
import {type StopInput, type StopPart, unitStops} from '../unit-steps.ts';
import {predictedWinner, vipView} from './candidates.ts';

const stage: Stage = {id: 'stop-keepalived', title: t('stop keepalived and release the VIP'), mode: 'rolling'};

export function stopKeepalived({snapshot, config}: ActionContext<StopInput>): StopPart {
  const hosts = controllersOf(config, 'keepalived').map(({hostname}) => hostname);
  const owners = vipOwners({snapshot, config});
  const ordered = [...hosts.filter((host) => !owners.includes(host)).reverse(), ...owners];
  return {
    stages: [stage],
    steps: unitStops({stage, unit: 'keepalived.service', hosts: ordered}),
    blockers: [],
    decidedBy: {keepalived: ordered.join(' ')},
  };
}

// Steps around the maintenance flag: a controller with it gives the address away and takes none (docs/services.md#vip-move).

const setScript = programText('keepalived/set-maintenance.sh');

const clearScript = programText('keepalived/clear-maintenance.sh');

export type FlagStep = {
  readonly stage: string;
  readonly on: HostName;
  readonly reason: Text;
  readonly seconds: number;
  readonly before?: readonly Check[];
  readonly after?: readonly Check[];
  readonly timeoutMs?: number;
  readonly title?: Text;
};

export function setFlag({stage, on, reason, seconds, before, after, timeoutMs, title}: FlagStep): Step {
  return step({
    stage,
    on,
    title: title ?? t('put keepalived into maintenance'),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', setScript, 'hpcha-vrrp-flag', String(seconds), String(reason)],
      unless: {argv: ['grep', '-qx', '1', '/run/hpcha/vrrp.maint'], expect: {kind: 'exit', codes: [0]}},
    },
    ...(before === undefined ? {} : {before}),
    after: after ?? [check('vrrp-state', {state: 'FAULT'})],
    timeoutMs: timeoutMs ?? 15_000,
  });
}

export function clearFlag(stage: string, on: HostName, after: readonly Check[] = [check('vrrp-takes-part')]): Step {
  return step({
    stage,
    on,
    title: t('take keepalived out of maintenance'),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', clearScript, 'hpcha-vrrp-unflag'],
      unless: {argv: ['grep', '-qx', '0', '/run/hpcha/vrrp.maint'], expect: {kind: 'exit', codes: [0]}},
    },
    after,
    timeoutMs: 20_000,
  });
}

export function addressEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  make: Make,
): readonly Finding[] {
  const view = vipView(snapshot, config);
  const fit = view.candidates.filter((each) => each.host !== host && each.blockers.length === 0);
  if (!view.owners.some((owner) => owner.host === host)) {
    return fit.length <= 1 ? [make('keepalived', 'PartNoSpare', 'warning', {service: 'keepalived'})] : [];
  }
  const to = predictedWinner(fit);
  if (to === undefined) return [make('keepalived', 'PartAddress', 'critical')];
  return [
    make('keepalived', 'PartMovesAddress', 'info', {to: to.host}),
    ...(fit.length === 1 ? [make('keepalived', 'PartNoSpare', 'warning', {service: 'keepalived'})] : []),
  ];
}
