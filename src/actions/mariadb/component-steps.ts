// Steps that restore a Primary component without editing grastate.dat. Either a running component is made Primary with
// pc.bootstrap (docs/development/services.md#galera-without-a-primary), or all nodes start together and pc.recovery
// restores the saved one (row B10).

import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {BootstrapDecision} from '../../engine/cluster/galera-bootstrap/decision.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {shellProgram} from '../command-operations.ts';
import {check, checkOn, step} from '../step.ts';
import {joinStep, verifyReplicationSteps} from './bootstrap-steps.ts';
import {moveDataAsideStep} from './data-directory-steps.ts';
import {componentHasServers, isPrimaryAlready, mariadbUnit} from './server.ts';
import {bootstrapTimeoutMs, serverStopTimeoutMs} from './timeouts.ts';

type PcBootstrap = Extract<BootstrapDecision, {kind: 'pc-bootstrap'}>;
type PcRecovery = Extract<BootstrapDecision, {kind: 'pc-recovery'}>;

export const pcBootstrapStages: readonly Stage[] = [
  {id: 'pc-bootstrap', title: t('make the component Primary'), mode: 'parallel'},
  {id: 'pc-join', title: t('join the stopped nodes one at a time'), mode: 'rolling'},
  {id: 'pc-prove', title: t('verify replication'), mode: 'rolling'},
];

/**
 * pc.bootstrap is set on exactly one node, and the rest of its component follows. No member is restarted, because the
 * component exists only in their memory.
 */
export function pcBootstrapSteps(
  {on, members, stopped, aside, uuid, seqno}: PcBootstrap,
  config: ClusterConfig,
): readonly Step[] {
  const noNodeIsPrimary = [
    ...members.map((host) => checkOn(host, 'galera-not-primary')),
    ...stopped.map((host) => checkOn(host, 'galera-at-rest')),
  ];
  return [
    step({
      stage: 'pc-bootstrap',
      on,
      title: t('set pc.bootstrap'),
      operation: {
        kind: 'exec',
        argv: shellProgram('mariadb/pc-bootstrap'),
        unless: isPrimaryAlready,
      },
      before: noNodeIsPrimary,
      after: [
        ...members.flatMap((host) => [
          checkOn(host, 'galera-synced'),
          {...componentHasServers(members.length, config), on: host},
        ]),
        check('galera-reached', {uuid, seqno: String(seqno)}),
      ],
      timeoutMs: 60_000,
    }),
    ...stopped.flatMap((host) => [
      ...(aside.includes(host) ? [moveDataAsideStep('pc-join', host, uuid)] : []),
      ...joinStep(host, on, 'pc-join'),
    ]),
    ...verifyReplicationSteps(on, [...members, ...stopped], 'pc-prove'),
  ];
}

export const withdrawStage: Stage = {
  id: 'pc-withdraw',
  title: t('stop the nodes after a failed attempt'),
  mode: 'parallel',
  when: 'after-failure',
};

export const pcRecoveryStages: readonly Stage[] = [
  {id: 'pc-note', title: t('record this recovery attempt'), mode: 'parallel'},
  {id: 'pc-start', title: t('start all database nodes together'), mode: 'parallel'},
  {id: 'pc-formed', title: t('verify the recovered component'), mode: 'rolling'},
  withdrawStage,
  {id: 'pc-prove', title: t('verify replication'), mode: 'rolling'},
];

export function recordViewTriedStep(stage: string, on: HostName, view: string): Step {
  const note = `mkdir -p -m 0755 /run/hpcha/galera; printf '%s\\n' "$1" > /run/hpcha/galera/view-tried`;
  return step({
    stage,
    on,
    title: t('record which saved view was tried'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['sh', '-c', note, 'hpcha-galera-view', view]}},
  });
}

/**
 * The nodes must start within pc.wait_prim_timeout (30 s) of each other, so they are started concurrently and verified
 * afterwards.
 */
export function pcRecoverySteps({hosts, view}: PcRecovery, config: ClusterConfig): readonly Step[] {
  const [first] = hosts;
  return [
    ...hosts.map((on) => recordViewTriedStep('pc-note', on, view)),
    ...hosts.map((on) =>
      step({
        stage: 'pc-start',
        on,
        title: t('start mariadb together with the other nodes'),
        operation: {
          kind: 'unit',
          unit: mariadbUnit,
          state: 'started',
          masked: false,
          enabled: true,
          clears: ['mariadb'],
        },
        after: [check('galera-primary')],
        timeoutMs: 120_000,
      }),
    ),
    ...hosts.slice(0, 1).map((on) =>
      step({
        stage: 'pc-formed',
        on,
        title: t('verify that all nodes are Synced'),
        operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
        after: [...hosts.map((host) => checkOn(host, 'galera-synced')), componentHasServers(hosts.length, config)],
        timeoutMs: bootstrapTimeoutMs,
      }),
    ),
    ...hosts.map((on) =>
      step({
        stage: withdrawStage.id,
        on,
        title: t('stop mariadb if it did not become Primary'),
        operation: {
          kind: 'exec',
          argv: shellProgram('mariadb/withdraw'),
          unless: isPrimaryAlready,
        },
        after: [],
        timeoutMs: serverStopTimeoutMs,
      }),
    ),
    ...(first === undefined ? [] : verifyReplicationSteps(first, hosts, 'pc-prove')),
  ];
}
