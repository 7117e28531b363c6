// Which settings of slurm.conf a site may choose itself (`options`), and which follow from the rest of the configuration.

import {sameKey} from '../core/slurm-conf.ts';

/** Redundancy rests on them, or the units do. */
const replaced = [
  ...['ClusterName', 'SlurmctldHost', 'ControlMachine', 'ControlAddr', 'BackupController', 'BackupAddr'],
  ...['StateSaveLocation', 'SlurmctldTimeout', 'SlurmdTimeout', 'AccountingStorageType', 'AccountingStorageHost'],
  ...['AccountingStorageBackupHost', 'SlurmctldPidFile', 'SlurmdPidFile', 'SlurmctldLogFile', 'SlurmdLogFile'],
  ...['Include', 'NodeName', 'NodeAddr', 'PartitionName', 'NodeSet', 'DownNodes'],
  // One address for all controllers would have to follow the one in control.
  'SlurmctldAddr',
];

/** Probes, firewall and file owners know no other value. */
export const fixedSlurmSettings = {
  SlurmUser: 'slurm',
  AuthType: 'auth/munge',
  SlurmctldPort: '6817',
  SlurmdPort: '6818',
  AccountingStoragePort: '6819',
} as const;

/** The template sets them to something else than Slurm's default, unless an option says otherwise. */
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
    /^[A-Za-z]\w*$/.test(key) && ![...replaced, ...Object.keys(fixedSlurmSettings)].some((each) => sameKey(each, key))
  );
}

export function isAccountingOption(key: string): boolean {
  return !/^(Dbd|Storage|AuthType$|SlurmUser$|PidFile$|LogFile$|CommunicationParameters$)/i.test(key);
}
