// Database controllers in the states that a total outage leaves, as a snapshot for the planners and the judge.

import type {GaleraFacts, GaleraRecoveryFacts} from '../../../src/base/core/facts/galera.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import type {ClusterConfig} from '../../../src/engine/config/schema.ts';
import {bareSnapshot, historyA, lost, rested, running, seen, unit, withReadings} from '../support/cluster.ts';

export type Node = {readonly facts: GaleraFacts | 'unseen'; readonly recovery?: Partial<GaleraRecoveryFacts>};

export const noMarks = {isHeld: false, candidate: null, hasUnfinishedWork: false};
export const unseen: Node = {facts: 'unseen'};
export const primary: Node = {facts: running()};

export function withUnit(facts: GaleraFacts, active: string, enabled = 'enabled'): GaleraFacts {
  const configuredAddress = 'gcomm://10.0.0.101,10.0.0.102,10.0.0.103';
  return {...facts, configuredAddress, unit: {...unit('mariadb.service', active), enabled}};
}

/** Stopped cleanly at that position, started again, and gave up without a Primary component. */
export function failed(seqno: bigint, isLastOut = false): Node {
  return {facts: withUnit(rested(seqno, isLastOut), 'failed')};
}

export function crashed(recoveredSeqno?: bigint): Node {
  const recovered =
    recoveredSeqno === undefined ? null : ({kind: 'position', uuid: historyA, seqno: recoveredSeqno} as const);
  return {...failed(-1n), recovery: {recovered}};
}

/** `view`: one letter for each member of the saved view; empty where there is none. */
export function waiting(view: string, serverAgeSeconds: number): Node {
  return {
    facts: {...withUnit(rested(-1n, false), 'activating'), process: 'running'},
    recovery: {savedView: view === '' ? null : {id: view, members: [...view]}, serverAgeSeconds},
  };
}

export function marked(node: Node, marks: Partial<NonNullable<GaleraRecoveryFacts['automatic']>>): Node {
  return {...node, recovery: {...node.recovery, automatic: {...noMarks, ...marks}}};
}

export function sceneOf(nodes: readonly Node[], config: ClusterConfig): Snapshot {
  const none = {
    recovered: null,
    savedView: null,
    viewTried: null,
    lastOut: null,
    waited: null,
    answers: {},
    automatic: noMarks,
  };
  const mariadb = nodes.map(({facts}, index) => [
    `server${index + 1}`,
    facts === 'unseen' ? lost('no answer') : seen(facts),
  ]);
  const recovery = nodes.map(({facts, recovery}, index) => [
    `server${index + 1}`,
    facts === 'unseen' ? lost('no answer') : seen({...none, ...recovery}),
  ]);
  return withReadings(
    withReadings(bareSnapshot(config), 'mariadb', Object.fromEntries(mariadb)),
    'galeraRecovery',
    Object.fromEntries(recovery),
  );
}
