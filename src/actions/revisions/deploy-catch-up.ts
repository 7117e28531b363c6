// Prepares every host for catching up with revisions that it has missed (docs/decisions/0035-catching-up.md).

import {behindFlag, catchUpPort, catchUpUnit, editedSettingsProgram, releasedFile} from '../../base/core/catch-up.ts';
import {executablePath} from '../../base/core/executable-path.ts';
import type {Step} from '../../base/core/plan.ts';
import {appliedRevisionFile, backlogFile} from '../../base/core/revisions.ts';
import type {Content, SecretRef} from '../../base/core/secret.ts';
import {type HostName, majorityOf} from '../../base/core/service.ts';
import {editableFiles, lastWrittenDirectory} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {addressesOf, controllerNamed, controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {filesStep, type RootFile} from '../file-steps.ts';
import {peerWitnessAddresses, witnessPort} from '../keepalived/witness.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {startOrRestartSteps} from '../unit-steps.ts';
import {scriptsDirectory, systemdDirectory} from '../web/paths.ts';

type Host = ControllerConfig | ComputeNodeConfig;

/** The nodes have another host key, so that none of them can pose as a controller and receive its secrets. */
export const catchUpKeys = {
  client: {secret: 'generated.catch_up_client_ssh'},
  controllers: {secret: 'generated.catch_up_controller_ssh'},
  nodes: {secret: 'generated.catch_up_node_ssh'},
} as const satisfies Record<string, SecretRef>;

const directory = '/etc/hpcha/catch-up';
const socket = {unit: 'hpcha-catch-up-ssh.socket', mark: 'hpcha-catch-up-ssh'} as const;
const watch = {unit: 'hpcha-revision-watch.service', mark: 'hpcha-revision-watch'} as const;

export function catchesUp({network}: ClusterConfig): boolean {
  return network.catch_up !== false;
}

export function catchUpSteps(stage: string, host: Host, config: ClusterConfig): readonly Step[] {
  const on = host.hostname;
  const controller = controllerNamed(config, on);
  const title = t('write the keys and units for catching up');
  const files = sshFiles(host, config);
  const removal = idempotentProgram('revisions/close-ssh', 'apply', socket.unit, ...files.map(({path}) => path));
  return [
    ...(catchesUp(config)
      ? [filesStep(stage, on, title, files), ...startSteps(stage, on, socket)]
      : [step({stage, on, title: t('stop {unit}', {unit: socket.unit}), operation: removal})]),
    ...(controller === undefined
      ? []
      : [
          filesStep(stage, on, t('write the programs that watch the revision'), controllerFiles(controller, config)),
          ...startSteps(stage, on, watch),
        ]),
  ];
}

function file(path: string, content: Content, mode = '0644', ...marks: readonly string[]): RootFile {
  return {path, content, mode, marks};
}

export function sshFiles({hostname, ip_address}: Host, config: ClusterConfig): readonly RootFile[] {
  const hostKey = controllerNamed(config, hostname) === undefined ? catchUpKeys.nodes : catchUpKeys.controllers;
  const sources = [...addressesOf(config.nodes.controllers), config.network.vip].join(',');
  const publicKey = {...catchUpKeys.client, form: 'ssh-public'} as const;
  const listener = `${ip_address}:${catchUpPort}`;
  return [
    file(`${directory}/host_key`, [hostKey, '\n'], '0600'),
    file(`${directory}/client_key.pub`, [`from="${sources}" `, publicKey, '\n'], '0600'),
    file(`${directory}/sshd_config`, render('catch-up/sshd_config', {directory})),
    file(`${systemdDirectory}/${socket.unit}`, render('catch-up/ssh.socket', {listener}), '0644', socket.mark),
    file(`${systemdDirectory}/hpcha-catch-up-ssh@.service`, render('catch-up/ssh.service', {directory})),
  ];
}

function controllerFiles(controller: ControllerConfig, config: ClusterConfig): readonly RootFile[] {
  // Only a cluster with keepalived has the witness sockets.
  const peers = controllersWith(config, 'keepalived').length === 0 ? [] : peerWitnessAddresses(config, controller);
  const script = `${scriptsDirectory}/revision-watch`;
  const data = {
    ...{appliedRevisionFile, backlogFile, behindFlag, releasedFile, script},
    host: controller.hostname,
    peers: peers.map((addresses) => addresses.join(' ')),
    enoughPeers: Math.min(peers.length, majorityOf(config.nodes.controllers.length) - 1),
    port: witnessPort,
    unit: catchesUp(config) ? catchUpUnit : '',
    program: executablePath,
  };
  const edited = {files: editableFiles(config.slurm.prefix), written: lastWrittenDirectory};
  return [
    file(script, render('catch-up/revision-watch.sh', data), '0755', watch.mark),
    file(`${systemdDirectory}/${watch.unit}`, render('catch-up/revision-watch.service', data), '0644', watch.mark),
    file(
      `${systemdDirectory}/${catchUpUnit}.service`,
      render('catch-up/catch-up.service', {...data, unit: catchUpUnit}),
    ),
    file(editedSettingsProgram, render('catch-up/edited-settings.sh', edited), '0755'),
  ];
}

function startSteps(stage: string, on: HostName, {unit, mark}: typeof socket | typeof watch): readonly Step[] {
  return startOrRestartSteps(
    stage,
    on,
    {unit, mark},
    {
      start: {title: t('start {unit}', {unit})},
      restart: {title: t('restart {unit} if its files have changed', {unit}), after: [check('unit-active', {unit})]},
    },
  );
}
