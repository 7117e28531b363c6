// Finds the root causes in one snapshot: among its findings, or in the host readings (a boot, a planned operation).

import type {Finding, FindingCode} from '../../base/core/finding.ts';
import {type CauseKind, causeKinds} from '../../base/core/incident.ts';
import {readingValue} from '../../base/core/reading.ts';
import {type HostName, type ServiceId, services} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {Observed} from '../cluster/service-hosts.ts';
import {relationsOf} from '../findings/catalogue.ts';
import type {Scope} from './consequences.ts';
import {hasSymptoms, majorityLossCodes} from './consequences.ts';

export type Cause = {
  /** Identifies the cause for the whole duration of its incident. */
  readonly key: string;
  readonly kind: CauseKind;
  readonly finding: Finding;
  readonly scopes: readonly Scope[];
};

/** A controller counts as recovering for this long after it boots, even if its failure was not observed. */
const bootRecoverySeconds = 240;

const allServicesOn = (host: HostName): readonly Scope[] => services.map((service) => ({service, host}));

/** The causes with the widest scope come first. Only findings that they do not explain can be causes themselves. */
export function causesOf(findings: readonly Finding[], observed: Observed): readonly Cause[] {
  const withCode = (...codes: readonly FindingCode[]): readonly Finding[] =>
    codes.flatMap((code) => findings.filter((each) => each.code === code));
  const toHostCause =
    (kind: CauseKind) =>
    (finding: Finding): Cause => ({
      // Whether the host or only the management path is down may become clear later. Both are one incident.
      key: `${kind === 'path' ? 'controller' : kind}@${finding.where}`,
      kind,
      finding,
      scopes: allServicesOn(finding.where),
    });
  return [
    ...allUnreachable(observed),
    ...withCode('ControllerLost', 'NodePartitioned', 'ControllerUnreachable').map(toHostCause('controller')),
    ...withCode('SlurmDiskHung', 'DiskHung').map(toHostCause('controller')),
    ...booting(findings, observed).map(toHostCause('controller')),
    ...withCode('ManagementPathLost').map(toHostCause('path')),
    ...plannedOperations(observed),
    ...withCode('VipMaintenance').map(toHostCause('maintenance')),
    ...services.flatMap((service) =>
      failuresOf(service, findings).map(
        (finding): Cause => ({
          key: `${service}@${finding.where}`,
          kind: 'service',
          finding,
          scopes: [{service, host: finding.where}],
        }),
      ),
    ),
  ];
}

/** The most specific finding comes first. */
function failuresOf(service: ServiceId, findings: readonly Finding[]): readonly Finding[] {
  const rank = ({code}: Finding): number => relationsOf(code).cause?.rank ?? 0;
  return findings.filter(({code}) => relationsOf(code).cause?.of === service).sort((a, b) => rank(a) - rank(b));
}

/** The cause with the lowest rank claims its consequences first. */
export function causeRank({key, kind, scopes}: Omit<Cause, 'finding'>): number {
  // A lost majority stops services, which would otherwise count as causes themselves.
  const scopeKind = majorityLossCodes.some((code) => key.startsWith(`${code}@`)) ? 'service' : kind;
  const isWidestOfKind = scopes[0]?.host === 'cluster' || hasSymptoms(key);
  return causeKinds.indexOf(scopeKind) - (isWidestOfKind ? 0.5 : 0);
}

function allUnreachable({snapshot, config}: Observed): readonly Cause[] {
  const readings = config.nodes.controllers.map(({hostname}) => readingOf(snapshot, 'reach', hostname));
  const [first] = readings;
  if (first?.kind !== 'lost' || readings.length < 2 || readings.some(({kind}) => kind !== 'lost')) return [];
  const finding = {
    code: 'NoControllerReachable',
    level: 'unknown',
    where: 'cluster',
    service: 'host',
    params: {error: first.error.what},
  } as const;
  return [{key: 'blind', kind: 'blind', finding, scopes: allServicesOn('cluster')}];
}

/** Controllers that have just booted: one unit is starting, and several others are still inactive. */
function booting(findings: readonly Finding[], {snapshot, config}: Observed): readonly Finding[] {
  return config.nodes.controllers.flatMap(({hostname: where}): readonly Finding[] => {
    const facts = readingValue(readingOf(snapshot, 'host', where));
    const starting = facts?.units.some(({active}) => active === 'activating') === true && facts.orders === undefined;
    const down = findings.filter((each) => each.where === where && each.params['state'] === 'inactive');
    return starting && down.length > 1 && facts.uptimeSeconds < bootRecoverySeconds ? [controllerReturning(where)] : [];
  });
}

export function controllerReturning(where: HostName): Finding {
  return {code: 'ControllerReturning', level: 'warning', where, service: 'host', params: {}};
}

function plannedOperations({snapshot, config}: Observed): readonly Cause[] {
  const orders = config.nodes.controllers.flatMap(({hostname: host}) => {
    const reading = readingOf(snapshot, 'host', host);
    const facts = reading.kind === 'lost' ? reading.last?.value : readingValue(reading);
    return (facts?.orders ?? []).map((order) => ({...order, host}));
  });
  const action = (orders.find((order) => order.action !== 'stop') ?? orders[0])?.action;
  if (action === undefined) return [];
  const hosts = [...new Set(orders.map(({host}) => host))].join(', ');
  const finding = {
    code: 'OrderedChange',
    level: 'info',
    where: 'cluster',
    service: 'host',
    params: {action, hosts},
  } as const;
  const scopes = orders.flatMap(({service, host}) =>
    service === 'host' ? allServicesOn(host).filter((each) => each.service !== 'host') : [{service, host}],
  );
  return [{key: 'ordered', kind: 'ordered', finding, scopes}];
}
