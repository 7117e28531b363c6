// Computes how many more controllers can fail before the portal is unavailable. It fails over through nginx and the
// VIP.

import type {WebFacts, WebServiceFacts} from '../../base/core/facts/web.ts';
import type {HostName} from '../../base/core/service.ts';
import {isRunning} from '../../base/core/service.ts';
import {vipView} from '../../engine/cluster/keepalived.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {JudgeInput} from '../judge-types.ts';

/** Whether the service responds and does not report itself as failed. */
export function serves(facts: WebServiceFacts | undefined): boolean {
  return facts?.http === 200 && facts.status !== 'failed';
}

/**
 * The nginx on the VIP holder uses its local services first, and its peers' if those do not respond. The portal
 * therefore needs one working nginx wherever the VIP is or can move, and one instance of each service. The scarcest of
 * these decides. Hosts that were not read do not count, and null means unknown. Redis, the database and the storage
 * have their own tolerances.
 */
export function webTolerance(input: JudgeInput, seen: ReadonlyMap<HostName, WebFacts>): number | null {
  if (seen.size === 0) return null;
  const all = [...seen.values()];
  const servingProxies = new Set([...seen].flatMap(([host, {proxy}]) => (isProxyServing(proxy) ? [host] : [])));
  const names = new Set(all.flatMap(({services}) => Object.keys(services)));
  const counts = [...names].map((name) => all.filter(({services}) => serves(services[name])).length);
  const failures = failuresUntilOutage(input, servingProxies);
  return failures === null ? null : Math.max(0, Math.min(failures, ...counts) - 1);
}

/** Whether this nginx serves browsers. */
export function isProxyServing({unit, http}: WebFacts['proxy']): boolean {
  return isRunning(unit) && http === 200;
}

/**
 * Returns how many controllers must fail, in the worst order, until the VIP holder has no working nginx. The VIP stays
 * with its holder while that is up (`nopreempt`), then moves by priority, even to a controller without nginx. Without
 * keepalived, browsers use a controller's own address. Returns null if keepalived was not read on any host.
 */
function failuresUntilOutage(input: JudgeInput, servingProxies: ReadonlySet<HostName>): number | null {
  if (controllersWith(input.config, 'keepalived').length === 0) return servingProxies.size;
  const {hosts, owners, backups} = vipView(input);
  if (hosts.every(({facts}) => facts === null)) return null;
  const successors = [...backups].sort((a, b) => b.priority - a.priority);
  const enabled = new Set(controllersWith(input.config, 'web').map(({hostname}) => hostname));
  // If nginx is enabled but does not respond, keepalived's health check releases the VIP.
  const succession = [...owners, ...successors].filter(({host}) => servingProxies.has(host) || !enabled.has(host));
  const firstWithoutProxy = succession.findIndex(({host}) => !servingProxies.has(host));
  return firstWithoutProxy < 0 ? succession.length : firstWithoutProxy;
}
