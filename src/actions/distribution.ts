// One table of the supported distributions: package names, unit names, and the versions that their archives have.

import type {SurveyFacts} from '../core/facts.ts';
import {isAtLeast} from '../core/package-version.ts';
import {type Program, tooOld, type Versions, versionsOn} from './capabilities.ts';

/** Groups of packages that phases ask for by meaning. */
export type PackageSet =
  | 'base'
  | 'computeBase'
  | 'glusterfs'
  | 'glusterfsClient'
  | 'mariadb'
  | 'arbitrator'
  | 'redis'
  | 'slurmController'
  | 'slurmCompute'
  | 'munge'
  | 'keepalived'
  | 'web'
  | 'history'
  | 'acme'
  | 'grafana';

export type Distribution = {
  readonly id: string;
  /** As people say it: `Debian 12`. */
  readonly title: string;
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
  glusterfs: ['glusterfs-server', 'glusterfs-client'],
  glusterfsClient: ['glusterfs-client'],
  // socat carries a state transfer, mbstream (in mariadb-backup) packs it.
  mariadb: ['mariadb-server', 'mariadb-client', 'mariadb-backup', 'galera-4', 'socat'],
  arbitrator: ['galera-arbitrator-4'],
  redis: ['redis-server', 'redis-sentinel', 'redis-tools'],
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
  keepalived: ['keepalived'],
  // curl asks the services how they are; openssl makes and reads certificates.
  web: ['nginx', 'openssl', 'curl'],
  history: ['prometheus'],
  acme: ['certbot'],
  // No distribution's own: Grafana's repository, or a mirror of the site, brings it.
  grafana: ['grafana'],
};

/** Ubuntu's glusterfs-server only recommends the package with its command, and recommended packages are not installed. */
const ubuntuPackages: Distribution['packages'] = {
  ...packages,
  glusterfs: [...packages.glusterfs, 'glusterfs-cli'],
  keepalived: ['keepalived', 'iputils-arping'],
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

const distributions: readonly Distribution[] = [
  {
    id: 'debian-12',
    title: 'Debian 12',
    packages,
    units,
    versions: {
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
    packages,
    units,
    versions: {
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
    packages: ubuntuPackages,
    units,
    versions: {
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
    packages: ubuntuPackages,
    units,
    versions: {
      mariadb: '1:10.11.14-0ubuntu0.24.04.1',
      redis: '5:7.0.15-1ubuntu0.24.04',
      slurm: '23.11.4-1.2ubuntu5',
      glusterfs: '11.1-4ubuntu0.1',
      keepalived: '1:2.2.8-1build2',
    },
  },
  {
    id: 'ubuntu-20.04',
    title: 'Ubuntu 20.04',
    packages: {
      ...ubuntuPackages,
      mariadb: ['mariadb-server', 'mariadb-client', 'mariadb-backup', 'galera-3', 'socat'],
      arbitrator: ['galera-arbitrator-3'],
    },
    units,
    versions: {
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
  'slurm-wlm-mysql-plugin': {program: 'slurm', from: '22.05.7'},
};

/** Titles of all rows that have what every service needs, for the sentence that refuses another system. */
export const supportedTitles: readonly string[] = distributions
  .filter(({versions}) => tooOld(versions).length === 0)
  .map((distribution) => distribution.title);

/**
 * The row of a machine: what its /etc/os-release says it is, with the versions that it has or would install. Undefined for a system that
 * is not in the table.
 */
export function distributionOf(survey: SurveyFacts): Distribution | undefined {
  const row = distributions.find(({id}) => id === `${survey.os.id}-${survey.os.version}`);
  if (row === undefined) return undefined;
  const versions = versionsOn(survey, row.versions);
  const isThere = (name: string): boolean => {
    const part = splitOff[name];
    if (part === undefined || survey.packages[name] !== undefined) return true;
    // A machine that has read its package sources knows best.
    if (survey.offered != null) return survey.offered[name] !== undefined;
    return isAtLeast(versions[part.program], part.from);
  };
  const {glusterfs, slurmController} = row.packages;
  const split = {glusterfs: glusterfs.filter(isThere), slurmController: slurmController.filter(isThere)};
  return {...row, versions, packages: {...row.packages, ...split}};
}
