// Galera's share of `stop`: stops the nodes one at a time and records which one stopped last.

import {type GaleraEvidence, galeraEvidence, isPrimary, isUp} from '../../cluster/galera-bootstrap/evidence.ts';
import {arbitratorOf} from '../../cluster/mariadb.ts';
import type {Finding} from '../../core/finding.ts';
import {heldFile} from '../../core/galera-recovery.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import type {ActionContext} from '../action.ts';
import {check, checkOn, converge, step} from '../step.ts';
import {type StopInput, type StopPart, unitStops} from '../unit-steps.ts';
import {serverStopTimeoutMs} from './timeouts.ts';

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
export function keepStoppedSteps(stage: string, evidence: GaleraEvidence): readonly Step[] {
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
