// Steps that bootstrap Galera after all nodes have stopped, and that join the other nodes. The other nodes are stopped
// and masked before anything changes on the bootstrap node (docs/development/services.md#galera-bootstrap-steps).

import type {GaleraFacts} from '../../base/core/facts/galera.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {BootstrapCase} from '../../engine/cluster/galera-bootstrap/bootstrap-case.ts';
import type {BootstrapDecision} from '../../engine/cluster/galera-bootstrap/decision.ts';
import {reportedStateUuid} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {addressMembers} from '../../engine/cluster/mariadb.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {check, checkOn, step} from '../step.ts';
import {
  backUpStateFilesStep,
  moveDataAsideStep,
  resetStateUuidStep,
  setSafeToBootstrapStep,
  writeGrastate,
} from './data-directory-steps.ts';
import {bootstrapCommand, componentHasServers, isPrimaryAlready, mariadbUnit} from './server.ts';
import {bootstrapTimeoutMs, joinerLimits, serverStopTimeoutMs} from './timeouts.ts';

/** Edits the safe_to_bootstrap line if grastate.dat has one. Otherwise writes the file with the recovered UUID. */
function markBootstrapNodeStep({on, uuid}: Bootstrap, {seen}: BootstrapCase): Step {
  const state = seen.find(({host}) => host === on)?.facts.grastate ?? null;
  const flag = setSafeToBootstrapStep(stages.flag.id, on);
  const isReadable = state !== null && state !== 'malformed';
  const hasFlagLine = isReadable && state.safeToBootstrap !== null;
  return hasFlagLine ? flag : {...flag, operation: writeGrastate(uuid, true)};
}

/**
 * An arbitrator that outlived the servers may be Primary alone. If the bootstrap node met it, one of the two would
 * abort.
 */
function arbitratorSteps({arbitrator: on}: BootstrapCase, state: 'stopped' | 'started'): readonly Step[] {
  if (on === undefined) return [];
  const operation = {kind: 'unit', unit: 'garb.service', state} as const;
  return state === 'stopped'
    ? [step({stage: stages.hold.id, on, title: t('stop {unit}', {unit: 'garb'}), operation})]
    : [step({stage: stages.join.id, on, title: t('start the arbitrator'), operation})];
}

