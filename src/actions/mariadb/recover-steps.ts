// Steps that bring Galera back without a bootstrap from disk: recover positions, wait, stop idle servers, make a component Primary.

import {programText} from '../../assets.ts';
import type {BootstrapDecision} from '../../cluster/galera-bootstrap/decide.ts';
import {startWindowSeconds} from '../../cluster/galera-bootstrap/starting.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {check, checkOn, shellProgram, step} from '../step.ts';
import {asideStep, joinStep, proveSteps} from './bootstrap-steps.ts';
import {isPrimaryAlready, mariadbUnit, serversTogether} from './deploy-server.ts';
import {bootstrapTimeoutMs, seqnoRecoveryTimeoutMs, serverStopTimeoutMs} from './timeouts.ts';

export const recoverStage: Stage = {
  id: 'galera-recover',
  title: t('recover the seqno of stopped database nodes'),
  mode: 'parallel',
};
export const waitStage: Stage = {
  id: 'galera-wait',
  title: t('wait for Galera to recover automatically'),
  mode: 'parallel',
};

const recoverScript = programText('mariadb/recover.sh');

/** A transient unit, so that a lost connection leaves no half-done recovery behind it. */
export function recoverSteps(hosts: readonly HostName[]): readonly Step[] {
  return hosts.map((on) =>
    step({
      stage: recoverStage.id,
      on,
      title: t('recover the seqno (galera_recovery)'),
      operation: {
        kind: 'verify',
        act: {
          via: 'exec',
          argv: [
            'systemd-run',
            '--quiet',
            '--wait',
            '--collect',
            '--pipe',
            '--unit=hpcha-galera-recover',
            'sh',
            '-c',
            recoverScript,
          ],
        },
      },
      before: [check('galera-at-rest')],
      after: [check('galera-position-recorded')],
      timeoutMs: seqnoRecoveryTimeoutMs,
    }),
  );
}

const waitScript = programText('mariadb/wait.sh');

export function waitSteps(hosts: readonly HostName[], seconds: number): readonly Step[] {
  return hosts.map((on) =>
    step({
      stage: waitStage.id,
      on,
      title: t('wait for Galera to become Primary'),
      operation: {
        kind: 'verify',
        act: {via: 'exec', argv: ['sh', '-c', waitScript, 'hpcha-galera-wait', String(seconds)]},
      },
      timeoutMs: 150_000,
    }),
  );
}

export function awaitStartSteps(hosts: readonly HostName[]): readonly Step[] {
  const argv = shellProgram('mariadb/await-start', String(startWindowSeconds));
  return hosts.map((on) =>
    step({
      stage: waitStage.id,
      on,
      title: t('wait until the start succeeds, fails or is overdue'),
      operation: {kind: 'verify', act: {via: 'exec', argv}},
      timeoutMs: 3 * startWindowSeconds * 1000,
    }),
  );
}

// Steps where nothing has to be bootstrapped from disk: a component is made Primary in memory (docs/services.md#galera-without-a-primary),
// or re-forms when all start (B10).

type PcBootstrap = Extract<BootstrapDecision, {kind: 'pc-bootstrap'}>;
type PcRecovery = Extract<BootstrapDecision, {kind: 'pc-recovery'}>;

export const pcStages: readonly Stage[] = [
  {id: 'pc-bootstrap', title: t('make the component Primary'), mode: 'parallel'},
  {id: 'pc-join', title: t('join the stopped nodes one at a time'), mode: 'rolling'},
  {id: 'pc-prove', title: t('verify replication'), mode: 'rolling'},
];

