// The steps of phase 2 that start servers: bootstrap the first node, join the others, and restart those whose settings
// changed. Only one node starts at a time, and it must be Synced before the next one starts.

import {script} from '../../base/core/argv.ts';
import type {Check} from '../../base/core/check.ts';
import type {Operation} from '../../base/core/operation.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {galeraSize} from '../../engine/cluster/mariadb.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {exitsZero} from '../command-operations.ts';
import {check, checkOn, step} from '../step.ts';
import type {GaleraDecision} from './deploy-decide.ts';
import {
  bootstrapCommand,
  componentHasServers,
  isPrimaryAlready,
  mariadbMark,
  mariadbUnit,
  markerDirectory,
  restartPreconditions,
} from './server.ts';
import {bootstrapTimeoutMs, joinerLimits} from './timeouts.ts';
import type {WantedTlsMode} from './tls.ts';

/**
 * `galera_new_cluster` runs in a transient unit, so that a dropped SSH connection cannot interrupt it. Its exit code is
 * unreliable in older versions, so the checks decide (docs/development/services.md#galera-bootstrap-steps).
 */
export function bootstrapSteps(
  stage: string,
  decision: Exclude<GaleraDecision, {kind: 'refuse'}>,
  config: ClusterConfig,
): readonly Step[] {
  if (decision.kind === 'join') return [];
  const {on} = decision;
  const hosts = controllersWith(config, 'mariadb').map(({hostname}) => hostname);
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
        argv: bootstrapCommand,
        unless: isPrimaryAlready,
      },
      before: bootstrapPreconditions(decision, hosts),
      after: [check('galera-primary'), check('galera-synced'), componentHasServers(1, config)],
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

/**
 * Checked on every database controller just before the bootstrap. A controller that cannot be queried fails the step.
 */
function bootstrapPreconditions(decision: GaleraDecision, hosts: readonly string[]): readonly Check[] {
  const allAreStopped = hosts.map((host) => checkOn(host, 'galera-at-rest'));
  if (decision.kind === 'first-bootstrap')
    return [...allAreStopped, ...hosts.map((host) => checkOn(host, 'galera-fresh'))];
  return [...allAreStopped, check('galera-safe-to-bootstrap')];
}

/**
 * Running nodes get a step too, which only ensures that their unit is started and enabled. Only one joiner receives a
 * state transfer at a time, so that one node can be the donor while another serves clients.
 */
export function joinSteps(
  stage: string,
  primaryHost: HostName,
  runningHosts: readonly HostName[],
  config: ClusterConfig,
): readonly Step[] {
  const hosts = controllersWith(config, 'mariadb').map(({hostname}) => hostname);
  const others = hosts.filter((host) => host !== primaryHost || runningHosts.includes(primaryHost));
  return others.map((on) => {
    const isRunning = runningHosts.includes(on);
    return step({
      stage,
      on,
      title: isRunning ? t('keep the database node running') : t('join the cluster'),
      operation: {
        kind: 'unit',
        unit: mariadbUnit,
        state: 'started',
        enabled: true,
        ...(isRunning ? {} : {clears: [mariadbMark]}),
      },
      before: isRunning ? [] : [checkOn(primaryHost, 'galera-synced'), check('galera-no-foreign-data')],
      after: [check('galera-synced'), check('galera-same-cluster', {as: primaryHost})],
      ...joinerLimits,
    });
  });
}

const markerFile = `${markerDirectory}/${mariadbMark}`;

/** The only server has no component to join. `galera_new_cluster` restarts a server that is running. */
const restartAlone: Operation = {
  kind: 'exec',
  argv: script('hpcha-galera-restart', 'marker=$1; shift; "$@" && rm "$marker"', markerFile, ...bootstrapCommand),
  unless: exitsZero(['test', '!', '-e', markerFile]),
};

/**
 * Restarts only the servers that have a restart marker. The whole cluster must be Synced before each restart, so two
 * nodes are never down together. The first controller, which accounting writes to, is restarted last
 * (docs/development/services.md#galera-restart).
 */
export function restartSteps(
  stage: string,
  runningHosts: readonly HostName[],
  tls: WantedTlsMode,
  config: ClusterConfig,
): readonly Step[] {
  const hosts = controllersWith(config, 'mariadb').map(({hostname}) => hostname);
  const size = galeraSize(config);
  return [...hosts]
    .reverse()
    .filter((host) => runningHosts.includes(host))
    .map((on) =>
      step({
        stage,
        on,
        title: t('restart the database node if its settings changed'),
        operation: size === 1 ? restartAlone : {kind: 'restart', unit: mariadbUnit, mark: mariadbMark, how: 'restart'},
        before: restartPreconditions(on, hosts, size),
        after: [
          check('galera-synced'),
          check('galera-size', {size}),
          check('galera-tls', {required: tls === 'required'}),
        ],
        ...joinerLimits,
      }),
    );
}
