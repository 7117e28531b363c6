// What `setup` adds to a host, and which of it `uninstall` and `node remove` take away. Paths and package names are shell
// patterns.

import {adoptionDirectory} from '../../base/core/facts/inventory.ts';
import {appliedRevisionFile, backlogFile, revisionsDirectory} from '../../base/core/revisions.ts';
import {generatedSecretsDirectory} from '../../base/core/secret.ts';
import {userCheckStateDirectory} from '../../base/core/user-check-settings.ts';
import {clientTlsSettingsFile, galeraTlsDirectory, lastWrittenDirectory} from '../../base/core/written-files.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {firstInstance, secondInstance, sentinelFile} from '../redis/instances.ts';
import {mungeKeyFile} from '../slurm/deploy-munge.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {scriptsDirectory, systemdDirectory} from '../web/paths.ts';

/**
 * A packaged program that `setup` configures. A site may run the same program on a host for its own purposes, so
 * `uninstall` touches it only where one of the files in `evidence` shows that `setup` has configured it.
 */
export type InstalledService = {
  readonly name: string;
  readonly evidence: readonly string[];
  /** These are always stopped and disabled. */
  readonly units: readonly string[];
  /** The packages and the data are removed only with --purge. */
  readonly packages: readonly string[];
  readonly data: readonly string[];
  /** These are removed with the data, and also when the host leaves the cluster. */
  readonly secrets?: readonly string[];
  readonly isAlsoOnNodes?: true;
};

const dropInsOf = (unit: string): string => `${systemdDirectory}/${unit}.service.d/hpcha*.conf`;

/** Each service comes before those that it uses. */
export function installedServices(config: ClusterConfig): readonly InstalledService[] {
  return [
    {
      name: 'keepalived',
      evidence: [dropInsOf('keepalived')],
      units: ['keepalived.service'],
      packages: ['keepalived'],
      data: ['/etc/keepalived/keepalived.conf'],
    },
    {
      name: 'nginx',
      evidence: [dropInsOf('nginx')],
      units: ['nginx.service'],
      packages: ['nginx', 'nginx-*', 'libnginx-mod-*'],
      data: [],
    },
    {
      name: 'grafana',
      evidence: [dropInsOf('grafana-server')],
      units: ['grafana-server.service'],
      packages: ['grafana'],
      data: ['/var/lib/grafana'],
    },
    slurmService(config),
    {
      name: 'mariadb',
      evidence: [dropInsOf('mariadb')],
      units: ['mariadb.service'],
      packages: ['mariadb-server*', 'mariadb-client*', 'mariadb-backup', 'mariadb-plugin-*', 'galera-[34]'],
      data: [
        '/var/lib/mysql',
        '/etc/mysql/debian.cnf',
        clientTlsSettingsFile,
        '/etc/mysql/mariadb.conf.d/*-hpcha*.cnf',
      ],
      secrets: [galeraTlsDirectory],
    },
    {
      name: 'garb',
      evidence: [dropInsOf('garb')],
      units: ['garb.service'],
      packages: ['galera-arbitrator-*'],
      data: ['/etc/default/garb'],
      secrets: [galeraTlsDirectory],
    },
    {
      name: 'redis',
      evidence: [dropInsOf('redis-server')],
      units: ['redis-sentinel.service', 'redis-server.service', 'redis-server@6380.service'],
      packages: ['redis', 'valkey'].flatMap((name) => [`${name}-server`, `${name}-sentinel`, `${name}-tools`]),
      data: ['/var/lib/redis', '/etc/redis'],
      secrets: [firstInstance.file, secondInstance.file, sentinelFile],
    },
    {
      name: 'glusterfs',
      evidence: [dropInsOf('glusterd')],
      units: ['glusterd.service'],
      packages: ['glusterfs-server', 'glusterfs-cli'],
      data: ['/var/lib/glusterd'],
    },
  ];
}

