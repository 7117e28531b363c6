// Steps on every database controller before any server starts, and the arbitrator: a vote without data for an even number of servers.

import {type GaleraEvidence, galeraName, isStandalone, isUp} from '../../cluster/galera-bootstrap/evidence.ts';
import {arbitratorOf, galeraSize} from '../../cluster/mariadb.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import {candidateDirectory, heldFile} from '../../core/galera-recovery.ts';
import type {Check, ExecOperation} from '../../core/operation.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {serverSettingsFile} from '../../core/written-files.ts';
import {t} from '../../text/phrases.ts';
import {allCan, distributionOn, surveyOf} from '../platform.ts';
import {render} from '../render.ts';
import {check, checkOn, packageStep, shellProgram, step} from '../step.ts';

// The arbitrator: a vote without data, on a controller without a server, when the number of servers is even.

const mark = 'garb';

/** So many servers in one Primary component. An arbitrator that runs finds it by itself, sooner or later, and counts as well. */
export function serversTogether(size: number, config: ClusterConfig): Check {
  return check('galera-size', arbitratorOf(config) === undefined ? {size} : {size, arbitrators: 1});
}

export function arbitratorSteps(
  stage: string,
  first: HostName,
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Step[] {
  const controller = arbitratorOf(config);
  const distribution = controller === undefined ? undefined : distributionOn(snapshot, controller.hostname);
  if (controller === undefined || distribution === undefined) return [];
  const on = controller.hostname;
  const unit = distribution.units.arbitrator;
  const nodes = controllersOf(config, 'mariadb').map(({ip_address}) => `${ip_address}:4567`);
  const content = render('mariadb/garb', {
    nodes: nodes.join(' '),
    cluster: galeraName(config),
    options: `gmcast.listen_addr=tcp://0.0.0.0:4567; ${evsOptions(config).join('; ')}`,
  });
  const settled = [check('unit-active', {unit}), checkOn(first, 'galera-size', {size: galeraSize(config)})];
  return [
    packageStep(stage, on, distribution.packages.arbitrator),
    step({
      stage,
      on,
      title: t('write the arbitrator settings'),
      operation: {
        kind: 'file',
        path: '/etc/default/garb',
        content,
        mode: '0644',
        owner: 'root',
        group: 'root',
        marks: [mark],
      },
    }),
    step({
      stage,
      on,
      title: t("make the arbitrator's identity persistent"),
      operation: {
        kind: 'file',
        path: `/etc/systemd/system/${unit}.d/hpcha.conf`,
        content: render('mariadb/garb-unit.conf', {}),
        ...{mode: '0644', owner: 'root', group: 'root', marks: [mark]},
      },
    }),
    step({
      stage,
      on,
      title: t('start the arbitrator'),
      operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: [mark]},
      before: [checkOn(first, 'galera-synced')],
      after: settled,
    }),
    step({
      stage,
      on,
      title: t('restart the arbitrator if its settings changed'),
      operation: {kind: 'restart', unit, mark, how: 'restart'},
      before: [checkOn(first, 'galera-synced')],
      after: settled,
    }),
  ];
}

/**
 * How soon a silent member is given up: 2.5 s of stalled writes after an abrupt loss instead of 6.
 * The same on servers and arbitrator, because each judges the others by its own.
 */
function evsOptions(config: ClusterConfig): readonly string[] {
  const agreeing = agreementOptions(config) ?? ['evs.inactive_timeout=PT3S'];
  return [
    'evs.keepalive_period=PT0.5S',
    'evs.suspect_timeout=PT1.5S',
    ...agreeing,
    'evs.inactive_check_period=PT0.25S',
  ];
}

/**
 * More than three need several rounds to agree on a new view, and Galera gives them half of inactive_timeout: with 1.5 s, four survivors
 * of five fell apart for good. These can be set on a running server, in this order.
 */
export function agreementOptions(config: ClusterConfig): readonly string[] | undefined {
  return galeraSize(config) > 3
    ? ['evs.inactive_timeout=PT15S', 'evs.install_timeout=PT7.5S', 'evs.join_retrans_period=PT0.25S']
    : undefined;
}

export const mariadbUnit = 'mariadb.service';
/** Left where a running server's settings changed; a server at rest reads its settings when it is started. */
export const mariadbMark = 'mariadb';

const gibibyte = 1024 ** 3;

export function serverSteps(
  stage: string,
  controller: ControllerConfig,
  evidence: readonly GaleraEvidence[],
  snapshot: Snapshot,
  config: ClusterConfig,
): readonly Step[] {
  const on = controller.hostname;
  const distribution = distributionOn(snapshot, on);
  if (distribution === undefined) return [];
  const own = evidence.find(({host}) => host === on);
  const facts = own?.kind === 'seen' ? own.facts : undefined;
  return [
    packageStep(stage, on, distribution.packages.mariadb),
    ...tryOptions(stage, on, config),
    markDirectoryStep(stage, on),
    ...(facts !== undefined && isStandalone(facts) ? [stopStandaloneStep(stage, on)] : []),
    ...(facts === undefined ? [] : facts.bootstrapLeftovers.flatMap((leftover) => leftoverStep(stage, on, leftover))),
    step({
      stage,
      on,
      title: t('write the server settings'),
      operation: {
        kind: 'file',
        path: serverSettingsFile,
        content: render('mariadb/galera.cnf', serverSettings(controller, snapshot, config)),
        mode: '0644',
        owner: 'root',
        group: 'root',
        ...(facts !== undefined && isUp(facts) ? {marks: [mariadbMark]} : {}),
      },
    }),
    joinRatherStep(stage, controller, config),
  ];
}

