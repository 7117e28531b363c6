// What the failure of each user check means for users, and which services it depends on.

import type {Text} from '../../../base/core/message.ts';
import type {ServiceId} from '../../../base/core/service.ts';
import type {UserActivity, UserCheckName} from '../../../base/core/user-checks.ts';
import {t} from '../../../base/text/phrases.ts';

type CheckMeaning = {
  readonly effect: () => Text;
  readonly level: 'warning' | 'critical';
  /** The first service owns the finding. A problem of any of them can explain the failure. */
  readonly services: readonly [ServiceId, ...ServiceId[]];
  /** A check without activities serves only to find a cause. It is reported only if it finds one. */
  readonly activities: readonly UserActivity[];
  /** The probe user does it as users do, so a failure is hidden only by a finding that can cause it. */
  readonly isUsersPath?: true;
};

const ofRealJobs = {
  level: 'critical',
  services: ['slurm', 'glusterfs'],
  activities: ['run'],
  isUsersPath: true,
} as const;

/** real-users.ts raises their findings. */
function ofRealUsers(service: ServiceId): CheckMeaning {
  return {effect: () => t('Some users cannot work'), level: 'warning', services: [service], activities: []};
}

export function runsRealJob(name: UserCheckName): boolean {
  return name === 'run' || name === 'srun';
}

export const checkMeanings: Readonly<Record<UserCheckName, CheckMeaning>> = {
  accounts: ofRealUsers('host'),
  refusals: ofRealUsers('host'),
  associations: ofRealUsers('slurm'),
  submissions: ofRealUsers('slurm'),
  launches: ofRealUsers('slurm'),
  waiting: ofRealUsers('slurm'),
  login: {
    effect: () => t('Users cannot log in'),
    level: 'critical',
    services: ['host', 'glusterfs', 'keepalived'],
    activities: ['login'],
    isUsersPath: true,
  },
  signin: {
    effect: () => t('Users cannot sign in to the portal'),
    level: 'critical',
    services: ['web', 'keepalived', 'mariadb', 'redis'],
    activities: ['login'],
    isUsersPath: true,
  },
  portal: {
    effect: () => t('Users cannot open the portal'),
    level: 'critical',
    services: ['web', 'keepalived'],
    activities: ['login'],
  },
  slurm: {effect: () => t('Slurm commands fail'), level: 'critical', services: ['slurm'], activities: ['submit']},
  job: {
    effect: () => t('A new job would not start'),
    level: 'critical',
    services: ['slurm'],
    activities: ['submit', 'run'],
    isUsersPath: true,
  },
  run: {effect: () => t('Batch jobs fail'), ...ofRealJobs},
  srun: {effect: () => t('Interactive jobs fail'), ...ofRealJobs},
  nodes: {effect: () => t('Compute nodes do not respond'), level: 'critical', services: ['slurm'], activities: []},
  completion: {
    effect: () => t('Jobs do not release their nodes'),
    level: 'warning',
    services: ['slurm'],
    activities: [],
  },
  errors: {effect: () => t('Slurm has failed a request'), level: 'warning', services: ['slurm'], activities: []},
  accounting: {
    effect: () => t('Accounting queries fail'),
    level: 'warning',
    services: ['slurm', 'mariadb'],
    activities: ['database'],
  },
  store: {
    effect: () => t('Users cannot store files'),
    level: 'critical',
    services: ['glusterfs', 'host'],
    activities: ['store'],
    isUsersPath: true,
  },
  database: {
    effect: () => t('Database writes fail'),
    level: 'critical',
    services: ['mariadb'],
    activities: ['database'],
  },
  network: {effect: () => t('Replication can hang'), level: 'critical', services: ['host'], activities: []},
  disks: {effect: () => t('Replication can hang'), level: 'critical', services: ['host'], activities: []},
  replica: {effect: () => t('Redis does not replicate'), level: 'warning', services: ['redis'], activities: []},
  redis: {effect: () => t('Redis writes fail'), level: 'critical', services: ['redis'], activities: ['database']},
};
