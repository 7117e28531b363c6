// Predicts what happens to each service when one controller stops. `can-stop` prints the result, and `maintenance on`
// refuses on a critical one.

import {asFinding, type Finding} from '../base/core/finding.ts';
import type {HostName} from '../base/core/service.ts';
import {managedServices} from '../base/core/service.ts';
import {readingOf, type Snapshot} from '../base/core/snapshot.ts';
import {t} from '../base/text/phrases.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import type {DrainKind, MakeFinding} from './drain.ts';
import {operatedServices} from './services.ts';

/**
 * A critical finding means that a service would stop, or that this is unknown. A warning means that it would keep
 * running without fault tolerance. An info finding names a role that would move.
 */
export function drainEffects(
  snapshot: Snapshot,
  config: ClusterConfig,
  host: HostName,
  drain: DrainKind = 'abrupt',
): readonly Finding[] {
  const controller = config.nodes.controllers.find(({hostname}) => hostname === host);
  if (controller === undefined) {
    const names = config.nodes.controllers.map(({hostname}) => hostname).join(', ');
    return [{code: 'PartUnknownHost', level: 'critical', where: host, params: {names}}];
  }
  const make: MakeFinding = (service, code, level, ...[params = {}]) =>
    asFinding({code, level, where: host, service, params});
  // MariaDB is listed first.
  const affectedServices = [...new Set(['mariadb', ...managedServices] as const)].filter(
    (id) => controller.services[id] || operatedServices[id].drain?.hasVote?.(controller, config),
  );
  return [
    ...unreachableControllers(snapshot, config, host),
    ...affectedServices.flatMap((id) => operatedServices[id].drain?.effects(snapshot, config, host, make, drain) ?? []),
  ];
}

/** A controller that is unreachable may already be down, and then `host` would be the second one to stop. */
function unreachableControllers(snapshot: Snapshot, config: ClusterConfig, host: HostName): readonly Finding[] {
  return config.nodes.controllers.flatMap(({hostname}): readonly Finding[] => {
    const reading = readingOf(snapshot, 'reach', hostname);
    if (reading.kind === 'seen' || hostname === host) return [];
    const why = reading.kind === 'lost' ? reading.error.what : t('the host was not probed');
    return [{code: 'PartNotSeen', level: 'critical', where: hostname, service: 'host', params: {why}}];
  });
}
