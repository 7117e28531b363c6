// Steps that set and clear the maintenance flag. A controller with this flag releases the VIP and does not take it
// (docs/development/services.md#vip-move).

import {programText} from '../../assets.ts';
import type {Check} from '../../base/core/check.ts';
import type {Text} from '../../base/core/message.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {check, step} from '../step.ts';

const setScript = programText('keepalived/set-maintenance.sh');

const clearScript = programText('keepalived/clear-maintenance.sh');

export type MaintenanceFlagOptions = {
  readonly stage: string;
  readonly on: HostName;
  readonly reason: Text;
  readonly seconds: number;
  readonly before?: readonly Check[];
  readonly after?: readonly Check[];
  readonly timeoutMs?: number;
  readonly title?: Text;
};

export function setMaintenanceFlagStep({
  stage,
  on,
  reason,
  seconds,
  before,
  after,
  timeoutMs,
  title,
}: MaintenanceFlagOptions): Step {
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

export function clearMaintenanceFlagStep(
  stage: string,
  on: HostName,
  after: readonly Check[] = [check('vrrp-takes-part')],
): Step {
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
