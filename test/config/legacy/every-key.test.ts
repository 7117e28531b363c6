// Every key of the legacy format: what becomes of it, and its value in the current format.

import {describe, expect, it} from 'vitest';
import {patternName} from '../../../src/engine/config/legacy/key-pattern.ts';
import {valueAt} from '../../../src/engine/config/legacy/old-file.ts';
import {translateLegacyFile} from '../../../src/engine/config/legacy/translate.ts';
import {keyPathOf} from '../../../src/engine/config/read-key.ts';
import {parseYaml} from '../../../src/engine/config/yaml-source.ts';

type Row = readonly [keys: string, value: unknown, fate: string, today?: Readonly<Record<string, unknown>>];

const controller = 'nodes.controllers[0]';
const node = 'nodes.compute_nodes[0]';

const cluster: readonly Row[] = [
  ['{config_version,stage}', '2.1', 'unread'],
  [
    'cluster_info.cluster_name',
    'Old-Name',
    'translated',
    {'cluster.name': 'Old-Name', 'slurm.cluster_name': 'Old_Name'},
  ],
  ['cluster_info.domain', 'hpc.local', 'translated', {'web.domain': 'hpc.local'}],
  ['cluster_info.admin_email', 'a@example.org', 'translated', {'web.tls.acme.email': 'a@example.org'}],
  ['cluster_info.timezone', 'Asia/Seoul', 'translated', {'cluster.timezone': 'Asia/Seoul'}],
  ['time_synchronization.timezone', 'Asia/Seoul', 'translated', {'cluster.timezone': 'Asia/Seoul'}],
  ['cluster_info.ssh_password', 'x', 'translated'],
  ['cluster_info.description', 'x', 'fixed'],
];

const machines: readonly Row[] = [
  [`${controller}.hostname`, 'head-a', 'taken', {[`${controller}.hostname`]: 'head-a'}],
  [`${controller}.ip_address`, '10.0.0.1', 'taken', {[`${controller}.ip_address`]: '10.0.0.1'}],
  [`${controller}.priority`, 99, 'taken', {[`${controller}.priority`]: 99}],
  ...['glusterfs', 'mariadb', 'redis', 'slurm', 'web', 'keepalived'].map(
    (service): Row => [
      `${controller}.services.${service}`,
      true,
      'taken',
      {
        [`${controller}.services.${service}`]: true,
        [`${controller}.services.${service === 'web' ? 'slurm' : 'web'}`]: false,
      },
    ],
  ),
  [`${controller}.vip_owner`, true, 'translated', {[`${controller}.vip_owner`]: true}],
  [`{${controller},${node}}.ssh_user`, 'adm', 'translated', {'ssh.user': 'adm'}],
  [`{${controller},${node}}.ssh_port`, 2222, 'translated', {'ssh.port': 2222}],
  [`{${controller},${node}}.ssh_key_path`, '~/.ssh/k', 'translated', {'ssh.identity_file': '~/.ssh/k'}],
  [`${controller}.{os_type,node_type}`, 'ubuntu22', 'seen'],
  [`${controller}.hardware.{cpus,memory_mb,disk_gb}`, 8, 'seen'],
  [`${node}.os_type`, 'ubuntu22', 'seen'],
  [`${node}.hostname`, 'cn01', 'taken', {[`${node}.hostname`]: 'cn01', [`${node}.cpus`]: 1, [`${node}.memory`]: 1024}],
  [`${node}.ip_address`, '10.0.0.9', 'taken', {[`${node}.ip_address`]: '10.0.0.9'}],
  [`${node}.hardware.cpus`, 64, 'taken', {[`${node}.cpus`]: 64}],
  [`${node}.hardware.memory_mb`, 5000, 'taken', {[`${node}.memory`]: 5000}],
  [`${node}.hardware.sockets`, 2, 'taken', {[`${node}.sockets`]: 2}],
  [`${node}.hardware.threads_per_core`, 2, 'taken', {[`${node}.threads_per_core`]: 2}],
  [`${node}.hardware.cores_per_socket`, 1, 'translated'],
  [`${node}.hardware.tmp_disk_mb`, 1, 'taken'],
  [`${node}.hardware.{gres,gpus,gpu_type}`, 'gpu:1', 'translated'],
  [`${node}.hardware.gpu.count`, 4, 'translated'],
  [`${node}.node_type`, 'viz', 'translated'],
];

