// The supported distributions, with their package names, their unit names and the versions in their archives.

import {type Program, unsupportedVersions, type Versions, versionsOnHost} from './capabilities.ts';
import type {SurveyFacts} from './facts/survey.ts';
import {isAtLeast} from './package-version.ts';
import {hasSchedmdSlurm, localVersions, schedmdPackages} from './software.ts';

/** The groups of packages that the phases install, named by purpose. */
export type PackageSet =
  | 'base'
  | 'computeBase'
  | 'loginLimits'
  | 'glusterfs'
  | 'glusterfsClient'
  | 'mariadb'
  | 'arbitrator'
  | 'redis'
  | 'valkey'
  | 'slurmController'
  | 'slurmCompute'
  | 'slurmPam'
  | 'slurmLogin'
  | 'munge'
  | 'slurmLease'
  | 'keepalived'
  | 'web'
  | 'history'
  | 'acme'
  | 'archive'
  | 'grafana';

export type Distribution = {
  readonly id: string;
  /** The display name, such as `Debian 12`. */
  readonly title: string;
  /** The name in its archive, such as `bookworm`. */
  readonly codename: string;
  readonly packages: Readonly<Record<PackageSet, readonly string[]>>;
  /** The systemd unit of each daemon. */
  readonly units: {
    readonly chrony: string;
    readonly glusterd: string;
    readonly mariadb: string;
    readonly arbitrator: string;
    readonly redis: string;
    readonly sentinel: string;
    readonly keepalived: string;
    readonly munge: string;
    readonly slurmctld: string;
    readonly slurmdbd: string;
    readonly slurmd: string;
  };
  /** The package versions in its archive. They are used for hosts that have no package lists yet. */
  readonly versions: Versions;
};

const packages: Distribution['packages'] = {
  base: ['chrony', 'nftables', 'logrotate'],
  computeBase: ['chrony', 'nftables'],
  // pam_systemd puts a session into its user's slice. It needs the system bus.
  loginLimits: ['libpam-systemd', 'dbus'],

  // Ubuntu's glusterfs-server only recommends the package that contains the `gluster` command.
  glusterfs: ['glusterfs-server', 'glusterfs-client', 'glusterfs-cli'],
  glusterfsClient: ['glusterfs-client'],
  // An SST needs socat for transport and mbstream, from mariadb-backup, for packing. openssl issues Galera's
  // certificates.
  mariadb: [
    'mariadb-server',
    'mariadb-server-galera',
    'mariadb-client',
    'mariadb-backup',
    'galera-4',
    'socat',
    'openssl',
  ],
  arbitrator: ['galera-arbitrator-4', 'openssl'],
  redis: ['redis-server', 'redis-sentinel', 'redis-tools'],
  valkey: ['valkey-server', 'valkey-sentinel', 'valkey-tools'],
  slurmController: [
    'slurmctld',
    'slurmdbd',
    'slurm-client',
    'slurm-wlm-basic-plugins',
    'slurm-wlm-mysql-plugin',
    'munge',
  ],
  slurmCompute: ['slurmd', 'slurm-client', 'munge'],
  slurmPam: ['libpam-slurm-adopt'],
  slurmLogin: ['slurm-client', 'munge'],
  munge: ['munge'],
  // openssl issues the certificates with which the controllers authenticate to etcd and to each other.
  // xfsprogs creates the file systems that hold Slurm's state.
  slurmLease: ['etcd-server', 'etcd-client', 'openssl', 'xfsprogs'],

  // ping checks that the VIP is unused before the first deployment. arping sends gratuitous ARP for it.
  keepalived: ['keepalived', 'iputils-arping', 'iputils-ping'],
  // curl queries the services' health endpoints. openssl creates and reads certificates.
  web: ['nginx', 'openssl', 'curl'],
  history: ['prometheus'],
  acme: ['certbot'],
  archive: ['restic'],
  // No distribution ships Grafana. It comes from Grafana's repository or from the site's mirror.
  grafana: ['grafana'],
};

