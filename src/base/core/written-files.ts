// The deployed configuration files that administrators may edit by hand, and the directory where each host keeps the
// version that hpcha-tui last wrote.

export const serverSettingsFile = '/etc/mysql/mariadb.conf.d/70-hpcha.cnf';
export const replicationSettingsFile = '/etc/mysql/mariadb.conf.d/71-hpcha-replication.cnf';
export const clientTlsSettingsFile = '/etc/mysql/conf.d/00-hpcha-tls.cnf';
/** Under /etc/mysql, because AppArmor profiles of mariadbd allow it to read there. */
export const galeraTlsDirectory = '/etc/mysql/hpcha-tls';
export const nginxSiteFile = '/etc/nginx/conf.d/hpcha-site.conf';
export const lastWrittenDirectory = '/var/lib/hpcha/written';

export function slurmConfigDirectory(prefix: string | undefined): string {
  return prefix === undefined ? '/etc/slurm' : `${prefix}/etc`;
}

export function editableFiles(slurmPrefix: string | undefined): readonly string[] {
  return [
    ...['slurm', 'cgroup', 'gres', 'slurmdbd'].map((name) => `${slurmConfigDirectory(slurmPrefix)}/${name}.conf`),
    serverSettingsFile,
    nginxSiteFile,
  ];
}

/** Holds one marker file for each completed part of an upgrade or restore, or for an unfinished rotation. */
export const inProgressDirectory = '/var/lib/hpcha/under-way';

/** The deployed path of a file from `slurm.include`. The prefix keeps it from overwriting one of Slurm's own files. */
export function includedPath({slurm}: {readonly slurm: {readonly prefix?: string | undefined}}, local: string): string {
  return `${slurmConfigDirectory(slurm.prefix)}/site-${local.replace(/.*\//s, '').replaceAll(/[^\p{L}\p{N}._-]/gu, '_')}`;
}

/** The site's own file, which the start script of Debian's MariaDB package reads. hpcha-tui adds a block to it. */
export const mariadbDefaultsFile = '/etc/default/mariadb';