const network: readonly Row[] = [
  ['network.{management_network,compute_network}', '10.0.0.0/24', 'unread'],
  ['network.vip.address', '10.0.0.100', 'translated', {'network.vip': '10.0.0.100'}],
  ['network.vip.netmask', 23, 'translated', {'network.vip_prefix': 23}],
  ['network.vip.interface', 'ens18', 'translated', {'network.interface': 'ens18'}],
  ['network.vip.vrrp_router_id', 51, 'taken', {'network.vrid': 51}],
  ['network.vip.auth_password', 'x', 'fixed'],
  ['network.firewall.enabled', true, 'translated', {'network.firewall': 'managed'}],
  ['network.firewall.enabled', false, 'translated', {'network.firewall': 'off'}],
  ['network.firewall.ports.{slurmd,mariadb,vrrp}', 6818, 'fixed'],
  ['time_synchronization.ntp_servers', ['a', 'b'], 'taken', {'network.ntp_servers': ['a', 'b']}],
  ['time_synchronization.enabled', true, 'fixed'],
];

const storage: readonly Row[] = [
  [
    'shared_storage.glusterfs.volume_name',
    'v',
    'taken',
    {'storage.gluster.volume_name': 'v', 'storage.gluster.mount_point': '/mnt/gluster'},
  ],
  [
    'shared_storage.glusterfs.brick_path',
    '/b',
    'taken',
    {'storage.gluster.brick_path': '/b', 'storage.gluster.volume_name': 'shared_data'},
  ],
  [
    'shared_storage.glusterfs.mount_point',
    '/m',
    'taken',
    {'storage.gluster.mount_point': '/m', 'storage.gluster.brick_path': '/srv/glusterfs/brick'},
  ],
  ['shared_storage.glusterfs.replica_count', 'auto', 'translated', {'storage.gluster.replica_count': 1}],
  ['shared_storage.glusterfs.replica_count', 3, 'translated', {'storage.gluster.replica_count': 3}],
  ['shared_storage.type', 'glusterfs', 'fixed'],
  ['shared_storage.glusterfs.volume_type', 'replica', 'fixed'],
  ['shared_storage.glusterfs.directories', ['a'], 'fixed'],
  ['shared_storage.glusterfs.options.{"performance.cache-size","cluster.self-heal-daemon"}', 'enable', 'fixed'],
  ['shared_storage.glusterfs.options."network.ping-timeout"', 10, 'translated', {'storage.gluster.ping_timeout': 10}],
  ['shared_storage.backup.enabled', false, 'translated', {'backup.at': false}],
  ['shared_storage.backup.path', '/var/b', 'taken', {'backup.path': '/var/b'}],
  ['shared_storage.backup.schedule.full_backup', '5 2 * * *', 'translated', {'backup.at': '02:05'}],
  ['shared_storage.backup.retention.daily', 7, 'translated', {'backup.keep': 7}],
  ['shared_storage.backup.schedule.incremental', '0 * * * *', 'translated'],
  ['shared_storage.backup.retention.{weekly,monthly}', 4, 'taken'],
  ['shared_storage.backup.items', ['configs'], 'fixed'],
];

const data: readonly Row[] = [
  ['{database,redis,web_services,high_availability.keepalived}.enabled', true, 'translated'],
  ['database.mariadb.root_password', 'r', 'translated', {'database.password': 'r'}],
  ['database.mariadb.databases[0].{name,user}', 'slurm_acct_db', 'translated'],
  ['database.mariadb.databases[0].password', 'p', 'translated'],
  ['database.mariadb.config.innodb_buffer_pool_size', '8GB', 'taken', {'database.buffer_pool': '8G'}],
  ['database.type', 'mariadb-galera', 'fixed'],
  ['database.mariadb.{version,sst_user,sst_password}', '10.6', 'fixed'],
  [
    'database.mariadb.galera.{cluster_name,sst_method,cluster_address,slave_threads}',
    'other',
    'fixed',
    {'cluster.name': null},
  ],
  ['database.mariadb.config.{max_connections,innodb_log_file_size}', 500, 'fixed'],
  ['redis.type', 'cluster', 'translated', {'redis.mode': 'sentinel'}],
  ['redis.cluster.cluster_mode', true, 'translated', {'redis.mode': 'sentinel'}],
  ['redis.cluster.password', 'p', 'taken', {'redis.password': 'p'}],
  ['redis.cluster.cluster_node_timeout', 5000, 'taken', {'redis.cluster.node_timeout': 5000}],
  ['redis.cluster.maxmemory', '4GB', 'taken', {'redis.maxmemory': '4gb'}],
  ['redis.cluster.{port,replicas,nodes,appendonly,appendfsync,maxmemory_policy}', 'auto', 'fixed'],
];