const units: Distribution['units'] = {
  chrony: 'chrony.service',
  glusterd: 'glusterd.service',
  mariadb: 'mariadb.service',
  arbitrator: 'garb.service',
  redis: 'redis-server.service',
  sentinel: 'redis-sentinel.service',
  keepalived: 'keepalived.service',
  munge: 'munge.service',
  slurmctld: 'slurmctld.service',
  slurmdbd: 'slurmdbd.service',
  slurmd: 'slurmd.service',
};

/** This entry also supplies the defaults for releases that are not listed. */
const newestDistribution: Distribution = {
  id: 'debian-13',
  title: 'Debian 13',
  codename: 'trixie',
  packages,
  units,
  versions: {
    nginx: '1.26.3',
    mariadb: '1:11.8.9',
    redis: '5:8.0.2',
    slurm: '24.11.5',
    glusterfs: '11.1',
    keepalived: '1:2.3.3',
  },
};

const distributions: readonly Distribution[] = [
  newestDistribution,
  {
    id: 'debian-12',
    title: 'Debian 12',
    codename: 'bookworm',
    packages,
    units,
    versions: {
      nginx: '1.22.1',
      mariadb: '1:10.11.18-0+deb12u1',
      redis: '5:7.0.15-1~deb12u1',
      slurm: '22.05.8-4+deb12u3',
      glusterfs: '10.3-5',
      keepalived: '1:2.2.7-1+b2',
    },
  },
  {
    id: 'debian-11',
    title: 'Debian 11',
    codename: 'bullseye',
    packages,
    units,
    versions: {
      nginx: '1.18.0',
      mariadb: '1:10.5.29-0+deb11u1',
      redis: '5:6.0.16-1+deb11u9',
      slurm: '20.11.7+really20.11.4-2+deb11u1',
      glusterfs: '9.2-1',
      keepalived: '1:2.1.5-0.2+deb11u1',
    },
  },
  {
    id: 'ubuntu-22.04',
    title: 'Ubuntu 22.04',
    codename: 'jammy',
    packages,
    units,
    versions: {
      nginx: '1.18.0',
      mariadb: '1:10.6.23-0ubuntu0.22.04.1',
      redis: '5:6.0.16-1ubuntu1',
      slurm: '21.08.5-2ubuntu1',
      glusterfs: '10.1-1ubuntu0.2',
      keepalived: '1:2.2.4-0.2build1',
    },
  },
  {
    id: 'ubuntu-24.04',
    title: 'Ubuntu 24.04',
    codename: 'noble',
    packages,
    units,
    versions: {
      nginx: '1.24.0',
      mariadb: '1:10.11.14-0ubuntu0.24.04.1',
      redis: '5:7.0.15-1ubuntu0.24.04',
      slurm: '23.11.4-1.2ubuntu5',
      glusterfs: '11.1-4ubuntu0.1',
      keepalived: '1:2.2.8-1build2',
    },
  },
  {
    id: 'ubuntu-26.04',
    title: 'Ubuntu 26.04',
    codename: 'resolute',
    packages,
    units,
    versions: {
      nginx: '1.28.3',
      mariadb: '1:11.8.6',
      redis: '5:8.0.5',
      slurm: '25.11.2',
      glusterfs: '11.1',
      keepalived: '1:2.3.4',
    },
  },
  {
    id: 'ubuntu-20.04',
    title: 'Ubuntu 20.04',
    codename: 'focal',
    packages: {
      ...packages,
      mariadb: ['mariadb-server', 'mariadb-client', 'mariadb-backup', 'galera-3', 'socat'],
      arbitrator: ['galera-arbitrator-3'],
    },
    units,
    versions: {
      nginx: '1.18.0',
      mariadb: '1:10.3.39-0ubuntu0.20.04.2',
      redis: '5:5.0.7-2ubuntu0.1',
      slurm: '19.05.5-1',
      glusterfs: '7.2-2build1',
      keepalived: '1:2.0.19-2ubuntu0.2',
    },
  },
];

