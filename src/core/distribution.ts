// One table of the supported distributions: package names, unit names, and the versions that their archives have.

import {type Program, tooOld, type Versions, versionsOn} from './capabilities.ts';
import type {SurveyFacts} from './facts/survey.ts';
import {isAtLeast} from './package-version.ts';

/** Groups of packages that phases ask for by meaning. */
export type PackageSet =
  | 'base'
  | 'computeBase'
  | 'glusterfs'
  | 'glusterfsClient'
  | 'mariadb'
  | 'arbitrator'
  | 'redis'
  | 'valkey'
  | 'slurmController'
  | 'slurmCompute'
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
  /** As people say it: `Debian 12`. */
  readonly title: string;
  /** As its archive calls it: `bookworm`. */
  readonly codename: string;
  readonly packages: Readonly<Record<PackageSet, readonly string[]>>;
  /** systemd units by what they run. */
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
  /** What its archive installs, as the packages write it: for machines that have not read their package sources yet. */
  readonly versions: Versions;
};

const packages: Distribution['packages'] = {
  base: ['chrony', 'nftables', 'logrotate'],
  computeBase: ['chrony', 'nftables'],

  // Ubuntu's server only recommends the package with its command.
  glusterfs: ['glusterfs-server', 'glusterfs-client', 'glusterfs-cli'],
  glusterfsClient: ['glusterfs-client'],
  // socat carries a state transfer, mbstream (in mariadb-backup) packs it.
  mariadb: ['mariadb-server', 'mariadb-server-galera', 'mariadb-client', 'mariadb-backup', 'galera-4', 'socat'],
  arbitrator: ['galera-arbitrator-4'],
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
  munge: ['munge'],
  // openssl issues the certificates with which the controllers authenticate to etcd and to each other.
  slurmLease: ['etcd-server', 'etcd-client', 'openssl'],

  // ping: the address must be free before its first use; arping announces it again.
  keepalived: ['keepalived', 'iputils-arping', 'iputils-ping'],
  // curl asks the services how they are; openssl makes and reads certificates.
  web: ['nginx', 'openssl', 'curl'],
  history: ['prometheus'],
  acme: ['certbot'],
  archive: ['restic'],
  // No distribution's own: Grafana's repository, or a mirror of the site, brings it.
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

/** Stands for a later release too, as far as that one's own sources say nothing. */
const newest: Distribution = {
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
  newest,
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
 * Packages that took over a part of another one, by the first version that has them. An older archive does not know their names, and apt
 * installs nothing where it does not know one of them.
 */
const splitOff: Readonly<Record<string, {readonly program: Program; readonly from: string}>> = {
  'glusterfs-cli': {program: 'glusterfs', from: '9.3'},
  'mariadb-server-galera': {program: 'mariadb', from: '12.3'},
  'slurm-wlm-mysql-plugin': {program: 'slurm', from: '22.05.7'},
};

/** Titles of all rows that have what every service needs, for the sentence that refuses another system. */
export const supportedTitles: readonly string[] = distributions
  .filter(({versions}) => tooOld(versions).length === 0)
  .map((distribution) => distribution.title)
  .sort();

/**
 * The row of a machine, with the versions that it has or would install. A Debian or Ubuntu that has no row is taken by what its package
 * sources offer. Undefined for other systems, and for one without a row that has not read its sources.
 */
export function distributionOf(survey: SurveyFacts): Distribution | undefined {
  const {os, offered} = survey;
  const id = `${os.id}-${os.version}`;
  const isReadable = ['debian', 'ubuntu'].includes(os.id) && offered?.['keepalived'] !== undefined;
  const unlisted = {...newest, id, title: `${os.id} ${os.version || os.codename}`, codename: os.codename};
  const row = distributions.find((each) => each.id === id) ?? (isReadable ? unlisted : undefined);
  if (row === undefined) return undefined;
  const versions = versionsOn(survey, row.versions);
  const isThere = (name: string): boolean => {
    const part = splitOff[name];
    if (part === undefined || survey.packages[name] !== undefined) return true;
    // A machine that has read its package sources knows best.
    return offered != null ? offered[name] !== undefined : isAtLeast(versions[part.program], part.from);
  };
  const {glusterfs, slurmController, mariadb} = row.packages;
  const split = {
    glusterfs: glusterfs.filter(isThere),
    slurmController: slurmController.filter(isThere),
    mariadb: mariadb.filter(isThere),
  };
  return {...row, versions, packages: {...row.packages, ...split}};
}

/** By `jammy`, `22.04`, `ubuntu-22.04` or `Ubuntu 22.04`. */
export function distributionNamed(name: string): Distribution | undefined {
  const wanted = name.trim().toLowerCase().replace(' ', '-');
  return distributions.find(({id, codename}) => [id, codename, id.split('-')[1]].includes(wanted));
}

/** Every group that a phase may ask for; no archive has all of their names. */
export const packageGroups: readonly (readonly string[])[] = Object.values(packages);

/** Whether an archive that lacks it is complete all the same. */
export function isOptionalPackage(name: string): boolean {
  return name in splitOff || [...packages.valkey, ...packages.redis, ...packages.grafana].includes(name);
}

/** Debian's name for what Node.js or `uname -m` calls an architecture. */
export function debianArch(name: string): string {
  const names: Readonly<Record<string, string>> = {x64: 'amd64', x86_64: 'amd64', aarch64: 'arm64'};
  return names[name] ?? name;
}

export function isPackageName(name: string): boolean {
  return /^[a-z0-9][a-z0-9+.-]+$/.test(name);
}

const successions = [
  ['bullseye', 'bookworm', 'trixie', 'forky'],
  ['focal', 'jammy', 'noble', 'resolute'],
];

/** The code name of the only release from which that one can be reached. */
export function releaseBefore(codename: string): string | undefined {
  return successions.map((line) => line[line.indexOf(codename) - 1]).find((each) => each !== undefined);
}
