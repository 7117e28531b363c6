// Leaving Galera: all nodes one at a time, the last one recorded; or one controller for a while, with its way back.

import {type GaleraEvidence, galeraEvidence, isPrimary, isUp} from '../../cluster/galera-bootstrap/evidence.ts';
import {arbitratorOf, galeraSize, galeraSlack, serves} from '../../cluster/mariadb.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Finding} from '../../core/finding.ts';
import {heldFile} from '../../core/galera-recovery.ts';
import type {Stage, Step} from '../../core/plan.ts';
import {type HostName, majorityOf} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext, Drain, Make} from '../action.ts';
import {check, checkOn, converge, step} from '../step.ts';
import {back, down, type StopInput, type StopPart, unitStops} from '../unit-steps.ts';
import {joinerLimits, serverStopTimeoutMs} from './timeouts.ts';

const arbitrator: Stage = {id: 'stop-arbitrator', title: t('stop the arbitrator'), mode: 'parallel'};
const servers: Stage = {id: 'stop-mariadb', title: t('stop the database nodes one at a time'), mode: 'rolling'};
const record: Stage = {id: 'stop-mariadb-record', title: t('record which node stopped last'), mode: 'parallel'};
const keepStopped: Stage = {
  id: 'stop-mariadb-recovery',
  title: t('prevent automatic recovery of mariadb'),
  mode: 'parallel',
};

export const lastOutFile = '/var/lib/hpcha/galera-last-out';
const unit = 'mariadb.service';

/**
 * The last one out keeps `safe_to_bootstrap: 1` and the highest position, and the next start begins with it (row B9,
 * docs/services.md#galera-restart). It is the first controller, where accounting writes.
 */
export function stopMariadb({snapshot, config}: ActionContext<StopInput>): StopPart {
  const evidence = galeraEvidence(snapshot, config);
  const running = evidence.filter((each) => each.kind === 'seen' && isUp(each.facts)).map(({host}) => host);
  const primary = evidence.filter((each) => each.kind === 'seen' && isPrimary(each.facts)).map(({host}) => host);
  const last = primary[0];
  const busy = evidence.flatMap((each): readonly Finding[] =>
    each.kind === 'seen' && each.facts.process === 'sst'
      ? [
          {
            code: 'GaleraStartBusy',
            level: 'critical',
            where: each.host,
            service: 'mariadb',
            params: {state: t('state transfer')},
          },
        ]
      : [],
  );
  const before = running.filter((host) => host !== last).reverse();
  const voter = arbitratorOf(config);
  return {
    stages: [arbitrator, servers, record, keepStopped],
    steps: [
      ...(voter === undefined ? [] : unitStops({stage: arbitrator, unit: 'garb.service', hosts: [voter.hostname]})),
      ...before.map((host) => stopStep(host, last)),
      ...(last === undefined
        ? []
        : [
            lastStep(last),
            ...recordSteps(
              last,
              config.nodes.controllers.map(({hostname}) => hostname),
            ),
          ]),
      ...evidence.flatMap((each) => keepStoppedSteps(keepStopped.id, each)),
    ],
    blockers: busy,
    decidedBy: {mariadb: running.join(' '), lastOut: last ?? 'none'},
  };
}

/** The automatic recovery starts a server that has failed. One that was Primary stops cleanly and needs no such step. */
function keepStoppedSteps(stage: string, evidence: GaleraEvidence): readonly Step[] {
  if (evidence.kind !== 'seen' || isPrimary(evidence.facts)) return [];
  const operation = converge('mariadb/keep-stopped', 'keep', heldFile);
  return [step({stage, on: evidence.host, title: t('prevent automatic recovery of mariadb'), operation})];
}

function stopStep(on: HostName, last: HostName | undefined): Step {
  return step({
    stage: servers.id,
    on,
    title: t('stop mariadb'),
    operation: {kind: 'unit', unit, state: 'stopped'},
    before: last === undefined ? [] : [checkOn(last, 'galera-synced')],
    after: [check('galera-at-rest'), ...(last === undefined ? [] : [checkOn(last, 'galera-primary')])],
    timeoutMs: serverStopTimeoutMs,
  });
}

function lastStep(on: HostName): Step {
  return step({
    stage: servers.id,
    on,
    title: t('stop mariadb on the last node'),
    operation: {kind: 'unit', unit, state: 'stopped'},
    before: [check('galera-size', {size: 1})],
    after: [check('galera-at-rest'), check('galera-safe-to-bootstrap')],
    timeoutMs: serverStopTimeoutMs,
  });
}

function recordSteps(last: HostName, hosts: readonly HostName[]): readonly Step[] {
  return hosts.map((on) =>
    step({
      stage: record.id,
      on,
      title: t('record which node stopped last'),
      operation: {kind: 'file', path: lastOutFile, content: [`${last}\n`], mode: '0644', owner: 'root', group: 'root'},
    }),
  );
}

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