/**
 * Packages that were split off from another one, with the first version that has them. Older archives lack these names,
 * and apt installs nothing if even one name is unknown.
 */
const splitPackages: Readonly<Record<string, {readonly program: Program; readonly from: string}>> = {
  'glusterfs-cli': {program: 'glusterfs', from: '9.3'},
  'mariadb-server-galera': {program: 'mariadb', from: '12.3'},
  'slurm-wlm-mysql-plugin': {program: 'slurm', from: '22.05.7'},
};

/** The distributions whose versions support every service. The refusal of an unsupported system lists them. */
export const supportedTitles: readonly string[] = distributions
  .filter(({versions}) => unsupportedVersions(versions).length === 0)
  .map((distribution) => distribution.title)
  .sort();

/**
 * The table entry for a host, with the versions that the host has or would install. An unlisted Debian or Ubuntu
 * release is described by its package lists. Returns undefined for other systems, and for an unlisted release without
 * package lists.
 */
export function distributionForHost(survey: SurveyFacts): Distribution | undefined {
  const {os, offered} = survey;
  const id = `${os.id}-${os.version}`;
  const hasPackageLists = ['debian', 'ubuntu'].includes(os.id) && offered?.['keepalived'] !== undefined;
  const unlisted = {...newestDistribution, id, title: `${os.id} ${os.version || os.codename}`, codename: os.codename};
  const row = distributions.find((each) => each.id === id) ?? (hasPackageLists ? unlisted : undefined);
  if (row === undefined) return undefined;
  const versions = versionsOnHost(survey, row.versions);
  const isAvailable = (name: string): boolean => {
    const splitPackage = splitPackages[name];
    if (splitPackage === undefined || survey.packages[name] !== undefined) return true;
    // The host's own package lists are more reliable than the table.
    return offered != null ? offered[name] !== undefined : isAtLeast(versions[splitPackage.program], splitPackage.from);
  };
  const {glusterfs, slurmController, mariadb} = row.packages;
  const split = {
    glusterfs: glusterfs.filter(isAvailable),
    slurmController: slurmController.filter(isAvailable),
    mariadb: mariadb.filter(isAvailable),
  };
  const usesSchedmd = hasSchedmdSlurm(survey.packages) || hasSchedmdSlurm(localVersions(survey.local));
  return {...row, versions, packages: {...row.packages, ...split, ...(usesSchedmd && schedmdPackages)}};
}

/** Accepts `jammy`, `22.04`, `ubuntu-22.04` or `Ubuntu 22.04`. */
export function findDistribution(name: string): Distribution | undefined {
  const wanted = name.trim().toLowerCase().replace(' ', '-');
  return distributions.find(({id, codename}) => [id, codename, id.split('-')[1]].includes(wanted));
}

/** Every group that a phase may install. No single archive contains all of these packages. */
export const packageGroups: readonly (readonly string[])[] = Object.values(packages);

/** Whether an archive counts as complete without this package. */
export function isOptionalPackage(name: string): boolean {
  return name in splitPackages || [...packages.valkey, ...packages.redis, ...packages.grafana].includes(name);
}

/** Converts an architecture name of Node.js or `uname -m` to Debian's name. */
export function debianArch(name: string): string {
  const names: Readonly<Record<string, string>> = {x64: 'amd64', x86_64: 'amd64', aarch64: 'arm64'};
  return names[name] ?? name;
}

export function isPackageName(name: string): boolean {
  return /^[a-z0-9][a-z0-9+.-]+$/.test(name);
}

const upgradePaths = [
  ['bullseye', 'bookworm', 'trixie', 'forky'],
  ['focal', 'jammy', 'noble', 'resolute'],
];

/** The code name of the only release that can be upgraded directly to the given one. */
export function releaseBefore(codename: string): string | undefined {
  return upgradePaths.map((line) => line[line.indexOf(codename) - 1]).find((each) => each !== undefined);
}
