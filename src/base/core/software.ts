// The packages behind the `software` section, and the site's own packages in `packages.local`.

import type {Text} from './message.ts';

/** Every supported release has these under the same names. */
export const softwarePackages = {
  modules: ['lmod'],
  // Slurm's plugin opens libpmix.so, which only the development package contains. mpicc, mpicxx and mpif90 need the
  // three compilers.
  mpi: ['openmpi-bin', 'libopenmpi-dev', 'libpmix-dev', 'gcc', 'g++', 'gfortran'],
} as const;

/** The names that SchedMD's own packaging gives to Slurm's parts (debian/control, from Slurm 23.11 on). */
export const schedmdPackages = {
  slurmController: ['slurm-smd-slurmctld', 'slurm-smd-slurmdbd', 'slurm-smd-client', 'munge'],
  slurmCompute: ['slurm-smd-slurmd', 'slurm-smd-client', 'munge'],
  slurmPam: ['slurm-smd-libpam-slurm-adopt'],
  slurmLogin: ['slurm-smd-client', 'munge'],
} as const;

/** Every host with Slurm has one of these. */
export const slurmClientPackages = ['slurm-smd-client', 'slurm-client'] as const;

export type PackageFile = {readonly file: string; readonly name: string; readonly version: string};

/** The content of the directory `packages.local`, or the reason why it cannot be used. */
export type LocalPackages = {readonly files: readonly PackageFile[]} | {readonly unreadable: Text};

/** Parses NAME_VERSION_ARCHITECTURE.deb. `apt-get download` writes the colon of an epoch as %3a. */
export function parsePackageFile(file: string): PackageFile | undefined {
  const [, name, version] = /^([a-z0-9][a-z0-9+.-]+)_(\d[\w.+~%:-]*)_[a-z0-9-]+\.deb$/.exec(file) ?? [];
  return name === undefined || version === undefined ? undefined : {file, name, version: version.replace('%3a', ':')};
}

/** The version of each package, by name. */
export function localVersions(local: LocalPackages | undefined): Readonly<Record<string, string>> {
  const files = local !== undefined && 'files' in local ? local.files : [];
  return Object.fromEntries(files.map(({name, version}) => [name, version]));
}

export function hasSchedmdSlurm(versions: Readonly<Record<string, string>>): boolean {
  return 'slurm-smd' in versions;
}