const slurm: readonly Row[] = [
  ['slurm_config.install_path', '/usr/local/slurm', 'translated'],
  ['slurm_config.state_save_location', '/mnt/gluster/slurm/state', 'translated'],
  ['slurm_config.accounting.storage_type', 'accounting_storage/none', 'translated', {'slurm.accounting': false}],
  [
    'slurm_config.accounting.storage_type',
    'accounting_storage/slurmdbd',
    'translated',
    {'slurm.accounting': undefined},
  ],
  ['slurm_config.partitions[0].name', 'normal', 'taken', {'slurm.partitions[0].name': 'normal'}],
  ['slurm_config.partitions[0].default', true, 'taken', {'slurm.partitions[0].default': true}],
  ['slurm_config.partitions[0].max_time', '7-00:00:00', 'taken', {'slurm.partitions[0].max_time': '7-00:00:00'}],
  ['slurm_config.partitions[0].nodes', 'ALL', 'translated', {'slurm.partitions[0].nodes': 'ALL'}],
  ['slurm_config.partitions[0].{max_nodes,state,exclusive,priority_tier,qos}', 1, 'taken'],
  ['slurm_config.scheduler.{max_job_count,max_array_size}', 1000, 'translated'],
  ['slurm_config.partitions[0].gres', 'gpu:1', 'fixed'],
  ['slurm_config.{version,config_path,log_path,spool_path}', '23.02.7', 'fixed'],
  ['slurm_config.{multi_master.enabled,multi_master.controllers,scheduler.type}', true, 'fixed'],
  ['slurm_config.accounting.{storage_host,storage_port}', 6819, 'fixed'],
  ['cgroup.enabled', true, 'translated', {'slurm.process_tracking': 'cgroup'}],
  ['cgroup.enabled', false, 'translated', {'slurm.process_tracking': 'linuxproc'}],
  ['cgroup.{constrain_ram,constrain_cores,constrain_swap,constrain_devices}', true, 'translated'],
  ['cgroup.{allowed_ram_percent,allowed_swap_percent}', 100, 'translated'],
];

const web: readonly Row[] = [
  ['web.public_url', 'https://hpc.example.org/', 'translated', {'web.domain': 'hpc.example.org'}],
  ['web.public_url', '198.51.100.7', 'translated', {'web.domain': undefined}],
  ['web.ssl.mode', 'self_signed', 'translated', {'web.tls.mode': 'self-signed'}],
  ['web.ssl.mode', 'letsencrypt', 'translated', {'web.tls.mode': 'acme'}],
  ['web.ssl.domain', 'a.example.org', 'translated', {'web.domain': 'a.example.org'}],
  ['web.ssl.domain', '', 'translated', {'web.domain': undefined}],
  ['web.ssl.email', 'a@example.org', 'translated', {'web.tls.acme.email': 'a@example.org'}],
  ['web_services.{shared_config_path,frontend_build_path}', '/x', 'fixed'],
  ['web_services.services[0].{name,port,type,health_check,build_path,websocket}', 'x', 'fixed'],
  ['sso.{enabled,type}', false, 'translated', {'web.oidc': undefined}],
  ['sso.oidc.{issuer,client_id,client_secret}', '', 'translated', {'web.oidc': undefined}],
  ['sso.attribute_mapping.username', 'uid', 'translated', {'web.oidc': undefined}],
  ['{sso.saml.idp_metadata_url,sso.saml.idp.sso_url,sso.saml.idp.certificate,sso.saml.sp.entity_id}', '', 'translated'],
  ['{sso.saml.idp.entity_id,sso.saml.idp.slo_url}', '', 'fixed'],
  ['sso.oidc.scopes', [], 'translated'],
  ['sso.oidc.requested_claims', [], 'fixed'],
  ['sso.group_permissions.Engineers', ['app'], 'translated'],
  ['sso.attribute_mapping.groups', 'x', 'translated'],
  ['{sso.attribute_mapping.email,sso.attribute_mapping.display_name,sso.attribute_mapping.department}', 'x', 'fixed'],
  ['saml.test_users[0].{username,password,email,roles}', 'x', 'fixed'],
  ['security.jwt.secret_key', 's', 'taken', {'web.jwt_secret': 's'}],
  ['monitoring.grafana.admin_password', 's', 'taken', {'web.grafana_password': 's'}],
  ['monitoring.prometheus.enabled', false, 'taken', {'web.metrics.prometheus': false}],
  ['monitoring.prometheus.retention_days', 30, 'taken', {'web.metrics.retention_days': 30}],
  ['monitoring.{prometheus.port,prometheus.scrape_interval,grafana.port,grafana.enabled}', 9090, 'fixed'],
  ['monitoring.{node_exporter,mariadb_exporter,redis_exporter}.{enabled,port}', 9100, 'fixed'],
  [
    '{monitoring.alerting.enabled,monitoring.alerting.channels[0].type,monitoring.alerting.channels[0].webhook_url,monitoring.alerting.rules[0].threshold}',
    'x',
    'translated',
  ],
  ['monitoring.alerting.rules[0].alert', 'x', 'fixed'],
];

