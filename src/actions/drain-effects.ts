// Predicts what happens to each service when one controller stops. `can-stop` prints the result, and `maintenance on`
// refuses on a critical one.

import {isArbitrator} from '../cluster/mariadb.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {asFinding, type Finding} from '../core/finding.ts';
import type {HostName} from '../core/service.ts';
import {managedServices} from '../core/service.ts';
import {readingOf, type Snapshot} from '../core/snapshot.ts';
import {t} from '../text/phrases.ts';
import type {DrainKind, Make} from './drain.ts';
import {operatedServices} from './services.ts';

/** Critical: that service would stop, or it cannot be known. Warning: it would live on without a spare. Info: what moves. */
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
  const make: Make = (service, code, level, ...[params = {}]) => asFinding({code, level, where: host, service, params});
  // The database first; an arbitrator is part of it too.
  const touched = [...new Set(['mariadb', ...managedServices] as const)].filter(
    (id) => controller.services[id] || (id === 'mariadb' && isArbitrator(controller, config)),
  );
  return [
    ...unseen(snapshot, config, host),
    ...touched.flatMap((id) => operatedServices[id].drain?.effects(snapshot, config, host, make, drain) ?? []),
  ];
}

/** Whoever is not seen may be down already: then the one that parts would be the second. */
function unseen(snapshot: Snapshot, config: ClusterConfig, host: HostName): readonly Finding[] {
  return config.nodes.controllers.flatMap(({hostname}): readonly Finding[] => {
    const reading = readingOf(snapshot, 'reach', hostname);
    if (reading.kind === 'seen' || hostname === host) return [];
    const why = reading.kind === 'lost' ? reading.error.what : t('the host was not probed');
    return [{code: 'PartNotSeen', level: 'critical', where: hostname, service: 'host', params: {why}}];
  });
}
