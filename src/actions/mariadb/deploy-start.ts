// The steps of phase 2 that start servers: bootstrap the first node, join the others, and restart those whose settings
// changed. Only one node starts at a time, and it must be Synced before the next one starts.

import {galeraSize} from '../../cluster/mariadb.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Check} from '../../core/operation.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {check, checkOn, step} from '../step.ts';
import type {GaleraDecision} from './deploy-decide.ts';
import {isPrimaryAlready, mariadbMark, mariadbUnit, serversTogether} from './server.ts';
import {bootstrapTimeoutMs, joinerLimits} from './timeouts.ts';

/**
 * `galera_new_cluster` runs in a transient unit, so that a lost ssh connection cannot leave it half done; its exit code is no
 * proof in older versions, the checks are (docs/services.md#galera-bootstrap-steps).
 */
export function bootstrapSteps(
  stage: string,
  decision: Exclude<GaleraDecision, {kind: 'refuse'}>,
  config: ClusterConfig,
): readonly Step[] {
  if (decision.kind === 'join') return [];
  const {on} = decision;
  const hosts = controllersOf(config, 'mariadb').map(({hostname}) => hostname);
  return [
    step({
      stage,
      on,
      title:
        decision.kind === 'first-bootstrap'
          ? t('bootstrap the new cluster')
          : t('bootstrap from the node that stopped last'),
      operation: {
        kind: 'exec',
        argv: ['systemd-run', '--unit=hpcha-galera-bootstrap', '--collect', '--wait', '--quiet', 'galera_new_cluster'],
        unless: isPrimaryAlready,
      },
      before: evidenceChecks(decision, hosts),
      after: [check('galera-primary'), check('galera-synced'), serversTogether(1, config)],
      timeoutMs: bootstrapTimeoutMs,
    }),
    step({
      stage,
      on,
      title: t('enable mariadb at boot'),
      operation: {kind: 'unit', unit: mariadbUnit, state: 'started', enabled: true, clears: [mariadbMark]},
    }),
  ];
}

/** Looked at again at that moment, on every database controller: one that cannot be asked stops it. */
function evidenceChecks(decision: GaleraDecision, hosts: readonly string[]): readonly Check[] {
  const rest = hosts.map((host) => checkOn(host, 'galera-at-rest'));
  if (decision.kind === 'first-bootstrap') return [...rest, ...hosts.map((host) => checkOn(host, 'galera-fresh'))];
  return [...rest, check('galera-safe-to-bootstrap')];
}

/** In /run: whatever happens to this run, the next boot knows nothing of it. */
const directory = '/run/systemd/system/mariadb.service.d';
const file = `${directory}/hpcha-first-transfer.conf`;

/**
 * rsync locks its donor, which matters to nobody while the first bootstrap (B7) is under way. The configured method stays
 * mariabackup; `wsrep_sst_mariabackup` has a fixed `sleep 10` before it streams (10.11.19, measured: 13.7 s a join, 10 of them
 * asleep).
 */
export function useFirstTransfer(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('use rsync for the first SST'),
    operation: {
      kind: 'file',
      path: file,
      content: ['[Service]\nEnvironment=MYSQLD_OPTS=--wsrep-sst-method=rsync\n'],
      mode: '0644',
      owner: 'root',
      group: 'root',
    },
  });
}

/** Also where a run died before this step. */
export function endFirstTransfer(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('restore the configured SST method'),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', `rm -f ${file} && systemctl daemon-reload`],
      unless: {argv: ['test', '-e', file], expect: {kind: 'exit', codes: [1]}},
    },
  });
}

/**
 * Nodes that are up already are in the list too: their unit is seen to be started and enabled, nothing is done to them.
 * One state transfer at a time, so that one donor and one serving node remain.
 */
export function joinSteps(
  stage: string,
  first: HostName,
  up: readonly HostName[],
  config: ClusterConfig,
  isFirstBootstrap: boolean,
): readonly Step[] {
  const hosts = controllersOf(config, 'mariadb').map(({hostname}) => hostname);
  const others = hosts.filter((host) => host !== first || up.includes(first));
  return others.flatMap((on) => {
    const running = up.includes(on);
    const join = step({
      stage,
      on,
      title: running ? t('keep the database node running') : t('join the cluster'),
      operation: {
        kind: 'unit',
        unit: mariadbUnit,
        state: 'started',
        enabled: true,
        ...(running ? {} : {clears: [mariadbMark]}),
      },
      before: running ? [] : [checkOn(first, 'galera-synced'), check('galera-no-foreign-data')],
      after: [check('galera-synced'), check('galera-same-cluster', {as: first})],
      ...joinerLimits,
    });
    const prepared = isFirstBootstrap ? [useFirstTransfer(stage, on)] : [];
    return [...prepared, join, endFirstTransfer(stage, on)];
  });
}

/**
 * Handlers: they act only where a mark says that a running server's settings changed. The complete cluster must be Synced
 * before each, so that never two are missing; the first controller, where accounting writes, comes last (docs/services.md#galera-restart).
 */
export function restartSteps(stage: string, up: readonly HostName[], config: ClusterConfig): readonly Step[] {
  const hosts = controllersOf(config, 'mariadb').map(({hostname}) => hostname);
  const size = galeraSize(config);
  const complete = hosts.flatMap((host) => [checkOn(host, 'galera-synced'), checkOn(host, 'galera-size', {size})]);
  return [...hosts]
    .reverse()
    .filter((host) => up.includes(host))
    .map((on) =>
      step({
        stage,
        on,
        title: t('restart the database node if its settings changed'),
        operation: {kind: 'restart', unit: mariadbUnit, mark: mariadbMark, how: 'restart'},
        before: complete,
        after: [check('galera-synced'), check('galera-size', {size})],
        ...joinerLimits,
      }),
    );
}
