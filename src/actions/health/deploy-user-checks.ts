// Installs the service that runs the user checks on each controller that has Slurm.

import {posix} from 'node:path';
import {programText} from '../../assets.ts';
import {defaultMaxPrologSeconds} from '../../base/core/node-health.ts';
import type {Step} from '../../base/core/plan.ts';
import {redisPort} from '../../base/core/ports.ts';
import {failuresToConfirm, type UserCheckName, userChecksDirectory} from '../../base/core/user-checks.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, slurmClusterName} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {homesDirectory, isSharedOnController} from '../../engine/config/storage.ts';
import {dataDirectories, userChecksOn} from '../../engine/config/user-checks.ts';
import {filesStep} from '../file-steps.ts';
import {writeErrorFile} from '../glusterfs/deploy-write-check.ts';
import {hostnames} from '../hostnames.ts';
import {type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {render} from '../render.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {step} from '../step.ts';
import {inServiceMarker, scriptsDirectory, systemdDirectory, tls} from '../web/paths.ts';

const stage = 'user-checks';
const mark = 'hpcha-user-checks';
const unit = `${mark}.service`;
/** Each test job uses up a job ID. Slurm needs up to 40 s to notice a node, so that check adds little to it. */
const intervalSeconds: Readonly<Partial<Record<UserCheckName, number>>> = {job: 60, nodes: 10, completion: 60};
const script = `${scriptsDirectory}/user-checks`;

export function userChecks(config: ClusterConfig): PlanFragment {
  const steps = controllersWith(config, 'slurm').flatMap((controller) => controllerSteps(config, controller));
  return stageFragment(stage, t('Start the user checks'), steps, {mode: 'parallel'});
}

function controllerSteps(config: ClusterConfig, controller: ControllerConfig): readonly Step[] {
  const on = controller.hostname;
  const unitText = render('health/user-checks.service', {
    script,
    runtimeDirectory: posix.basename(userChecksDirectory),
  });
  return [
    filesStep(stage, on, t('install the user checks'), [
      {
        path: script,
        content: render('health/user-checks.sh', scriptData(config, controller)),
        mode: '0755',
        marks: [mark],
      },
      {path: `${systemdDirectory}/${unit}`, content: unitText, mode: '0644', marks: [mark]},
    ]),
    step({
      stage,
      on,
      title: t('start {unit}', {unit: mark}),
      operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: [mark]},
    }),
    step({
      stage,
      on,
      title: t('restart {unit} if its configuration has changed', {unit: mark}),
      operation: {kind: 'restart', unit, mark, how: 'restart'},
    }),
  ];
}

function scriptData(config: ClusterConfig, controller: ControllerConfig): object {
  const {user = 'nobody', job_options: jobOptions = []} = config.health ?? {};
  const peers = config.nodes.controllers.filter(({hostname}) => hostname !== controller.hostname);
  const homes = homesDirectory(config);
  const {bin, logs} = slurmPaths(config);
  return {
    results: userChecksDirectory,
    failuresToConfirm,
    checks: userChecksOn(config, controller).map((name) => ({name, seconds: intervalSeconds[name] ?? 30})),
    mtuFunction: programText('health/path-mtu.sh'),
    user,
    jobOptions,
    maxCompletingSeconds: config.health?.max_prolog_seconds ?? defaultMaxPrologSeconds,
    peers: [...new Set(peers.flatMap((peer) => [peer.ip_address, replicationAddress(peer)]))],
    peerNames: hostnames(peers),
    slurmBin: bin,
    slurmLogs: logs,
    slurmCluster: slurmClusterName(config),
    glusterMount: controller.services.glusterfs ? config.storage.gluster.mount_point : '',
    writeErrorFile,
    dataDirectories: dataDirectories(config, controller.services),
    homes: isSharedOnController(config, homes, controller.hostname) ? homes : '',
    tls,
    inServiceMarker,
    portalAddress: controllersWith(config, 'keepalived').length > 0 ? config.network.vip : '127.0.0.1',
    redisConf: `/etc/redis/redis-${redisPort}.conf`,
    redisPort,
  };
}
