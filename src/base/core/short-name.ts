// The first label of a host name, by which /etc/hosts, Slurm and Gluster know a host.

export function shortName(hostname: string): string {
  return hostname.split('.')[0] ?? hostname;
}
