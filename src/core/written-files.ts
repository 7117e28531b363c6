// The configuration files that people edit by hand, and where a machine keeps what this program last wrote into them.

export const serverSettingsFile = '/etc/mysql/mariadb.conf.d/70-hpcha.cnf';
export const nginxSiteFile = '/etc/nginx/conf.d/hpcha-site.conf';
export const writtenFolder = '/var/lib/hpcha/written';

export function slurmFolder(prefix: string | undefined): string {
  return prefix === undefined ? '/etc/slurm' : `${prefix}/etc`;
}

export function editableFiles(slurmPrefix: string | undefined): readonly string[] {
  return [
    ...['slurm', 'cgroup', 'gres', 'slurmdbd'].map((name) => `${slurmFolder(slurmPrefix)}/${name}.conf`),
    serverSettingsFile,
    nginxSiteFile,
  ];
}

/** One empty file for each part that is done of an upgrade or a restore of several runs. */
export const underWayFolder = '/var/lib/hpcha/under-way';

/** Of a file of `slurm.include`: under a name of its own, so that it can be none of Slurm's other files. */
export function includedPath({slurm}: {readonly slurm: {readonly prefix?: string | undefined}}, local: string): string {
  return `${slurmFolder(slurm.prefix)}/site-${local.replace(/.*\//s, '').replaceAll(/[^\p{L}\p{N}._-]/gu, '_')}`;
}