const rest: readonly Row[] = [
  ['users.slurm_uid', 64001, 'translated', {'accounts.slurm.uid': 64001}],
  ['users.slurm_gid', 64001, 'translated', {'accounts.slurm.gid': 64001}],
  ['users.munge_uid', 64002, 'translated', {'accounts.munge.uid': 64002}],
  ['users.munge_gid', 64002, 'translated', {'accounts.munge.gid': 64002}],
  ['users.cluster_users[0].{username,uid,gid,groups}', 65001, 'taken'],
  ['users.{admin_user,slurm_user,munge_user}', 'x', 'fixed'],
  ['security.{munge.key_rotation_days,selinux.enabled,selinux.mode,jwt.algorithm,jwt.expiration_hours}', 8, 'fixed'],
  ['{container_support.apptainer.enabled,container_support.apptainer.sif_deployment_mode}', 'x', 'translated'],
  ['{container_support.apptainer.version,container_support.apptainer.bind_paths}', 'x', 'site'],
  ['installation.install_apptainer', false, 'translated'],
  ['gpu_computing.{nvidia,amd}.{enabled,nodes}', [], 'seen'],
  ['{installation.offline_mode,installation.offline_package_dir}', 'x', 'translated'],
  ['installation.package_cache_path', 'x', 'unread'],
  ['installation.install_mpi', false, 'translated'],
  ['installation.{install_method,auto_confirm,skip_munge,phases.phase1_database,timeouts.ssh_timeout}', 1, 'unread'],
  ['environment.REDIS_PASSWORD', 'x', 'taken', {'environment.REDIS_PASSWORD': 'x'}],
  ['clustering.{auto_discovery.enabled,auto_join.enabled,node_management.min_controllers,status_format}', 1, 'unread'],
  [
    'high_availability.{auto_recovery.galera.script,keepalived.health_check.script,keepalived.notifications.master}',
    'x',
    'unread',
  ],
];

const specification: readonly Row[] = [
  ['cluster.name', 'c', 'taken', {'cluster.name': 'c'}],
  [`${node}.{cpus,memory}`, 4, 'taken'],
  ['network.vip', '10.0.0.100', 'taken', {'network.vip': '10.0.0.100'}],
  ['database.{user,password}', 'x', 'taken'],
  ['redis.{password,mode,cluster.slots,sentinel.quorum}', 'x', 'taken'],
  ['web.{domain,session_secret,jwt_secret}', 'x', 'taken'],
  ['storage.gluster.{volume_name,replica_count,brick_path}', 'x', 'taken'],
];

