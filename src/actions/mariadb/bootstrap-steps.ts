// Steps that bootstrap Galera after all nodes have stopped, and that join the other nodes. The other nodes are stopped
// and masked before anything changes on the bootstrap node (docs/services.md#galera-bootstrap-steps).

import type {BootstrapDecision} from '../../cluster/galera-bootstrap/decide.ts';
import {type BootstrapCase, historyOf} from '../../cluster/galera-bootstrap/evidence.ts';
import {addressMembers} from '../../cluster/mariadb.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {GaleraFacts} from '../../core/facts/services.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {check, checkOn, step} from '../step.ts';
import {asideStep, flagStep, forgetHistoryStep, keepStep, stateFile} from './data-directory-steps.ts';
import {isPrimaryAlready, mariadbUnit, serversTogether} from './server.ts';
import {bootstrapTimeoutMs, joinerLimits, serverStopTimeoutMs} from './timeouts.ts';

/** The one line where the file has it; else the whole file, with the history that was recovered. */
function markStep({on, uuid}: Bootstrap, {seen}: BootstrapCase): Step {
  const state = seen.find(({host}) => host === on)?.facts.grastate ?? null;
  const flag = flagStep(stages.flag.id, on);
  return state !== null && state !== 'malformed' && state.safeToBootstrap !== null
    ? flag
    : {...flag, operation: stateFile(uuid, true)};
}

/** An arbitrator that outlived the servers may be Primary by itself: a bootstrap would meet it, and one of the two aborts. */
function arbitratorSteps({arbitrator: on}: BootstrapCase, state: 'stopped' | 'started'): readonly Step[] {
  if (on === undefined) return [];
  const operation = {kind: 'unit', unit: 'garb.service', state} as const;
  return state === 'stopped'
    ? [step({stage: stages.hold.id, on, title: t('stop {unit}', {unit: 'garb'}), operation})]
    : [step({stage: stages.join.id, on, title: t('start the arbitrator'), operation})];
}

type Bootstrap = Extract<BootstrapDecision, {kind: 'bootstrap'}>;
type Join = Extract<BootstrapDecision, {kind: 'join'}>;

const stages = {
  hold: {id: 'bootstrap-hold', title: t('stop and mask the other database nodes'), mode: 'parallel'},
  clear: {id: 'bootstrap-clear', title: t('remove leftovers that would cause a second bootstrap'), mode: 'parallel'},
  keep: {id: 'bootstrap-keep', title: t('back up the Galera state files of every node'), mode: 'parallel'},
  flag: {id: 'bootstrap-flag', title: t('mark the bootstrap node'), mode: 'parallel'},
  first: {id: 'bootstrap-first', title: t('start the bootstrap node'), mode: 'parallel'},
  join: {id: 'bootstrap-join', title: t('join the other nodes one at a time'), mode: 'rolling'},
  prove: {id: 'bootstrap-prove', title: t('verify replication'), mode: 'rolling'},
} as const satisfies Record<string, Stage>;

export const bootstrapStages: readonly Stage[] = Object.values(stages);

/**
 * If a step before `first` fails, nothing was bootstrapped; if `first` fails, no other node is tried
 * (docs/services.md#galera-bootstrap-steps).
 */
export function bootstrapSteps(decision: Bootstrap, given: BootstrapCase, config: ClusterConfig): readonly Step[] {
  const {on, others, aside} = decision;
  const installed = given.seen.map(({host}) => host);
  const historyOn = (host: HostName) =>
    given.seen.filter((node) => node.host === host).map(({facts}) => historyOf(facts))[0];
  const held = installed.filter((host) => host !== on);
  const rest = held.map((host) => checkOn(host, 'galera-at-rest'));
  return [
    ...arbitratorSteps(given, 'stopped'),
    ...held.map(holdStep),
    ...installed.flatMap((host) => clearSteps(host, given, config)),
    ...installed.map((host) => keepStep(stages.keep.id, host)),
    ...(decision.isNewHistory
      ? installed.map((host) => forgetHistoryStep(stages.flag.id, host, host === on))
      : [markStep(decision, given)]),
    step({
      stage: stages.first.id,
      on,
      title: t('unmask mariadb'),
      // An attempt that ended half-way may have held this very node down.
      operation: {kind: 'unit', unit: mariadbUnit, masked: false, clears: []},
      before: rest,
    }),
    step({
      stage: stages.first.id,
      on,
      title: t('bootstrap the cluster from this node'),
      operation: {
        kind: 'exec',
        argv: ['systemd-run', '--unit=hpcha-galera-bootstrap', '--collect', '--wait', '--quiet', 'galera_new_cluster'],
        unless: isPrimaryAlready,
      },
      before: [...rest, check('galera-at-rest'), ...(decision.isNewHistory ? [] : [check('galera-safe-flag')])],
      after: [
        check('galera-synced'),
        serversTogether(1, config),
        decision.isNewHistory
          ? check('galera-new-history', {old: decision.uuid})
          : check('galera-reached', {uuid: decision.uuid, seqno: String(decision.seqno)}),
      ],
      timeoutMs: bootstrapTimeoutMs,
    }),
    ...others.flatMap((host) => joinStep(host, on)),
    ...aside.flatMap((host) => [asideStep(stages.join.id, host, historyOn(host)), ...joinStep(host, on)]),
    ...arbitratorSteps(given, 'started'),
    ...proveSteps(on, [on, ...others, ...aside]),
  ];
}

