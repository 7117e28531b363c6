// Installs the backup script and the timer that runs it every night.

import {executablePath} from '../../base/core/executable-path.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, hasSlurmLease} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {exitsZero} from '../command-operations.ts';
import {programStep} from '../program-step.ts';
import {render} from '../render.ts';
import {leaseCommand} from '../slurm/lease/command.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {step} from '../step.ts';
import {timeouts} from '../timeouts.ts';
import {
  backupDirectory,
  backupIndex,
  backupProgram,
  backupPrograms,
  backupScript,
  backupService,
  backupTestDatabase,
  backupTimer,
} from './backup-files.ts';
import {databaseAccounts} from './deploy-accounts.ts';
import {dumpPasswordPath} from './dump-password.ts';

/** For `backup` and `restore`, which also work on a cluster that another version, or another tool, has deployed. */
export function backupScriptSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const upload = step({
    stage,
    on,
    title: t('install the hpcha-tui executable'),
    operation: {kind: 'program', path: backupProgram},
    timeoutMs: timeouts.executableUpload,
  });
  return [upload, ...scriptAndTimerSteps(stage, on, config)];
}

export function backupSetupSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const link = step({
    stage,
    on,
    title: t('write {path}', {path: backupProgram}),
    operation: {
      kind: 'exec',
      argv: ['ln', '-f', executablePath, backupProgram],
      unless: exitsZero(['test', executablePath, '-ef', backupProgram]),
    },
  });
  return [programStep(stage, on, config), link, ...scriptAndTimerSteps(stage, on, config)];
}

/** The timer is local, so that the nightly backup needs no console. */
function scriptAndTimerSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const {keep, at} = config.backup;
  const slurmHosts = controllersWith(config, 'slurm');
  const data = {
    path: backupDirectory(config, on),
    program: backupProgram,
    keep,
    index: backupIndex,
    proof: backupTestDatabase,
    script: backupScript,
    at: at === false ? '02:30' : at,
    settings: backedUpDirectories(config),
    dumpPassword: dumpPasswordPath,
    state: withoutLeadingSlash(slurmPaths(config).state),
    clusterHasSlurm: slurmHosts.length > 0,
    hostHasSlurmState: slurmHosts.some(({hostname}) => hostname === on),
    exportState: hasSlurmLease(config) ? leaseCommand('export') : [],
    ownAccounts: ['root', 'mysql', 'mariadb.sys', ...databaseAccounts(config).map(({user}) => user)],
    ...backupPrograms(),
  };
  const file = (location: string, template: string, mode: string) => ({
    path: location,
    content: render(`backup/${template}`, data),
    mode,
    owner: 'root',
    group: 'root',
    marks: [],
  });
  const files = [
    file(backupScript, 'backup.sh', '0755'),
    file(`/etc/systemd/system/${backupService}`, 'backup.service', '0644'),
    file(`/etc/systemd/system/${backupTimer}`, 'backup.timer', '0644'),
  ];
  const nightly =
    at === false ? ({state: 'stopped', enabled: false} as const) : ({state: 'started', enabled: true} as const);
  return [
    step({stage, on, title: t('install the backup script and timer'), operation: {kind: 'files', files}}),
    step({
      stage,
      on,
      title: at === false ? t('disable nightly backups') : t('enable nightly backups'),
      operation: {kind: 'unit', unit: backupTimer, ...nightly},
    }),
  ];
}

/** Directories that `setup` cannot recreate: they hold generated keys, passwords and manual changes. */
function backedUpDirectories(config: ClusterConfig): readonly string[] {
  const directories = [
    '/etc/hpcha',
    '/etc/munge',
    slurmPaths(config).etc,
    '/etc/mysql',
    '/etc/redis',
    '/etc/keepalived',
    '/etc/nginx',
  ];
  return directories.map(withoutLeadingSlash);
}

/** tar stores paths without the leading slash. */
function withoutLeadingSlash(path: string): string {
  return path.slice(1);
}
