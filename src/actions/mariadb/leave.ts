// Takes one controller out of Galera for maintenance, predicts the effect of that, and lets it rejoin.

import {type GaleraEvidence, galeraEvidence, isPrimary, isUp} from '../../cluster/galera-bootstrap/evidence.ts';
import {galeraSize, galeraSlack, serves} from '../../cluster/mariadb.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import type {Step} from '../../core/plan.ts';
import {type HostName, majorityOf} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {Drain, Make} from '../action.ts';
import {check, checkOn, step} from '../step.ts';
import {back, down} from '../unit-steps.ts';
import {keepStoppedSteps} from './stop.ts';
import {joinerLimits, serverStopTimeoutMs} from './timeouts.ts';

export {stopMariadb} from './stop.ts'; // FORWARD

/**
 * An abrupt loss: the rest must be a majority of the component as it is now (docs/services.md#failure-tolerance). A database that does not
 * answer is a member, unless the component is complete without it.
 */
function databaseEffects(snapshot: Snapshot, config: ClusterConfig, host: HostName, make: Make): readonly Finding[] {
  const evidence = galeraEvidence(snapshot, config);
  const primary = evidence.flatMap((each) => (each.kind === 'seen' && isPrimary(each.facts) ? [each] : []));
  const own = evidence.find((each) => each.host === host);
  // An arbitrator votes, and answers no question.
  const isUnresponsive = own?.kind !== 'seen' || (isUp(own.facts) && own.facts.status === null);
  if (!isUnresponsive && !primary.some((each) => each.host === host)) return [];
  const [first] = primary;
  if (first === undefined) return [make('mariadb', 'PartServiceUnknown', 'critical', {service: 'MariaDB'})];
  const size = Number(first.facts.status?.['wsrep_cluster_size'] ?? '0');
  if (isUnresponsive && primary.length >= size) return [];
  const left = size - 1;
  const majority = majorityOf(size);
  if (left < majority) return [make('mariadb', 'PartDatabase', 'critical', {left, size})];
  const serving = primary.filter((each) => each.host !== host && serves(each.facts.status ?? {})).length;
  const spare = galeraSlack(left, serving);
  if (spare < 0) return [make('mariadb', 'PartLastServer', 'critical')];
  return spare === 0 ? [make('mariadb', 'PartNoSpare', 'warning', {service: 'MariaDB'})] : [];
}

/**
 * An orderly leave makes the component smaller; the rest stays Primary and complete. The rest is whoever is not seen at rest:
 * beside one that is in maintenance the component is smaller already.
 */
function leaveDatabase(on: HostName, config: ClusterConfig, snapshot: Snapshot): Step {
  const evidence = galeraEvidence(snapshot, config);
  const atRest = (each: GaleraEvidence) => each.kind === 'bare' || (each.kind === 'seen' && !isUp(each.facts));
  const rest = evidence.filter((each) => each.host !== on && !atRest(each));
  const members = evidence.flatMap((each) => (each.kind === 'seen' && isPrimary(each.facts) ? [each] : []));
  const size = Number(members[0]?.facts.status?.['wsrep_cluster_size'] ?? galeraSize(config));
  const left = members.some(({host}) => host === on) ? size - 1 : size;
  return down('leave-mariadb', on, 'mariadb.service', {
    before: rest.map(({host}) => checkOn(host, 'galera-synced')),
    after: rest.slice(0, 1).map(({host}) => checkOn(host, 'galera-size', {size: left})),
    timeoutMs: serverStopTimeoutMs,
  });
}

/** Whom its database would join; `nobody`: others have one, and none was seen in a Primary component. */
export type Peer = {readonly kind: 'alone' | 'nobody'} | {readonly kind: 'member'; readonly host: HostName};

export function databasePeer(on: HostName, config: ClusterConfig, snapshot: Snapshot): Peer {
  const others = galeraEvidence(snapshot, config).filter(({host}) => host !== on);
  const member = others.find((each) => each.kind === 'seen' && isPrimary(each.facts));
  if (member !== undefined) return {kind: 'member', host: member.host};
  return {kind: others.length === 0 ? 'alone' : 'nobody'};
}

export function returnDatabase(on: HostName, peer: Peer): Step {
  const unit = 'mariadb.service';
  // Started without a component to join it would only fail: whoever recovers Galera starts it too.
  if (peer.kind === 'nobody') {
    const operation = {kind: 'unit', unit, masked: false} as const;
    return step({stage: 'return-mariadb', on, title: t('unmask mariadb'), operation});
  }
  const same = peer.kind === 'member' ? [check('galera-same-cluster', {as: peer.host})] : [];
  return {...back('return-mariadb', on, unit, [check('galera-synced'), ...same]), ...joinerLimits};
}

export const mariadbDrain: Drain = {
  effects: databaseEffects,
  out: {
    stages: [{id: 'leave-mariadb', title: t('leave the Galera cluster'), mode: 'rolling'}],
    steps: (on, config, snapshot) => [
      leaveDatabase(on, config, snapshot),
      ...galeraEvidence(snapshot, config).flatMap((each) =>
        each.host === on ? keepStoppedSteps('leave-mariadb', each) : [],
      ),
    ],
  },
  back: {
    stages: [{id: 'return-mariadb', title: t('rejoin the Galera cluster'), mode: 'rolling', group: 'mariadb'}],
    steps: (on, config, snapshot) => [returnDatabase(on, databasePeer(on, config, snapshot))],
    notes: (where, config, snapshot) =>
      databasePeer(where, config, snapshot).kind === 'nobody'
        ? [
            {
              code: 'ReturnNoPrimary',
              params: {},
              level: 'warning',
              where,
              service: 'mariadb',
              remedy: 'bootstrap-galera',
            },
          ]
        : [],
  },
};
