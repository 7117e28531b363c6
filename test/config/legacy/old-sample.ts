// A legacy configuration with the typical mistakes: two VIP owners, and node names copied from an example.

const services = '{glusterfs: true, mariadb: true, redis: true, slurm: true, web: true, keepalived: true}';

const controller = (name: string, last: number, priority: number, owner: boolean) => `
    - hostname: ${name}
      ip_address: 172.20.4.${last}
      ssh_user: clusteradm
      ssh_port: 22
      ssh_key_path: ~/.ssh/id_cluster
      os_type: ubuntu22
      node_type: controller
      priority: ${priority}
      services: ${services}
      vip_owner: ${owner}
      hardware: {cpus: 32, memory_mb: 257000, disk_gb: 900}`;

const node = (name: string, last: number, type: string) => `
    - hostname: ${name}
      ip_address: 172.20.4.${last}
      ssh_user: clusteradm
      os_type: ubuntu22
      node_type: ${type}
      hardware: {cpus: 64, sockets: 2, cores_per_socket: 32, threads_per_core: 1, memory_mb: 515000, tmp_disk_mb: 90000}`;

export const oldSample = `config_version: '2.1'
stage: 0
cluster_info:
  cluster_name: lab-seven
  domain: hpc.example.org
  admin_email: ops@example.org
  timezone: Asia/Seoul
  ssh_password: "first-login"
nodes:
  controllers:${controller('head-a', 11, 100, true)}${controller('head-b', 12, 90, true)}${controller('head-c', 13, 80, false)}
  compute_nodes:${node('cn01', 21, 'compute')}${node('cn02', 22, 'compute')}${node('vis01', 31, 'viz')}
network:
  management_network: 172.20.4.0/24
  vip: {address: 172.20.4.100, netmask: 24, interface: eno1, vrrp_router_id: 77, auth_password: vrrp-old}
  firewall: {enabled: true, ports: {ssh: 22, https: 443}}
shared_storage:
  type: glusterfs
  glusterfs:
    volume_name: shared_data
    replica_count: auto
    brick_path: /scratch/gluster/brick
    mount_point: /mnt/gluster
    options:
      network.ping-timeout: 10
  backup:
    enabled: true
    path: /var/backups/cluster
    schedule: {full_backup: "30 1 * * *", incremental: "0 * * * *"}
    retention: {daily: 9, weekly: 4}
database:
  enabled: true
  mariadb:
    root_password: "root-word"
    databases:
      - {name: slurm_acct_db, user: slurm, password: "\${DB_SLURM_PASSWORD}"}
      - {name: auth_portal, user: auth_user, password: "\${DB_AUTH_PASSWORD}"}
redis:
  cluster: {port: 6379, password: "\${REDIS_PASSWORD}", maxmemory: 2gb}
slurm_config:
  state_save_location: /mnt/gluster/slurm/state
  partitions:
    - {name: normal, nodes: "node[001-004]", default: true, max_time: 7-00:00:00, max_nodes: 1}
    - {name: viz, nodes: "viz-node[001-001]", default: false, max_time: 1-00:00:00}
cgroup: {enabled: true, constrain_devices: true}
environment:
  DB_SLURM_PASSWORD: "slurm-word"
  DB_AUTH_PASSWORD: "auth-word"
  REDIS_PASSWORD: "redis$word"
`;
