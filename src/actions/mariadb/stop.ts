// Galera's share of `stop`: stops the nodes one at a time and records which one stopped last.

import type {Finding} from '../../base/core/finding.ts';
import {heldFile} from '../../base/core/galera-recovery.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {type GaleraEvidence, galeraEvidence, isPrimary, isUp} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {arbitratorOf} from '../../engine/cluster/mariadb.ts';
import type {ActionContext} from '../action.ts';
import {idempotentProgram} from '../command-operations.ts';
import {check, checkOn, step} from '../step.ts';
import type {StopInput, StopPart} from '../stop-part.ts';
import {stopUnitSteps} from '../unit-steps.ts';
import {haveCaughtUp, shutdownMayHang, stalledAmong} from './server.ts';
import {splitBrainBlockers} from './split-brain.ts';
import {serverStopTimeoutMs} from './timeouts.ts';

const arbitratorStage: Stage = {id: 'stop-arbitrator', title: t('stop the arbitrator'), mode: 'parallel'};
const serversStage: Stage = {id: 'stop-mariadb', title: t('stop the database nodes one at a time'), mode: 'rolling'};
const recordStage: Stage = {id: 'stop-mariadb-record', title: t('record which node stopped last'), mode: 'parallel'};
const keepStoppedStage: Stage = {
  id: 'stop-mariadb-recovery',
  title: t('prevent automatic recovery of mariadb'),
  mode: 'parallel',
};

export const lastStoppedFile = '/var/lib/hpcha/galera-last-out';
const unit = 'mariadb.service';

/**
 * The node that stops last keeps `safe_to_bootstrap: 1` and the highest seqno, and the next start begins with it (row
 * B9, docs/development/services.md#galera-restart). It is the first Primary controller, which accounting writes to.
 */
export function stopMariadb({snapshot, config}: ActionContext<StopInput>): StopPart {
  const evidence = galeraEvidence(snapshot, config);
  const running = evidence.filter((each) => each.kind === 'seen' && isUp(each.facts)).map(({host}) => host);
  const primary = evidence.filter((each) => each.kind === 'seen' && isPrimary(each.facts)).map(({host}) => host);
  const last = primary[0];
  const transferBlockers = evidence.flatMap((each): readonly Finding[] =>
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
  const stoppedEarlier = running.filter((host) => host !== last).reverse();
  const arbitratorHost = arbitratorOf(config);
  return {
    stages: [arbitratorStage, serversStage, recordStage, keepStoppedStage],
    steps: [
      ...(arbitratorHost === undefined
        ? []
        : stopUnitSteps({stage: arbitratorStage, unit: 'garb.service', hosts: [arbitratorHost.hostname]})),
      ...stoppedEarlier.map((host, index) => {
        const remainingMembers = primary.filter((member) => !stoppedEarlier.slice(0, index + 1).includes(member));
        return stopStep(host, last, primary.includes(host) ? remainingMembers : []);
      }),
      ...(last === undefined
        ? []
        : [
            stopLastNodeStep(last),
            ...recordSteps(
              last,
              config.nodes.controllers.map(({hostname}) => hostname),
            ),
          ]),
      ...evidence.flatMap((each) => keepStoppedSteps(keepStoppedStage.id, each)),
    ],
    blockers: [
      ...splitBrainBlockers(evidence),
      ...transferBlockers,
      ...shutdownMayHang(stoppedEarlier, snapshot),
      ...stalledAmong(last === undefined ? [] : [last], snapshot),
    ],
    decidedBy: {mariadb: running.join(' '), lastOut: last ?? 'none'},
  };
}

/**
 * The automatic recovery restarts a failed server, so this step marks the stop as deliberate. A Primary node stops
 * cleanly and does not need it.
 */
export function keepStoppedSteps(stage: string, evidence: GaleraEvidence): readonly Step[] {
  if (evidence.kind !== 'seen' || isPrimary(evidence.facts)) return [];
  const operation = idempotentProgram('mariadb/keep-stopped', 'keep', heldFile);
  return [step({stage, on: evidence.host, title: t('prevent automatic recovery of mariadb'), operation})];
}

function stopStep(on: HostName, last: HostName | undefined, peers: readonly HostName[]): Step {
  return step({
    stage: serversStage.id,
    on,
    title: t('stop mariadb'),
    operation: {kind: 'unit', unit, state: 'stopped'},
    before: last === undefined ? [] : [checkOn(last, 'galera-synced'), ...haveCaughtUp(peers, on)],
    after: [check('galera-at-rest'), ...(last === undefined ? [] : [checkOn(last, 'galera-primary')])],
    timeoutMs: serverStopTimeoutMs,
  });
}

function stopLastNodeStep(on: HostName): Step {
  return step({
    stage: serversStage.id,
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
      stage: recordStage.id,
      on,
      title: t('record which node stopped last'),
      operation: {
        kind: 'file',
        path: lastStoppedFile,
        content: [`${last}\n`],
        mode: '0644',
        owner: 'root',
        group: 'root',
      },
    }),
  );
}