const singleHead: readonly Row[] = [
  [
    'nodes.controller.hostname',
    'h',
    'taken',
    {[`${controller}.hostname`]: 'h', 'network.vip': null, 'storage.gluster.replica_count': 1},
  ],
  ['nodes.controller.{ip_address}', '10.0.0.1', 'taken', {[`${controller}.ip_address`]: '10.0.0.1'}],
  ['nodes.controller.{ssh_user,ssh_port,ssh_key_path}', 'x', 'translated'],
  ['database.username', 'slurm', 'translated'],
  ['high_availability.controller_ha.virtual_ip', '10.0.0.100', 'translated', {'network.vip': '10.0.0.100'}],
  ['high_availability.controller_ha.{enabled,backup_controller}', 'x', 'fixed'],
  ['database.backup_schedule', '0 3 * * *', 'translated', {'backup.at': '03:00'}],
  ['backup_and_recovery.database_backup.{enabled,schedule,retention_days,path}', '', 'translated'],
  ['backup_and_recovery.config_backup.{enabled,schedule,path}', '', 'translated'],
  ['backup_and_recovery.{disaster_recovery,snapshot}.enabled', false, 'fixed'],
  ['slurm_config.reboot_program', 'x', 'translated'],
  ['slurm_config.scheduling.preempt_mode', 'x', 'own-words'],
  ['{job_accounting.enforce,license_management.licenses}', 'x', 'own-words'],
  ['custom_scripts.prolog', 'x', 'translated'],
  ['power_management.{enabled,idle_timeout,resume_program,suspend_program}', 'x', 'translated'],
  ['power_management.{ipmi,wake_on_lan}.enabled', false, 'site'],
  ['users.cluster_users[0].default_account', 'x', 'taken'],
  ['mail_alerts.smtp', 'x', 'own-words'],
  ['mpi_support.openmpi.enabled', true, 'own-words'],
  ['container_support.apptainer.node_type_images.viz', 'x', 'own-words'],
  ['container_support.apptainer.user_sandboxes_path', 'x', 'site'],
  ['container_support.{docker,singularity}.enabled', true, 'site'],
  ['{authentication,environment_modules,parallel_filesystems,performance_tuning}.x', 1, 'site'],
  ['{high_performance_networking,security_hardening,logging}.x.y', 1, 'site'],
  ['shared_storage.{nfs_server,mount_points}', 'x', 'site'],
  ['security.{pam.enabled,ssl.enabled,munge.key_backup_location}', 'x', 'site'],
  ['gpu_computing.nvidia.driver_version', '535', 'site'],
  ['monitoring.{ganglia,nagios}.enabled', true, 'site'],
  ['network.dns_servers', ['10.0.0.2'], 'site'],
  ['{comments,documentation,metadata,validation}.x', 1, 'fixed'],
  ['database.{host,port,database_name,replication.enabled}', 'x', 'fixed'],
  ['slurm_config.{build_options.x,sandbox_path}', 'x', 'fixed'],
];

const otherNames: readonly Row[] = [
  ['controllers[0].hostname', 'h', 'taken', {[`${controller}.hostname`]: 'h'}],
  ['nodes.viz_nodes[0].hostname', 'v', 'taken', {[`${node}.hostname`]: 'v'}],
  [`${controller}.enabled`, true, 'translated'],
  ['slurm.partitions[0].name', 'p', 'taken', {'slurm.partitions[0].name': 'p'}],
  ['storage.glusterfs.mount_point', '/m', 'taken', {'storage.gluster.mount_point': '/m'}],
  ['cache.redis.password', 'p', 'taken', {'redis.password': 'p'}],
  ['web.{user_uid,user_gid}', 1, 'fixed'],
  ['web_services.session_secret', 's', 'taken', {'web.session_secret': 's'}],
  ['web_services.jwt_secret', 's', 'taken', {'web.jwt_secret': 's'}],
  ['sso.saml.idp.certificate_file', '/x', 'fixed'],
];

/** `a.{b,c}` → `a.b`, `a.c`. */
function expanded(keys: string): readonly string[] {
  const [whole, names] = /\{([^{}]*)\}/.exec(keys) ?? [];
  if (whole === undefined || names === undefined) return [keys];
  return names.split(',').flatMap((name) => expanded(keys.replace(whole, name)));
}

/** A minimal legacy file with that key. */
function fileWith(key: string, value: unknown): Record<string | number, unknown> {
  const root: Record<string | number, unknown> = {};
  const path = keyPathOf(key);
  let section = root;
  path.forEach((part, index) => {
    const inner = index === path.length - 1 ? value : typeof path[index + 1] === 'number' ? [] : {};
    section[part] = inner;
    section = inner as typeof root;
  });
  return root;
}

const tables = {cluster, machines, network, storage, data, slurm, web, rest, specification, singleHead, otherNames};

describe.each(Object.entries(tables))('keys of old files: %s', (_name, rows) => {
  it.each(
    rows.flatMap(([keys, value, fate, today]) => expanded(keys).map((key) => [key, value, fate, today ?? {}] as const)),
  )('%s: %j is %s', (key, value, fate, today) => {
    const file = fileWith(key, value);
    const {source, fates} = translateLegacyFile(parseYaml('old.yaml', JSON.stringify(file)), file, {});
    expect([...fates.values()], [...fates.keys()].join()).toEqual([fate]);
    for (const [path, expected] of Object.entries(today)) {
      expect(valueAt(source.value, keyPathOf(path)), path).toEqual(expected);
    }
  });
});

it('names a key as files do', () => {
  expect(patternName(keyPathOf('nodes.controllers[3].services.web'))).toBe('nodes.controllers[].services.web');
});
