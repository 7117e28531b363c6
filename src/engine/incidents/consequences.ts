// Decides which findings are only consequences of a failure, from the relations in their records.

import type {Finding, FindingCode} from '../../base/core/finding.ts';
import {serviceNamedIn} from '../../base/core/planned-change.ts';
import type {HostName, ServiceId} from '../../base/core/service.ts';
import {relationsOf} from '../findings/catalogue.ts';

/** The services that fail over or stall briefly when a service fails. */
const disturbedBy: Readonly<Partial<Record<ServiceId, readonly ServiceId[]>>> = {
  glusterfs: ['slurm', 'keepalived', 'web'],
  mariadb: ['keepalived', 'web'],
  redis: ['web', 'keepalived'],
  slurm: ['web'],
  web: ['keepalived'],
};

export const majorityLossCodes: readonly FindingCode[] = ['ControllerMajorityLost', 'QuorumLostInMaintenance'];

/** These findings name a cause that was read. Their symptoms belong to them, whichever appeared first. */
export function isDiagnosedCause({code}: Finding): boolean {
  return code === 'UserCheckFailed' || code === 'VrrpAdvertsNotReceived' || majorityLossCodes.includes(code);
}

/** `key` is the key of a finding, which starts with its code. */
export function hasSymptoms(key: string): boolean {
  const [code = ''] = key.split('@');
  return ['UserCheckFailed', ...majorityLossCodes].includes(code) || relationsOf(code).symptoms !== undefined;
}

export function isSymptomOf(cause: Finding, {code, where}: Finding): boolean {
  const {followsChecks = [], followsMajorityLoss = false} = relationsOf(code);
  if (cause.code === 'UserCheckFailed') return followsChecks.some((name) => name === cause.params['name']);
  if (majorityLossCodes.includes(cause.code)) return followsMajorityLoss;
  const {symptoms = []} = relationsOf(cause.code);
  return symptoms.includes(code) && (isDiagnosedCause(cause) || [where, 'cluster'].includes(cause.where));
}

/** A service that a cause has made unavailable on one controller, or on all of them (`cluster`). */
export type Scope = {readonly service: ServiceId; readonly host: HostName | 'cluster'};

/** Whether the finding is a lasting consequence of that service being unavailable there. */
export function followsFrom({service, host}: Scope, {code, where, params}: Finding): boolean {
  const {cause, outageOf, follows = [], followsAnywhere = []} = relationsOf(code);
  if (code === 'NoTolerance' || followsAnywhere.includes(service) || outageOf === service) return true;
  if (host !== 'cluster' && host !== where && host !== params['peer']) return false;
  if (code === 'ReadingLost') return params['service'] === service;
  if (['UnitFailed', 'UnitMasked', 'RestartPending'].includes(code))
    return serviceNamedIn(String(params['unit'])) === service;
  return cause?.of === service || follows.includes(service);
}

export function disturbs({service}: Scope, other: ServiceId | undefined): boolean {
  return [service, ...(disturbedBy[service] ?? [])].some((each) => each === other);
}

/** Whether the finding is a transient effect of the failover that this failure triggers. */
export function isDisturbedBy(scope: Scope, {code, service}: Finding): boolean {
  return relationsOf(code).graceSeconds !== undefined && disturbs(scope, service);
}

export function outageOf({code, level}: Finding): ServiceId | undefined {
  return level === 'warning' ? undefined : relationsOf(code).outageOf;
}
