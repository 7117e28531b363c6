// Steps that install and configure MariaDB on a database controller, before any server starts.

import {type GaleraEvidence, galeraName, isStandalone, isUp} from '../../cluster/galera-bootstrap/evidence.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import {candidateDirectory, heldFile} from '../../core/galera-recovery.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {serverSettingsFile} from '../../core/written-files.ts';
import {t} from '../../text/phrases.ts';
import {allCan, distributionOn, surveyOf} from '../platform.ts';
import {render} from '../render.ts';
import {check, packageStep, shellProgram, step} from '../step.ts';
import {evsOptions} from './evs-options.ts';
import {mariadbMark, mariadbUnit} from './server.ts';

export {agreementOptions} from './evs-options.ts'; // FORWARD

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
