// Installs the automatic recovery of Galera, or turns it off (docs/database-recovery.md).

import {executablePath} from '../../base/core/executable-path.ts';
import {
  galeraNice,
  heldFile,
  recoveryConfigFile,
  recoveryKeyFile,
  recoveryPeerPort,
  recoverySettingsDirectory,
  recoveryStateDirectory,
  runInProgressFile,
} from '../../base/core/galera-recovery.ts';
import type {Stage, Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import {deployedConfigText} from '../../engine/config/public-config.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {directoryStep, filesStep, type RootFile} from '../file-steps.ts';
import {programStep} from '../program-step.ts';
import {render} from '../render.ts';
import {galeraRecoveryKey} from '../secret-refs.ts';
import {check, step} from '../step.ts';
import {startOrRestartSteps} from '../unit-steps.ts';
import {scriptsDirectory, systemdDirectory} from '../web/paths.ts';
import {comparisonSteps} from './deploy-comparison.ts';

export const recoveryStage: Stage = {
  id: 'mariadb-recovery',
  title: t('set up automatic Galera recovery'),
  mode: 'parallel',
};

const stage = recoveryStage.id;
const watch = {unit: 'hpcha-galera-recovery.service', mark: 'hpcha-galera-recovery'} as const;
const peer = {unit: 'hpcha-galera-peer.socket', mark: 'hpcha-galera-peer'} as const;
/** After a total outage, each database controller waits this much longer than the previous one before it acts. */
const standbySecondsPerRank = 180;
const watchScript = `${scriptsDirectory}/galera-recovery-watch`;

export const recoveryKey: RootFile = {path: recoveryKeyFile, content: [galeraRecoveryKey], mode: '0600', marks: []};

/** Every controller accepts the recovery's Runner, because the cluster lock and the audit log are on all of them. */
export function recoverySteps(config: ClusterConfig): readonly Step[] {
  return config.nodes.controllers.flatMap((controller) => {
    const on = controller.hostname;
    const comparison = comparisonSteps(stage, on, config);
    if (!config.database.auto_recovery) return [disableStep(on, watch.unit), disableStep(on, peer.unit), ...comparison];
    return [
      programStep(stage, on, config),
      directoryStep(stage, on, recoverySettingsDirectory, '0700'),
      directoryStep(stage, on, recoveryStateDirectory, '0700'),
      filesStep(stage, on, t('write the settings and units of the automatic recovery'), [
        ...peerFiles(controller, config),
        ...(controller.services.mariadb ? watchFiles(controller, config) : []),
      ]),
      ...enableSteps(on, peer),
      ...(controller.services.mariadb ? enableSteps(on, watch) : [disableStep(on, watch.unit)]),
      ...comparison,
    ];
  });
}

function peerFiles(controller: ControllerConfig, config: ClusterConfig): readonly RootFile[] {
  // The recovery never contacts a compute node, and adding one should not rewrite this file.
  const controllersOnly = {...config, nodes: {...config.nodes, compute_nodes: []}};
  const socket = render('mariadb/recovery-peer.socket', {
    address: replicationAddress(controller),
    port: recoveryPeerPort,
  });
  return [
    {path: recoveryConfigFile, content: [deployedConfigText(controllersOnly)], mode: '0600', marks: []},
    recoveryKey,
    {path: `${systemdDirectory}/${peer.unit}`, content: socket, mode: '0644', marks: [peer.mark]},
    {
      path: `${systemdDirectory}/hpcha-galera-peer@.service`,
      content: render('mariadb/recovery-peer.service', {program: executablePath, nice: galeraNice}),
      mode: '0644',
      marks: [],
    },
  ];
}

function watchFiles(controller: ControllerConfig, config: ClusterConfig): readonly RootFile[] {
  const servers = controllersWith(config, 'mariadb');
  const peers = servers
    .filter((each) => each !== controller)
    .map(replicationAddress)
    .join(' ');
  const standbySeconds = standbySecondsPerRank * servers.indexOf(controller);
  const script = render('mariadb/recovery-watch.sh', {
    program: executablePath,
    heldFile,
    runInProgressFile,
    peers,
    standbySeconds,
  });
  const service = render('mariadb/recovery-watch.service', {script: watchScript, nice: galeraNice});
  return [
    {path: watchScript, content: script, mode: '0755', marks: [watch.mark]},
    {path: `${systemdDirectory}/${watch.unit}`, content: service, mode: '0644', marks: [watch.mark]},
  ];
}

function enableSteps(on: HostName, {unit, mark}: typeof watch | typeof peer): readonly Step[] {
  const after = [check('unit-active', {unit})];
  return startOrRestartSteps(
    stage,
    on,
    {unit, mark},
    {
      start: {title: t('start {unit}', {unit}), after},
      restart: {title: t('restart {unit} if its files have changed', {unit}), after},
    },
  );
}

function disableStep(on: HostName, unit: string): Step {
  return step({
    stage,
    on,
    title: t('stop {unit}', {unit}),
    operation: {kind: 'unit', unit, state: 'stopped', enabled: false},
  });
}
