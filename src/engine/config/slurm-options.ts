// Which slurm.conf settings a site may set under `options`, and which ones hpcha-tui manages.

import {sameKey, slurmGlobals, slurmValue} from '../../base/core/slurm-conf.ts';

/** Settings that high availability or the systemd units depend on. */
const managedSettings = [
  ...['ClusterName', 'SlurmctldHost', 'ControlMachine', 'ControlAddr', 'BackupController', 'BackupAddr'],
  ...['StateSaveLocation', 'SlurmctldTimeout', 'SlurmdTimeout', 'AccountingStorageType', 'AccountingStorageHost'],
  ...['AccountingStorageBackupHost', 'SlurmctldPidFile', 'SlurmdPidFile', 'SlurmctldLogFile', 'SlurmdLogFile'],
  ...['Include', 'NodeName', 'NodeAddr', 'PartitionName', 'NodeSet', 'DownNodes'],
  // A single address for all controllers would have to follow the active slurmctld.
  'SlurmctldAddr',
];

/** The probes, the firewall and the file ownership assume these values. */
export const fixedSlurmSettings = {
  SlurmUser: 'slurm',
  AuthType: 'auth/munge',
  SlurmctldPort: '6817',
  SlurmdPort: '6818',
  AccountingStoragePort: '6819',
} as const;

/** The template overrides Slurm's default for these, unless `options` sets them. */
export const presetSlurmSettings = [
  ...['SlurmdSpoolDir', 'ReturnToService', 'MpiDefault', 'ProctrackType', 'TaskPlugin', 'JobAcctGatherType'],
  ...['SchedulerType', 'SelectType', 'SelectTypeParameters'],
];

/** With this scheduler parameter, a standby slurmctld that has become active would start no jobs. */
export function disablesBackupScheduling(value: string): boolean {
  return /no_backup_scheduling/i.test(value);
}

export function isSlurmOption(key: string, value = ''): boolean {
  if (disablesBackupScheduling(value)) return false;
  return (
    /^[A-Za-z]\w*$/.test(key) &&
    ![...managedSettings, ...Object.keys(fixedSlurmSettings)].some((each) => sameKey(each, key))
  );
}

export function isAccountingOption(key: string): boolean {
  return !/^(Dbd|Storage|AuthType$|SlurmUser$|PidFile$|LogFile$|CommunicationParameters$)/i.test(key);
}

/** Settings that Slurm reads as `days-hours:minutes:seconds`, and those that it reads as megabytes. */
export const timeSettings = /^(DefaultTime|MaxTime|PreemptExemptTime|PriorityDecayHalfLife|PriorityMaxAge)$/i;
export const memorySettings = /^(Def|Max)MemPer(CPU|GPU|Node)$/i;

type SiteSettings = {readonly options?: object | undefined; readonly lines?: readonly string[] | undefined};

export function selectsWholeNodes({options = {}, lines = []}: SiteSettings): boolean {
  const given = Object.entries(options).map(([key, value]) => [key, String(value)] as const);
  return /linear/i.test(slurmValue([...given, ...slurmGlobals(lines.join('\n'))], 'SelectType') ?? '');
}
