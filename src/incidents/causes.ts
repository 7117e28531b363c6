// Which causes a moment has, and which findings only follow from them.

import type {Observed} from '../cluster/service-hosts.ts';
import type {Finding} from '../core/finding.ts';
import type {CauseKind} from '../core/incident.ts';
import {seenValue} from '../core/reading.ts';
import {type HostName, services} from '../core/service.ts';
import {readingOf} from '../core/snapshot.ts';
import type {Scope} from './consequences.ts';
import {consequences} from './consequences.ts';

export type Cause = {
  /** The same for one cause over its whole course. */
  readonly key: string;
  readonly kind: CauseKind;
  readonly finding: Finding;
  readonly scopes: readonly Scope[];
};

/** For so long after its boot a controller is on its way back, also for whoever did not see it go. */
const bootSeconds = 240;

const whole = (host: HostName): readonly Scope[] => services.map((service) => ({service, host}));

/** The widest first: it explains what it can, and only what is left may be a cause of its own. */
export function causesOf(findings: readonly Finding[], observed: Observed): readonly Cause[] {
  const withCode = (...codes: readonly string[]): readonly Finding[] =>
    codes.flatMap((code) => findings.filter((each) => each.code === code));
  const ofHost =
    (kind: CauseKind) =>
    (finding: Finding): Cause => ({
      // Whether it is gone or only our way to it may be known a moment later: it is one incident.
      key: `${kind === 'path' ? 'controller' : kind}@${finding.where}`,
      kind,
      finding,
      scopes: whole(finding.where),
    });
  return [
    ...blind(observed),
    ...withCode('ControllerLost', 'NodePartitioned', 'ControllerUnreachable').map(ofHost('controller')),
    ...booting(findings, observed).map(ofHost('controller')),
    ...withCode('ManagementPathLost').map(ofHost('path')),
    ...ordered(observed),
    ...withCode('VipMaintenance').map(ofHost('maintenance')),
    ...services.flatMap((service) =>
      withCode(...consequences[service].causes).map(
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

function blind({snapshot, config}: Observed): readonly Cause[] {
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
  return [{key: 'blind', kind: 'blind', finding, scopes: whole('cluster')}];
}

/** Just booted: one unit starts, and others wait for it. */
function booting(findings: readonly Finding[], {snapshot, config}: Observed): readonly Finding[] {
  return config.nodes.controllers.flatMap(({hostname: where}): readonly Finding[] => {
    const facts = seenValue(readingOf(snapshot, 'host', where));
    const starting = facts?.units.some(({active}) => active === 'activating') === true && facts.orders === undefined;
    const down = findings.filter((each) => each.where === where && each.params['state'] === 'inactive');
    return starting && down.length > 1 && facts.uptimeSeconds < bootSeconds ? [returning(where)] : [];
  });
}

export function returning(where: HostName): Finding {
  return {code: 'ControllerReturning', level: 'warning', where, service: 'host', params: {}};
}

function ordered({snapshot, config}: Observed): readonly Cause[] {
  const orders = config.nodes.controllers.flatMap(({hostname: host}) => {
    const reading = readingOf(snapshot, 'host', host);
    const facts = reading.kind === 'lost' ? reading.last?.value : seenValue(reading);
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
    service === 'host' ? whole(host).filter((each) => each.service !== 'host') : [{service, host}],
  );
  return [{key: 'ordered', kind: 'ordered', finding, scopes}];
}
