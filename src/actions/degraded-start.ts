// Plans `start --degraded`, which starts the stopped services while a minority of the controllers is down. It writes no
// configuration, because the missing controllers would return with a different one.

import type {Finding} from '../base/core/finding.ts';
import type {PlanResult} from '../base/core/plan.ts';
import {type HostName, type ManagedService, majorityOf} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import {galeraEvidence, isPrimary} from '../engine/cluster/galera-bootstrap/evidence.ts';
import {isInMaintenance} from '../engine/cluster/keepalived.ts';
import {presenceFromPeers} from '../engine/cluster/presence.ts';
import type {Observed} from '../engine/cluster/service-hosts.ts';
import {hostnames} from './hostnames.ts';
import {inSequence, noStages} from './plan-fragment.ts';
import {surveyOf} from './platform.ts';
import {unreachableController} from './platform-findings.ts';
import {operatedServices} from './services.ts';

export function planDegradedStart(observed: Observed, services: readonly ManagedService[]): PlanResult {
  const {snapshot, config} = observed;
  const controllers = hostnames(config.nodes.controllers);
  const missing = controllers.filter((host) => surveyOf(snapshot, host) === undefined);
  const reached = controllers.filter((host) => !missing.includes(host));
  const hasMajority = reached.length >= majorityOf(controllers.length);
  // glusterd would also start the brick of a controller that only we cannot reach, and we could not check its disk.
  const areConfirmedDown = missing.every((host) => presenceFromPeers(observed, host).presence === 'lost');
  if (!hasMajority || !areConfirmedDown)
    return {kind: 'refusal', findings: missing.map((host) => unreachableController(snapshot, host))};
  const hosts = reached.filter((host) => !isInMaintenance(snapshot, host));
  // Each service is a group, so one that cannot start does not keep the others down.
  const fragments = services.map((group) => {
    const {stages, steps} = operatedServices[group].start?.({snapshot, config, hosts, reached}) ?? noStages;
    return {stages: stages.map((stage) => ({...stage, group})), steps};
  });
  return {
    kind: 'plan',
    plan: {
      action: 'start',
      title: t('start the stopped services on {hosts}', {hosts: hosts.join(', ')}),
      danger: 'safe',
      target: config.cluster.name,
      ...inSequence(...fragments),
      mayLose: t('Redis loses any writes that only a missing controller has. No configuration is changed.'),
      notes: services.includes('mariadb') ? databaseNotes(observed, hosts) : [],
      decidedBy: {hosts: hosts.join(' '), services: services.join(' ')},
    },
  };
}

function databaseNotes({snapshot, config}: Observed, hosts: readonly HostName[]): readonly Finding[] {
  const outsidePrimary = galeraEvidence(snapshot, config).filter(
    (node) => hosts.includes(node.host) && node.kind === 'seen' && !isPrimary(node.facts),
  );
  if (outsidePrimary.length === 0) return [];
  const params = {names: outsidePrimary.map(({host}) => host).join(', ')};
  return [{code: 'StartSkipsDatabase', level: 'warning', where: 'cluster', service: 'mariadb', params}];
}