function tryOptions(stage: string, on: HostName, {database}: ClusterConfig): readonly Step[] {
  if (database.options === undefined) return [];
  const argv = shellProgram(
    'mariadb/try-options',
    ...Object.entries(database.options).map(([key, value]) => `--${key}=${value}`),
  );
  return [
    step({
      stage,
      on,
      title: t('validate database.options with MariaDB'),
      operation: {kind: 'verify', act: {via: 'exec', argv}},
    }),
  ];
}

/** Read at the next start; it needs no restart, because it only matters after a loss of power. */
function joinRatherStep(stage: string, {hostname}: ControllerConfig, config: ClusterConfig): Step {
  const peers = controllersOf(config, 'mariadb').flatMap((peer) =>
    peer.hostname === hostname ? [] : [peer.ip_address],
  );
  return step({
    stage,
    on: hostname,
    title: t('write the systemd drop-in for mariadb'),
    operation: {
      kind: 'file',
      path: '/etc/systemd/system/mariadb.service.d/hpcha.conf',
      content: render('mariadb/unit.conf', {peers: peers.join(' '), heldFile, candidateDirectory}),
      mode: '0644',
      owner: 'root',
      group: 'root',
    },
  });
}

/** A start clears its restart mark; phase 2 alone may be the first that ever needs the place of marks. */
function markDirectoryStep(stage: string, on: HostName): Step {
  const path = '/var/lib/hpcha/pending';
  const operation = {kind: 'directory', path, mode: '0755', owner: 'root', group: 'root'} as const;
  return step({stage, on, title: t('create the directory for restart markers'), operation});
}

/** What the template needs; exported for its test. */
export function serverSettings(controller: ControllerConfig, snapshot: Snapshot, config: ClusterConfig): object {
  const members = controllersOf(config, 'mariadb').map(({ip_address}) => ip_address);
  const gcache = config.lab ? '128M' : '1G';
  return {
    cluster: galeraName(config),
    address: `gcomm://${members.join(',')}`,
    node: controller.hostname,
    nodeAddress: controller.ip_address,
    flush: config.database.flush_at_commit,
    options: Object.entries(config.database.options ?? {}),
    snapshotIsolation: allCan(snapshot, [controller.hostname], 'snapshotIsolation'),
    bufferPool: config.database.buffer_pool ?? bufferPool(snapshot, controller.hostname, config),
    providerOptions: [`gcache.size=${gcache}`, 'gcache.recover=yes', ...evsOptions(config)].join('; '),
  };
}

/** An eighth of the memory, at least what slurmdbd works with, at most 4 GB: the controller has other tenants. */
function bufferPool(snapshot: Snapshot, host: HostName, config: ClusterConfig): string {
  const memory = surveyOf(snapshot, host)?.memoryBytes ?? 0;
  if (config.lab) return '256M';
  const eighths = Math.floor(memory / gibibyte / 8);
  return eighths < 1 ? '512M' : `${Math.min(4, eighths)}G`;
}

/** The package's own start, or somebody's trial: it has no databases (refused otherwise) and is in no cluster. */
function stopStandaloneStep(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('stop the standalone MariaDB server'),
    operation: {kind: 'unit', unit: mariadbUnit, state: 'stopped'},
    before: [check('galera-not-primary'), check('galera-no-foreign-data')],
    after: [check('unit-inactive', {unit: mariadbUnit})],
  });
}

/** Row B6a of docs/services.md#galera-bootstrap: what an aborted bootstrap left at run time would make the next start a bootstrap. */
function leftoverStep(stage: string, on: HostName, leftover: string): readonly Step[] {
  if (leftover.startsWith('/run/')) {
    return [
      step({
        stage,
        on,
        title: t('remove the flag of an aborted bootstrap'),
        operation: {
          kind: 'exec',
          argv: ['rm', '-f', leftover],
          unless: {argv: ['test', '!', '-e', leftover], expect: {kind: 'exit', codes: [0]}},
        },
      }),
    ];
  }
  if (!leftover.includes('_WSREP_NEW_CLUSTER')) return [];
  return [
    step({
      stage,
      on,
      title: t('unset _WSREP_NEW_CLUSTER in systemd'),
      operation: {
        kind: 'exec',
        argv: ['systemctl', 'unset-environment', '_WSREP_NEW_CLUSTER'],
        unless: {
          argv: ['systemctl', 'show-environment'],
          expect: {kind: 'stdout-matches', pattern: '(?<![\\s\\S])(?![\\s\\S]*^_WSREP_NEW_CLUSTER=.)'},
        },
      },
    }),
  ];
}

/** The `unless` of whatever makes a Primary component. */
export const isPrimaryAlready: ExecOperation['unless'] = {
  argv: ['mariadb', '-N', '-B', '-e', "SHOW GLOBAL STATUS LIKE 'wsrep_cluster_status'"],
  expect: {kind: 'stdout-matches', pattern: '^wsrep_cluster_status\\s+Primary$'},
};
