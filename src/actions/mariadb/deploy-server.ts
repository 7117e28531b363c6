// Steps that install and configure MariaDB on a database controller, before any server starts.

import {candidateDirectory, galeraNice, heldFile} from '../../base/core/galera-recovery.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {
  clientTlsSettingsFile,
  galeraTlsDirectory,
  mariadbDefaultsFile,
  serverSettingsFile,
} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {type GaleraEvidence, isStandalone, isUp} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {galeraName} from '../../engine/cluster/galera-name.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {idempotentProgram, shellProgram} from '../command-operations.ts';
import {writeStep} from '../file-steps.ts';
import {packageStep} from '../package-step.ts';
import {allHostsSupport, distributionOn, surveyOf} from '../platform.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {mariadbMark, mariadbUnit, markerDirectory} from './server.ts';
import {certificateSteps} from './tls.ts';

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
  const marks = restartMarks(own);
  return [
    packageStep(stage, on, distribution.packages.mariadb),
    ...validateOptionsSteps(stage, on, config),
    markerDirectoryStep(stage, on),
    ...(facts !== undefined && isStandalone(facts) ? [stopStandaloneStep(stage, on)] : []),
    step({
      stage,
      on,
      title: t('keep the databases in /var/lib/mysql'),
      operation: idempotentProgram('mariadb/pin-datadir', 'pin'),
    }),
    step({
      stage,
      on,
      title: t('allow backup verification in AppArmor'),
      operation: idempotentProgram('mariadb/apparmor', 'allow', `${config.backup.path}/${on}`),
    }),
    ...(facts === undefined
      ? []
      : facts.bootstrapLeftovers.flatMap((leftover) => removeLeftoverSteps(stage, on, leftover))),
    ...certificateSteps(stage, controller, marks),
    writeStep(
      stage,
      on,
      clientTlsSettingsFile,
      render('mariadb/client-tls.cnf', {directory: galeraTlsDirectory}),
      marks,
    ),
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
        ...(marks.length > 0 ? {marks} : {}),
      },
    }),
    unitDropInStep(stage, controller, config),
    step({
      stage,
      on,
      title: t('prevent needless runs of mariadb-upgrade after an SST'),
      operation: {
        kind: 'block',
        path: mariadbDefaultsFile,
        name: 'cluster',
        content: render('mariadb/after-sst.sh', {}),
      },
    }),
  ];
}

/** Only a running server has to be restarted for new settings. */
export function restartMarks(node: GaleraEvidence | undefined): readonly string[] {
  return node?.kind === 'seen' && isUp(node.facts) ? [mariadbMark] : [];
}

function validateOptionsSteps(stage: string, on: HostName, {database}: ClusterConfig): readonly Step[] {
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

/**
 * Among other things, the drop-in makes a server join a running cluster instead of restoring its own one-node view. It
 * matters only at the start after a power failure, so no restart is needed.
 */
function unitDropInStep(stage: string, {hostname}: ControllerConfig, config: ClusterConfig): Step {
  const peers = controllersWith(config, 'mariadb').flatMap((peer) =>
    peer.hostname === hostname ? [] : [replicationAddress(peer)],
  );
  return step({
    stage,
    on: hostname,
    title: t('write the systemd drop-in for mariadb'),
    operation: {
      kind: 'file',
      path: '/etc/systemd/system/mariadb.service.d/hpcha.conf',
      content: render('mariadb/unit.conf', {peers: peers.join(' '), heldFile, candidateDirectory, nice: galeraNice}),
      mode: '0644',
      owner: 'root',
      group: 'root',
    },
  });
}

/** A start clears its restart marker. If phase 2 runs alone, no earlier phase has created the marker directory. */
function markerDirectoryStep(stage: string, on: HostName): Step {
  const operation = {kind: 'directory', path: markerDirectory, mode: '0755', owner: 'root', group: 'root'} as const;
  return step({stage, on, title: t('create the directory for restart markers'), operation});
}

/** The data for the template galera.cnf. */
export function serverSettings(controller: ControllerConfig, snapshot: Snapshot, config: ClusterConfig): object {
  const members = controllersWith(config, 'mariadb').map(replicationAddress);
  return {
    cluster: galeraName(config),
    address: `gcomm://${members.join(',')}`,
    node: controller.hostname,
    nodeAddress: replicationAddress(controller),
    flush: config.database.flush_at_commit,
    options: Object.entries(config.database.options ?? {}),
    snapshotIsolation: allHostsSupport(snapshot, [controller.hostname], 'snapshotIsolation'),
    bufferPool: config.database.buffer_pool ?? bufferPoolSize(snapshot, controller.hostname, config),
  };
}

/**
 * An eighth of the memory, because other services share the controller. The minimum is what slurmdbd needs, and the
 * maximum is 4 GB.
 */
function bufferPoolSize(snapshot: Snapshot, host: HostName, config: ClusterConfig): string {
  const memory = surveyOf(snapshot, host)?.memoryBytes ?? 0;
  if (config.lab) return '256M';
  const gibibytes = Math.floor(memory / gibibyte / 8);
  return gibibytes < 1 ? '512M' : `${Math.min(4, gibibytes)}G`;
}

/**
 * Stops a server that the package or an administrator started outside a cluster. If it had databases, the plan was
 * refused.
 */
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

/**
 * Row B6a of docs/development/services.md#galera-bootstrap. Runtime leftovers of an aborted bootstrap would turn the
 * next start into a bootstrap.
 */
function removeLeftoverSteps(stage: string, on: HostName, leftover: string): readonly Step[] {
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
