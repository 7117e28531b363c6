// A small valid configuration file, whose network, compute nodes and further sections a test can choose.

export function siteFile({
  network = '{vip: 192.0.2.100}',
  nodes = ['{hostname: n1, ip_address: 192.0.2.11, cpus: 8, memory: 16000}'],
  rest = '',
} = {}): string {
  return `cluster: {name: demo}
environment: {DB_SLURM_PASSWORD: for-slurmdbd}
network: ${network}
database: {password: for-mariadb}
redis: {password: for-redis}
web: {session_secret: for-sessions-0123456789abcdef0123456789}
nodes:
  controllers:
    - {hostname: head1, ip_address: 192.0.2.1}
    - {hostname: head2, ip_address: 192.0.2.2}
    - {hostname: head3, ip_address: 192.0.2.3}
  compute_nodes:
${nodes.map((node) => `    - ${node}`).join('\n')}
${rest}
`;
}
