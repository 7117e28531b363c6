// Installs the service that runs the user checks on each controller that has Slurm, and on every host the report with
// which it explains a failure.

import {posix} from 'node:path';
import {programText} from '../../assets.ts';
import {executablePath} from '../../base/core/executable-path.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {hostReport, userCheckSettingsPath} from '../../base/core/user-check-settings.ts';
import {userChecksDirectory} from '../../base/core/user-checks.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts, controllersWith} from '../../engine/config/hosts.ts';
import {probeUserName, probeUsers} from '../../engine/config/probe-user.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {homesDirectory, mountPointOf} from '../../engine/config/storage.ts';
import {idempotentProgram} from '../command-operations.ts';
import {filesStep, type RootFile} from '../file-steps.ts';
import {userHosts} from '../host/deploy-users.ts';
import {type HostStep, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {programStep} from '../program-step.ts';
import {render} from '../render.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {scriptsDirectory, systemdDirectory} from '../web/paths.ts';
import {controllerAddresses, userCheckSettings} from './user-check-settings.ts';
import {watchedPeopleFile} from './watched-people.ts';

const mark = 'hpcha-user-checks';
const unit = `${mark}.service`;
const script = `${scriptsDirectory}/user-checks`;
const reportUnit = 'hpcha-host-report';

export function userChecks(snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  const reportFiles = hostReportFiles(config);
  return stageFragment('user-checks', t('Start the user checks'), [
    ...userHosts(snapshot, config).flatMap((on) => hostReportSteps(on, reportFiles)),
    ...fairShareSteps(config),
    ...controllersWith(config, 'slurm').flatMap((controller) => controllerSteps(snapshot, config, controller)),
  ]);
}

function controllerSteps(snapshot: Snapshot, config: ClusterConfig, controller: ControllerConfig): readonly HostStep[] {
  const on = controller.hostname;
  const settings = `${JSON.stringify(userCheckSettings(snapshot, config, controller), null, 2)}\n`;
  const unitText = render('health/user-checks.service', {
    script,
    runtimeDirectory: posix.basename(userChecksDirectory),
  });
  return [
    programStep(unassignedStage, on, config),
    filesStep(unassignedStage, on, t('install the user checks'), [
      watchedPeopleFile(config),
      {path: userCheckSettingsPath, content: [settings], mode: '0644', marks: [mark]},
      {
        path: script,
        content: render('health/user-checks.sh', {executable: executablePath}),
        mode: '0755',
        marks: [mark],
      },
      {path: `${systemdDirectory}/${unit}`, content: unitText, mode: '0644', marks: [mark]},
    ]),
    {
      on,
      title: t('start {unit}', {unit: mark}),
      operation: {kind: 'unit', unit, state: 'started', enabled: true, clears: [mark]},
    },
    {
      on,
      title: t('restart {unit} if its configuration has changed', {unit: mark}),
      operation: {kind: 'restart', unit, mark, how: 'restart'},
    },
  ];
}

/** The files have no name or address of their host, so that all nodes share a step of a large plan. */
function hostReportFiles(config: ClusterConfig): readonly RootFile[] {
  const {bin, logs, etc} = slurmPaths(config);
  const homes = homesDirectory(config);
  const program = render('health/host-report.sh', {
    controllers: controllerAddresses(config),
    peopleFunction: programText('health/people.sh'),
    user: probeUserName(config),
    slurmBin: bin,
    slurmLogs: logs,
    slurmEtc: etc,
    sharedDirectories: [mountPointOf(config, homes) ?? homes, homes],
    mountLog: `/var/log/glusterfs/${config.storage.gluster.mount_point.slice(1).replaceAll('/', '-')}.log`,
  });
  const units = `${systemdDirectory}/${reportUnit}`;
  return [
    {path: hostReport.path, content: program, mode: '0755'},
    {path: `${units}.socket`, content: render('health/host-report.socket', hostReport), mode: '0644'},
    {path: `${units}@.service`, content: render('health/host-report.service', {script: hostReport.path}), mode: '0644'},
  ].map((file) => ({...file, marks: []}));
}

/** Each connection starts the script again, so a change needs no restart. */
function hostReportSteps(on: HostName, files: readonly RootFile[]): readonly HostStep[] {
  const socket = `${reportUnit}.socket`;
  return [
    filesStep(unassignedStage, on, t('install the host report'), files),
    {
      on,
      title: t('start {unit}', {unit: socket}),
      operation: {kind: 'unit', unit: socket, state: 'started', enabled: true},
    },
  ];
}

function fairShareSteps(config: ClusterConfig): readonly HostStep[] {
  const on = accountingHosts(config)[0]?.hostname;
  const account = probeUsers(config)[0]?.account;
  if (on === undefined || account === undefined) return [];
  const sacctmgr = `${slurmPaths(config).bin}sacctmgr`;
  const operation = idempotentProgram('slurm/converge-entity', 'set', sacctmgr, 'account', account, '', 'fairshare=0');
  return [{on, title: t("give the probe user's Slurm account no shares"), operation}];
}