/** On exactly one node; the whole component follows. Nobody is restarted: the component lives in their memory. */
export function pcBootstrapSteps(
  {on, members, stopped, aside, uuid, seqno}: PcBootstrap,
  config: ClusterConfig,
): readonly Step[] {
  const apart = [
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
      before: apart,
      after: [
        ...members.flatMap((host) => [
          checkOn(host, 'galera-synced'),
          {...serversTogether(members.length, config), on: host},
        ]),
        check('galera-reached', {uuid, seqno: String(seqno)}),
      ],
      timeoutMs: 60_000,
    }),
    ...stopped.flatMap((host) => [
      ...(aside.includes(host) ? [asideStep('pc-join', host, uuid)] : []),
      ...joinStep(host, on, 'pc-join'),
    ]),
    ...proveSteps(on, [...members, ...stopped], 'pc-prove'),
  ];
}

export const pcRecoveryStages: readonly Stage[] = [
  {id: 'pc-note', title: t('record this recovery attempt'), mode: 'parallel'},
  {id: 'pc-start', title: t('start all database nodes together'), mode: 'parallel'},
  {id: 'pc-formed', title: t('verify the recovered component'), mode: 'rolling'},
  {id: 'pc-withdraw', title: t('stop the nodes after a failed attempt'), mode: 'parallel', when: 'after-failure'},
  {id: 'pc-prove', title: t('verify replication'), mode: 'rolling'},
];

function noteViewStep(stage: string, on: HostName, view: string): Step {
  const note = `mkdir -p -m 0755 /run/hpcha/galera; printf '%s\\n' "$1" > /run/hpcha/galera/view-tried`;
  return step({
    stage,
    on,
    title: t('record which saved view was tried'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['sh', '-c', note, 'hpcha-galera-view', view]}},
  });
}

/** They must arrive within pc.wait_prim_timeout of each other (30 s): started without waiting, then seen. No file is edited. */
export function pcRecoverySteps({hosts, view}: PcRecovery, config: ClusterConfig): readonly Step[] {
  const [first] = hosts;
  return [
    ...hosts.map((on) => noteViewStep('pc-note', on, view)),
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
        after: [...hosts.map((host) => checkOn(host, 'galera-synced')), serversTogether(hosts.length, config)],
        timeoutMs: bootstrapTimeoutMs,
      }),
    ),
    ...hosts.map((on) =>
      step({
        stage: 'pc-withdraw',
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
    ...(first === undefined ? [] : proveSteps(first, hosts, 'pc-prove')),
  ];
}

// Steps that stop servers which run and serve nobody, so that the decision can be made from what lies on the disks.

export const idleStage: Stage = {id: 'galera-idle', title: t('stop the non-Primary nodes'), mode: 'parallel'};

/** Servers that answer SQL without a Primary: a clean stop writes their positions down. */
export function idleSteps(hosts: readonly HostName[]): readonly Step[] {
  return hosts.map((on) =>
    step({
      stage: idleStage.id,
      on,
      title: t('stop mariadb'),
      operation: {kind: 'unit', unit: mariadbUnit, state: 'stopped'},
      after: [check('galera-at-rest')],
      timeoutMs: serverStopTimeoutMs,
    }),
  );
}

const endScript = programText('mariadb/end.sh');

/**
 * A server that waits for its last component does not hear SIGTERM, and its unit never sends SIGKILL (seen with MariaDB 10.11.19: a
 * stop hangs as long as the wait). Killing it costs nothing: it opens its data only when it has found a component.
 */
export function endWaitingSteps(hosts: readonly HostName[], viewTried?: string): readonly Step[] {
  return hosts.flatMap((on) => [
    ...(viewTried === undefined ? [] : [noteViewStep(idleStage.id, on, viewTried)]),
    step({
      stage: idleStage.id,
      on,
      title: t('kill mariadb, which is stuck starting'),
      operation: {
        kind: 'exec',
        argv: ['sh', '-c', endScript, 'hpcha-galera-end'],
        unless: {
          argv: ['systemctl', 'show', '--value', '-p', 'ActiveState', mariadbUnit],
          expect: {kind: 'stdout-matches', pattern: '^(inactive|failed)$'},
        },
      },
      after: [check('galera-at-rest')],
    }),
  ]);
}
