// Installs two optional services beside slurmctld: job mail, and the count of licence seats taken outside Slurm.

import {executablePath} from '../../base/core/executable-path.ts';
import {type JobMailSettings, jobMailPaths} from '../../base/core/job-mail.ts';
import type {HostName} from '../../base/core/service.ts';
import {licenseErrorDirectory, outsideReservationPrefix} from '../../base/core/slurm/licenses.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts, controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {directoryStep, filesStep, type RootFile} from '../file-steps.ts';
import {hostnames} from '../hostnames.ts';
import {type HostStep, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {programStep} from '../program-step.ts';
import {render} from '../render.ts';
import {scriptsDirectory, systemdDirectory} from '../web/paths.ts';
import {slurmPaths} from './paths.ts';
import {siteSlurmValue} from './site-text.ts';

const mail = 'hpcha-job-mail';
const licenses = 'hpcha-licenses';
const mailProgram = `${scriptsDirectory}/job-mail`;
const licenseScript = `${scriptsDirectory}/licenses`;

/** The position of the first email channel, or -1 if there is none or the site has its own MailProg. */
function mailChannelIndex(snapshot: Snapshot, config: ClusterConfig): number {
  if ((siteSlurmValue(snapshot, config, 'MailProg') ?? mailProgram) !== mailProgram) return -1;
  return config.alerts?.channels.findIndex(({type}) => type === 'email') ?? -1;
}

export function mailProgramOf(snapshot: Snapshot, config: ClusterConfig): string | undefined {
  return mailChannelIndex(snapshot, config) < 0 ? undefined : mailProgram;
}

/** This needs the account `slurm`, and comes before slurmctld starts with the new MailProg. */
export function jobServices(snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  const steps = hostnames(controllersWith(config, 'slurm')).flatMap((on) => [
    ...mailSteps(on, config, mailChannelIndex(snapshot, config)),
    ...licenseSteps(on, config),
  ]);
  return stageFragment('slurm-job-services', t('Slurm: job mail and licences'), steps);
}

function mailSteps(on: HostName, config: ClusterConfig, index: number): readonly HostStep[] {
  const {settingsDirectory, spool} = jobMailPaths;
  const channel = config.alerts?.channels[index];
  if (channel === undefined) return [removal(on, mail, mailProgram, settingsDirectory, spool)];
  const {smtp_host, smtp_port, tls, user, from} = channel;
  const settings: JobMailSettings = {
    cluster: config.cluster.name,
    host: on,
    language: config.alerts?.language ?? 'en',
    sacct: accountingHosts(config).length > 0 ? `${slurmPaths(config).bin}sacct` : null,
    caFile: config.web.ca_file,
    server: {smtp_host, smtp_port, tls, user, from},
  };
  const password = user === undefined ? null : jobMailPaths.password;
  const files: readonly RootFile[] = [
    {path: jobMailPaths.settings, content: [`${JSON.stringify(settings, null, 2)}\n`], mode: '0644', marks: [mail]},
    // Without a user the file is emptied, so that an earlier password does not stay behind.
    {
      path: jobMailPaths.password,
      content: password === null ? [''] : [{secret: `alerts.${index}`}],
      mode: '0600',
      marks: [mail],
    },
    {path: mailProgram, content: render('slurm/job-mail.sh', {spool}), mode: '0755', marks: []},
    unitFile(`${mail}.path`, render('slurm/job-mail.path', {spool})),
    unitFile(`${mail}.service`, render('slurm/job-mail.service', {program: executablePath, spool, password}), mail),
  ];
  return [
    programStep(unassignedStage, on, config),
    directoryStep(unassignedStage, on, settingsDirectory, '0755'),
    directoryStep(unassignedStage, on, spool, '0700', 'slurm'),
    filesStep(unassignedStage, on, t('install the job mail service'), files),
    start(on, `${mail}.path`),
    {
      on,
      title: t('restart {unit} if its configuration has changed', {unit: mail}),
      operation: {kind: 'restart', unit: `${mail}.service`, mark: mail, how: 'restart'},
    },
  ];
}

function licenseSteps(on: HostName, config: ClusterConfig): readonly HostStep[] {
  const counted = Object.entries(config.slurm.licenses ?? {}).flatMap(([name, {count, command}]) =>
    command === undefined ? [] : [[name, String(count), ...command]],
  );
  if (counted.length === 0) return [removal(on, licenses, licenseScript, licenseErrorDirectory)];
  const script = render('slurm/licenses.sh', {
    licenses: counted,
    errors: licenseErrorDirectory,
    bin: slurmPaths(config).bin,
    prefix: outsideReservationPrefix,
  });
  return [
    filesStep(unassignedStage, on, t('install the count of licence seats outside Slurm'), [
      {path: licenseScript, content: script, mode: '0700', marks: []},
      unitFile(`${licenses}.service`, render('slurm/licenses.service', {script: licenseScript})),
      unitFile(`${licenses}.timer`, render('slurm/licenses.timer', {})),
    ]),
    start(on, `${licenses}.timer`),
  ];
}

function unitFile(name: string, content: RootFile['content'], ...marks: readonly string[]): RootFile {
  return {path: `${systemdDirectory}/${name}`, content, mode: '0644', marks};
}

function start(on: HostName, unit: string): HostStep {
  return {on, title: t('start {unit}', {unit}), operation: {kind: 'unit', unit, state: 'started', enabled: true}};
}

function removal(on: HostName, unit: string, ...paths: readonly string[]): HostStep {
  return {
    on,
    title: t('remove {unit} if it is installed', {unit}),
    operation: idempotentProgram('slurm/remove-service', 'remove', unit, ...paths),
  };
}