/** A login node has no unit of Slurm, so the evidence is slurm.conf. Slurm under `slurm.prefix` belongs to the site. */
function slurmService(config: ClusterConfig): InstalledService {
  const {etc, prefix, spool} = slurmPaths(config);
  const ownFiles = ['slurm.conf', 'cgroup.conf'].map((name) => `${etc}/${name}`);
  return {
    name: 'slurm',
    evidence: [`${etc}/slurm.conf`],
    units: ['slurmctld.service', 'slurmdbd.service', 'slurmd.service', 'munge.service'],
    packages: [
      ...(prefix === null
        ? ['slurmctld', 'slurmdbd', 'slurmd', 'slurm-client', 'slurm-wlm-*', 'slurm-smd*', 'libpam-slurm-adopt']
        : []),
      'munge',
    ],
    data: [...(prefix === null ? [etc] : ownFiles), spool],
    // An interrupted rotation leaves the next munge key beside the current one.
    secrets: [`${etc}/slurmdbd.conf`, `${mungeKeyFile}*`],
    isAlsoOnNodes: true,
  };
}

const catchUpKeysDirectory = '/etc/hpcha/catch-up';

/** Our own units, programs and settings, which `setup` can write again at any time. They are always removed. */
export const ownFiles: readonly string[] = [
  `${systemdDirectory}/*.wants/hpcha-*`,
  `${systemdDirectory}/hpcha-*`,
  `${systemdDirectory}/*.d/hpcha*.conf`,
  `${systemdDirectory}/user-*.slice.d/20-hpcha.conf`,
  '/run/systemd/system/*.d/hpcha*.conf',
  '/etc/systemd/network/*.d/hpcha.conf',
  '/etc/systemd/system-generators/hpcha-*',
  scriptsDirectory,
  '/etc/keepalived/vrrp-check',
  '/etc/keepalived/vrrp-notify',
  '/etc/keepalived/witness',
  '/etc/hpcha-*.nft',
  '/etc/apt/apt.conf.d/*hpcha*',
  '/etc/chrony/*.d/hpcha.*',
  '/etc/grafana/provisioning/*/hpcha.yaml',
  '/etc/logrotate.d/hpcha',
  '/etc/needrestart/conf.d/hpcha.conf',
  '/etc/nginx/conf.d/hpcha-site.conf',
  '/etc/nginx/hpcha-include.conf',
  '/etc/pam.d/hpcha',
  '/etc/security/limits.d/*-hpcha.conf',
  '/etc/ssh/hpcha_user_keys',
  '/etc/sysctl.d/*-hpcha*.conf',
  '/etc/tmpfiles.d/hpcha*.conf',
  '/var/cache/hpcha*',
  catchUpKeysDirectory,
  appliedRevisionFile,
  backlogFile,
  '/tmp/hpcha-jobs',
  '/var/tmp/hpcha-jobs',
];

/** Our own files that contain secrets. /etc/hpcha itself may hold the operator's configuration file. */
export const ownSecrets: readonly string[] = [
  catchUpKeysDirectory,
  '/etc/hpcha/archive',
  '/etc/hpcha/galera-recovery',
  revisionsDirectory,
  generatedSecretsDirectory,
  '/etc/hpcha/vip_ssh_host_*',
  '/etc/hpcha/web',
  '/etc/hpcha-gluster',
  '/etc/hpcha-job-mail',
  '/etc/hpcha-slurm',
  `${lastWrittenDirectory}/slurmdbd.conf`,
  `${adoptionDirectory}/before.*`,
  userCheckStateDirectory,
];

/**
 * Our own secrets and state, which are removed only with --purge. /var/lib/hpcha comes last, because it records which
 * services were ours.
 */
export const ownData: readonly string[] = [
  ...ownSecrets,
  '/var/lib/hpcha-aside',
  '/var/lib/hpcha-catch-up',
  '/var/lib/hpcha-etcd',
  '/var/lib/hpcha-etcd.img*',
  '/var/lib/hpcha-etcd.lost-*',
  '/var/lib/hpcha-garb',
  '/var/lib/hpcha-job-mail',
  '/var/lib/hpcha-slurm',
  '/var/lib/hpcha-slurm.before-*',
  '/var/lib/hpcha-slurm.img*',
  '/var/lib/hpcha-web',
  '/var/lib/private/hpcha-*',
  '/var/lib/hpcha',
];
