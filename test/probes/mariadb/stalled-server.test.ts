// A server that applies no changes blocks all writes. It gets a remedy only if killing it loses nothing.

import {describe, expect, it} from 'vitest';
import {decideAutomatically} from '../../../src/engine/cluster/galera-bootstrap/automatic.ts';
import {bootstrapCase} from '../../../src/engine/cluster/galera-bootstrap/bootstrap-case.ts';
import {decideBootstrap} from '../../../src/engine/cluster/galera-bootstrap/decide.ts';
import {judgeGalera} from '../../../src/probes/mariadb/judge.ts';
import {all, config} from '../support/galera-members.ts';
import {galera, galeraStatus, healthy, seen, withHost} from '../support/readings.ts';

const blocking = (seqno) => ({wsrep_flow_control_requested: 'true', wsrep_last_committed: String(seqno)});
const ahead = {wsrep_flow_control_requested: 'false', wsrep_last_committed: '130'};

function snapshotOf(statuses, ageMs = 0) {
  const readings = all.map((host, index) => {
    const reading = seen(galera(config, galeraStatus(config, all, statuses[index])));
    return [host, {...reading, at: reading.at - ageMs}];
  });
  return withHost(healthy(config), 'mariadb', Object.fromEntries(readings));
}

function stalls(statuses, before = statuses, ageMs = 2000) {
  const {findings} = judgeGalera({config, snapshot: snapshotOf(statuses), history: [snapshotOf(before, ageMs)]});
  return findings
    .filter(({code}) => /Stalled|NotApplying/.test(code))
    .map(({where, level, remedy}) => [where, level, remedy]);
}

const oneStalled = [ahead, blocking(100), ahead];

describe('a server that pauses the writes of the others', () => {
  it('is critical after 2 s at one seqno, and bootstrap-galera restarts it', () => {
    expect(stalls(oneStalled)).toEqual([['server2', 'critical', 'bootstrap-galera']]);
    expect(decideBootstrap(bootstrapCase(snapshotOf(oneStalled), config, []))).toEqual({
      kind: 'kill-stalled',
      row: 'B1b',
      on: 'server2',
      seqno: 100n,
      primary: ['server1', 'server3'],
    });
  });

  it('is never killed automatically', () => {
    const {kind, findings} = decideAutomatically(bootstrapCase(snapshotOf(oneStalled), config, []));
    expect(kind).toBe('refuse');
    expect(findings.map(({params}) => String(params.why))).toContain(
      'server2 has stalled, and only an operator kills it',
    );
  });

  it('is only information while its seqno advances, or before 2 s have passed', () => {
    expect(stalls(oneStalled, [ahead, blocking(99), ahead])).toEqual([['server2', 'info', undefined]]);
    expect(stalls(oneStalled, oneStalled, 500)).toEqual([['server2', 'info', undefined]]);
  });

  it('is not blamed while all servers wait for the same schema change', () => {
    expect(stalls([blocking(100), blocking(100), blocking(100)])).toEqual([]);
  });

  it.each([
    ['is a donor', {...ahead, wsrep_local_state: '2', wsrep_local_state_comment: 'Donor/Desynced'}],
    ['is not ahead of it', {...ahead, wsrep_last_committed: '100'}],
    ['pauses the writes too', blocking(110)],
  ])('is offered no restart while another server %s', (_, other) => {
    expect(stalls([ahead, blocking(100), other])).toContainEqual(['server2', 'critical', undefined]);
  });

  it('is offered a restart although it has missed that a third server joined', () => {
    const outdated = {...blocking(100), wsrep_cluster_size: '2'};
    expect(stalls([ahead, outdated, ahead])).toEqual([['server2', 'critical', 'bootstrap-galera']]);
  });

  it('is offered no restart if the others would lose the quorum', () => {
    const small = oneStalled.map((status) => ({...status, wsrep_cluster_size: '2'}));
    expect(stalls(small)).toEqual([['server2', 'critical', undefined]]);
  });
});

describe('a server that is behind, but does not pause the others', () => {
  const at = (seqno, more = {}) => ({...ahead, wsrep_last_committed: String(seqno), ...more});
  const oneBehind = [ahead, at(129), ahead];

  it('is a warning after 5 s at one seqno', () => {
    expect(stalls(oneBehind, oneBehind, 5000)).toEqual([['server2', 'warning', undefined]]);
    expect(stalls(oneBehind, oneBehind, 4000)).toEqual([]);
  });

  it('is not reported while its seqno advances', () => {
    expect(stalls(oneBehind, [ahead, at(128), ahead], 5000)).toEqual([]);
  });

  it('is not reported for the first write after a quiet time', () => {
    expect(stalls(oneBehind, [at(129), at(129), at(129)], 60_000)).toEqual([]);
  });

  it('is not reported while it is a donor', () => {
    const donating = [ahead, at(129, {wsrep_local_state: '2'}), ahead];
    expect(stalls(donating, donating, 5000)).toEqual([]);
  });

  it('is not compared with the other side of a split-brain', () => {
    const majority = {...galeraStatus(config, ['server1', 'server3']), ...ahead};
    const split = [majority, {...galeraStatus(config, ['server2']), ...at(129)}, majority];
    expect(stalls(split, split, 5000)).toEqual([]);
  });
});
