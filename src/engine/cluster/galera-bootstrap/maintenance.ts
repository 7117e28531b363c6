// Keeps a controller in maintenance out of the recovery from a total outage. Its position is still compared, so the
// others are never bootstrapped without commits that only it has.

import type {HostName} from '../../../base/core/service.ts';
import type {BootstrapCase} from './bootstrap-case.ts';
import type {BootstrapDecision} from './decision.ts';

/** The servers that `maintenance on` has masked. One that an operator has unmasked since then takes part again. */
export function serversInMaintenance({seen, recovery}: BootstrapCase): readonly HostName[] {
  return seen
    .filter(({host, facts}) => recovery[host]?.automatic?.isInMaintenance && facts.unit.enabled.startsWith('masked'))
    .map(({host}) => host);
}

/** They join with `maintenance off`. A server whose data must first be moved aside stays in the plan. */
export function withoutJoinersInMaintenance(decision: BootstrapDecision, given: BootstrapCase): BootstrapDecision {
  const inMaintenance = serversInMaintenance(given);
  switch (decision.kind) {
    case 'bootstrap':
      return {...decision, others: decision.others.filter((host) => !inMaintenance.includes(host))};
    case 'pc-bootstrap': {
      const joins = (host: HostName): boolean => !inMaintenance.includes(host) || decision.aside.includes(host);
      return {...decision, stopped: decision.stopped.filter(joins)};
    }
    default:
      return decision;
  }
}

/** Whether the decision would neither start this stopped server nor run a crash recovery on its data. */
export function leavesStopped(decision: BootstrapDecision, host: HostName): boolean {
  switch (decision.kind) {
    case 'bootstrap':
      return ![decision.on, ...decision.others, ...decision.aside].includes(host);
    case 'pc-bootstrap':
      return !decision.stopped.includes(host);
    case 'stop':
      return decision.thenRecover?.includes(host) !== true;
    case 'recover':
    case 'wait':
    case 'await-start':
      return !decision.on.includes(host);
    default:
      return false;
  }
}