/** B1: a leftover flag would make the start a second cluster beside the first, so it goes, and a row proves that there is one. */
export function joinSteps({primary, missing}: Join, given: BootstrapCase, config: ClusterConfig): readonly Step[] {
  const [first] = primary;
  if (first === undefined) return [];
  return [
    ...missing.flatMap((host) => clearSteps(host, given, config)),
    ...missing.flatMap((host) => joinStep(host, first)),
    ...proveSteps(first, [...primary, ...missing]),
  ];
}

/** Masked until the next boot: neither `Restart=` nor a colleague nor a timer starts it in the middle. */
function holdStep(on: HostName): Step {
  return step({
    stage: stages.hold.id,
    on,
    title: t('stop mariadb and mask it'),
    operation: {kind: 'unit', unit: mariadbUnit, state: 'stopped', masked: 'runtime'},
    after: [check('galera-at-rest')],
    timeoutMs: serverStopTimeoutMs,
  });
}

/** Flags and environments of aborted bootstraps, and a member list that names nobody (L03): each makes a start a second cluster. */
function clearSteps(on: HostName, given: BootstrapCase, config: ClusterConfig): readonly Step[] {
  const facts = given.seen.find(({host}) => host === on)?.facts;
  const named = addressMembers(facts?.configuredAddress ?? '') ?? [];
  const files = [
    // It holds nothing, and Galera fails on reading it.
    ...(facts?.gvwstate === 'empty' ? ['/var/lib/mysql/gvwstate.dat'] : []),
    ...(facts?.bootstrapLeftovers ?? []).filter((path) => path.startsWith('/run/mysqld/')),
  ].map((path) =>
    step({
      stage: stages.clear.id,
      on,
      title: t('delete the file {path}', {path}),
      operation: {
        kind: 'exec',
        argv: ['rm', '-f', path],
        unless: {argv: ['test', '-e', path], expect: {kind: 'exit', codes: [1]}},
      },
    }),
  );
  const script =
    'rm -f /run/mariadb-wsrep-new-cluster /run/mysqld/wsrep-new-cluster; systemctl unset-environment _WSREP_NEW_CLUSTER';
  const probeScript =
    '[ ! -e /run/mariadb-wsrep-new-cluster ] && ! grep -qs new-cluster /run/mysqld/wsrep-new-cluster && ! systemctl show-environment | grep -q "^_WSREP_NEW_CLUSTER=."';
  const leftovers = step({
    stage: stages.clear.id,
    on,
    title: t('remove leftovers of an aborted bootstrap'),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', script],
      unless: {argv: ['sh', '-c', probeScript], expect: {kind: 'exit', codes: [0]}},
    },
  });
  const isWhole = controllersOf(config, 'mariadb').every(
    ({hostname, ip_address}) => named.includes(ip_address) || named.includes(hostname),
  );
  return [leftovers, ...files, ...(isWhole ? [] : [membersStep(stages.clear.id, on, facts, config)])];
}

/** Writes all members into the file that has the last word on them. */
export function membersStep(stage: string, on: HostName, facts: GaleraFacts | undefined, config: ClusterConfig): Step {
  const members = controllersOf(config, 'mariadb').map(({ip_address}) => ip_address);
  return step({
    stage,
    on,
    title: t('list all members in wsrep_cluster_address'),
    operation: {
      kind: 'line',
      path: facts?.addressFile ?? '/etc/mysql/mariadb.conf.d/70-hpcha.cnf',
      match: '^\\s*(loose[-_])?wsrep[-_]cluster[-_]address\\s*=',
      line: `wsrep_cluster_address = gcomm://${members.join(',')}`,
      append: false,
    },
  });
}

/** One at a time: at most one state transfer, so that one donor and one serving node remain. */
export function joinStep(on: HostName, first: HostName, stage: string = stages.join.id): readonly Step[] {
  return [
    step({
      stage,
      on,
      title: t('start mariadb and join the cluster'),
      operation: {kind: 'unit', unit: mariadbUnit, state: 'started', masked: false, enabled: true, clears: ['mariadb']},
      before: [checkOn(first, 'galera-synced')],
      after: [check('galera-synced'), check('galera-same-cluster', {as: first})],
      ...joinerLimits,
    }),
  ];
}

const canary =
  'CREATE DATABASE IF NOT EXISTS hpcha_verify;' +
  ' CREATE TABLE IF NOT EXISTS hpcha_verify.proof (id INT PRIMARY KEY, value CHAR(36)) ENGINE=InnoDB;' +
  ' REPLACE INTO hpcha_verify.proof VALUES (1, UUID());';

/** The final gate: the size that is expected, and one row written here and read everywhere. */
export function proveSteps(on: HostName, hosts: readonly HostName[], stage: string = stages.prove.id): readonly Step[] {
  return [
    step({
      stage,
      on,
      title: t('write a test row and read it on every node'),
      operation: {kind: 'verify', act: {via: 'exec', argv: ['mariadb', '-e', canary]}},
      after: [check('verify-same-row', {hosts}), check('galera-at-least', {size: hosts.length})],
      timeoutMs: 60_000,
    }),
    step({
      stage,
      on,
      title: t('drop the test database'),
      operation: {kind: 'verify', act: {via: 'exec', argv: ['mariadb', '-e', 'DROP DATABASE IF EXISTS hpcha_verify']}},
    }),
  ];
}