type Bootstrap = Extract<BootstrapDecision, {kind: 'bootstrap'}>;
type Join = Pick<Extract<BootstrapDecision, {kind: 'join'}>, 'primary' | 'missing'>;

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
 * If a step before the stage `first` fails, nothing has been bootstrapped. If that stage fails, no other node is tried
 * (docs/development/services.md#galera-bootstrap-steps).
 */
export function bootstrapSteps(decision: Bootstrap, bootstrap: BootstrapCase, config: ClusterConfig): readonly Step[] {
  const {on, others, aside} = decision;
  const installed = bootstrap.seen.map(({host}) => host);
  const stateUuidOn = (host: HostName) =>
    bootstrap.seen.filter((node) => node.host === host).map(({facts}) => reportedStateUuid(facts))[0];
  const otherHosts = installed.filter((host) => host !== on);
  const othersAreStopped = otherHosts.map((host) => checkOn(host, 'galera-at-rest'));
  return [
    ...arbitratorSteps(bootstrap, 'stopped'),
    ...otherHosts.map(stopAndMaskStep),
    ...installed.flatMap((host) => removeLeftoversSteps(host, bootstrap, config)),
    ...installed.map((host) => backUpStateFilesStep(stages.keep.id, host)),
    ...(decision.isNewHistory
      ? installed.map((host) => resetStateUuidStep(stages.flag.id, host, host === on))
      : [markBootstrapNodeStep(decision, bootstrap)]),
    step({
      stage: stages.first.id,
      on,
      title: t('unmask mariadb'),
      // An interrupted earlier attempt may have masked this node.
      operation: {kind: 'unit', unit: mariadbUnit, masked: false, clears: []},
      before: othersAreStopped,
    }),
    step({
      stage: stages.first.id,
      on,
      title: t('bootstrap the cluster from this node'),
      operation: {
        kind: 'exec',
        argv: bootstrapCommand,
        unless: isPrimaryAlready,
      },
      before: [
        ...othersAreStopped,
        check('galera-at-rest'),
        ...(decision.isNewHistory ? [] : [check('galera-safe-flag')]),
      ],
      after: [
        check('galera-synced'),
        componentHasServers(1, config),
        decision.isNewHistory
          ? check('galera-new-history', {old: decision.uuid})
          : check('galera-reached', {uuid: decision.uuid, seqno: String(decision.seqno)}),
      ],
      timeoutMs: bootstrapTimeoutMs,
    }),
    ...others.flatMap((host) => joinStep(host, on)),
    ...aside.flatMap((host) => [moveDataAsideStep(stages.join.id, host, stateUuidOn(host)), ...joinStep(host, on)]),
    ...arbitratorSteps(bootstrap, 'started'),
    ...verifyReplicationSteps(on, [on, ...others, ...aside]),
  ];
}

/**
 * Row B1: a Primary component exists. A leftover bootstrap flag would start a second cluster, so it is removed first. A
 * test row then verifies that all nodes are in one cluster.
 */
export function joinSteps({primary, missing}: Join, bootstrap: BootstrapCase, config: ClusterConfig): readonly Step[] {
  const [primaryHost] = primary;
  if (primaryHost === undefined) return [];
  return [
    ...missing.flatMap((host) => removeLeftoversSteps(host, bootstrap, config)),
    ...missing.flatMap((host) => joinStep(host, primaryHost)),
    ...verifyReplicationSteps(primaryHost, [...primary, ...missing]),
  ];
}

/** The mask lasts until the next boot, so that no `Restart=`, timer or other operator starts the server meanwhile. */
function stopAndMaskStep(on: HostName): Step {
  return step({
    stage: stages.hold.id,
    on,
    title: t('stop and mask mariadb'),
    operation: {kind: 'unit', unit: mariadbUnit, state: 'stopped', masked: 'runtime'},
    after: [check('galera-at-rest')],
    timeoutMs: serverStopTimeoutMs,
  });
}

/**
 * Removes what would make a normal start create a second cluster: the flags and environment of an aborted bootstrap,
 * and an empty member list (L03).
 */
function removeLeftoversSteps(on: HostName, bootstrap: BootstrapCase, config: ClusterConfig): readonly Step[] {
  const facts = bootstrap.seen.find(({host}) => host === on)?.facts;
  const configuredMembers = addressMembers(facts?.configuredAddress ?? '') ?? [];
  const files = [
    // An empty gvwstate.dat holds no information, and Galera fails when it reads one.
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
  const removeLeftovers =
    'rm -f /run/mariadb-wsrep-new-cluster /run/mysqld/wsrep-new-cluster; systemctl unset-environment _WSREP_NEW_CLUSTER';
  const hasNoLeftovers =
    '[ ! -e /run/mariadb-wsrep-new-cluster ] && ! grep -qs new-cluster /run/mysqld/wsrep-new-cluster && ! systemctl show-environment | grep -q "^_WSREP_NEW_CLUSTER=."';
  const leftovers = step({
    stage: stages.clear.id,
    on,
    title: t('remove leftovers of an aborted bootstrap'),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', removeLeftovers],
      unless: {argv: ['sh', '-c', hasNoLeftovers], expect: {kind: 'exit', codes: [0]}},
    },
  });
  const listsAllMembers = controllersWith(config, 'mariadb').every(
    (each) => configuredMembers.includes(replicationAddress(each)) || configuredMembers.includes(each.hostname),
  );
  return [leftovers, ...files, ...(listsAllMembers ? [] : [writeMembersStep(stages.clear.id, on, facts, config)])];
}

/** Writes all members into the option file whose wsrep_cluster_address takes effect. */
export function writeMembersStep(
  stage: string,
  on: HostName,
  facts: GaleraFacts | undefined,
  config: ClusterConfig,
): Step {
  const members = controllersWith(config, 'mariadb').map(replicationAddress);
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

/**
 * Starts one joiner. Its stage must be rolling: with at most one state transfer at a time, one node can be the donor
 * while another serves clients.
 */
export function joinStep(on: HostName, primaryHost: HostName, stage: string = stages.join.id): readonly Step[] {
  return [
    step({
      stage,
      on,
      title: t('start mariadb and join the cluster'),
      operation: {kind: 'unit', unit: mariadbUnit, state: 'started', masked: false, enabled: true, clears: ['mariadb']},
      before: [checkOn(primaryHost, 'galera-synced')],
      after: [check('galera-synced'), check('galera-same-cluster', {as: primaryHost})],
      ...joinerLimits,
    }),
  ];
}

const writeTestRow =
  'CREATE DATABASE IF NOT EXISTS hpcha_verify;' +
  ' CREATE TABLE IF NOT EXISTS hpcha_verify.proof (id INT PRIMARY KEY, value CHAR(36)) ENGINE=InnoDB;' +
  ' REPLACE INTO hpcha_verify.proof VALUES (1, UUID());';

/** The final check: the cluster has the expected size, and a row written on one node is read on all of them. */
export function verifyReplicationSteps(
  on: HostName,
  hosts: readonly HostName[],
  stage: string = stages.prove.id,
): readonly Step[] {
  return [
    step({
      stage,
      on,
      title: t('write a test row and read it on every node'),
      operation: {kind: 'verify', act: {via: 'exec', argv: ['mariadb', '-e', writeTestRow]}},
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
