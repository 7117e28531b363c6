// The translation table: every key of the legacy format, and what becomes of it.

import {type KeyPattern, keyPattern} from './key-pattern.ts';
import * as site from './site-values.ts';
import * as to from './values.ts';

/**
 * Why a key is ignored: the legacy scripts never read it (`unread`), hpcha-tui sets a fixed value (`fixed`), it is
 * detected on the hosts (`seen`), it configures other software (`site`), or it must be translated manually
 * (`own-words`).
 */
export type Reason = 'unread' | 'fixed' | 'seen' | 'site' | 'own-words';

export type Fate = 'taken' | 'translated' | 'unknown' | Reason;

type Target = {readonly path: KeyPattern; readonly convert: to.Convert};

export type Rule = {
  readonly keys: KeyPattern;
  /** `taken` keeps the value, possibly under another name. `translated` changes the value or its location. */
  readonly fate: Fate;
  readonly targets: readonly Target[];
  readonly checks?: to.Convert;
};

/** The first matching rule applies. A key without a rule is looked up in the current schema. */
export const rules: readonly Rule[] = [
  // Cluster
  ...ignore('unread', 'config_version', 'stage'),
  translate('cluster_info.cluster_name', {
    'cluster.name': to.same,
    'slurm.cluster_name': to.slurmName,
  }),
  translate('cluster_info.domain', {'web.domain': to.domainUnlessNamed}),
  translate('cluster_info.admin_email', {'web.tls.acme.email': to.emailUnlessNamed}),
  translate('cluster_info.timezone', {'cluster.timezone': to.timezoneUnlessNamed}),
  translate('time_synchronization.timezone', {'cluster.timezone': to.textOrNone}),
  // Used only for the first login (ssh-password.ts), and never copied anywhere.
  translate('cluster_info.ssh_password', {}),

  // Controllers and compute nodes
  take('nodes.*[].{hostname,ip_address}', 'nodes.*[].*'),
  take('nodes.controllers[].priority', 'nodes.controllers[].priority'),
  take('nodes.controllers[].services.*', 'nodes.controllers[].services.*', to.serviceSwitch),
  translate('nodes.controllers[].vip_owner', {'nodes.controllers[].vip_owner': to.oneOwner}),
  translate('nodes.*[].ssh_user', {'ssh.user': to.commonest, 'nodes.*[].ssh.user': to.unlessCommonest}),
  translate('nodes.*[].ssh_port', {'ssh.port': to.commonest, 'nodes.*[].ssh.port': to.unlessCommonest}),
  translate('nodes.*[].ssh_key_path', {
    'ssh.identity_file': to.commonest,
    'nodes.*[].ssh.identity_file': to.unlessCommonest,
  }),
  ...ignore('seen', 'nodes.controllers[].{os_type,node_type,hardware}.**', 'nodes.compute_nodes[].os_type'),
  check('translated', 'nodes.controllers[].enabled', to.checkEnabled),
  take('nodes.compute_nodes[].hardware.{cpus,sockets,threads_per_core}', 'nodes.compute_nodes[].*'),
  take('nodes.compute_nodes[].hardware.memory_mb', 'nodes.compute_nodes[].memory'),
  check('translated', 'nodes.compute_nodes[].hardware.cores_per_socket', to.checkCores),
  take('nodes.compute_nodes[].hardware.tmp_disk_mb', 'nodes.compute_nodes[].tmp_disk', site.tmpDisk),
  translate('nodes.compute_nodes[].hardware.{gres,gpus,gpu_type,gpu}.**', {'nodes.compute_nodes[].gres': site.gres}),
  translate('nodes.compute_nodes[].node_type', {
    'nodes.compute_nodes[].node_type': (value) => (value === 'viz' ? value : undefined),
  }),

  // Network and time
  ...ignore('unread', 'network.{management_network,compute_network}'),
  translate('network.vip.address', {'network.vip': to.same}),
  translate('network.vip.netmask', {'network.vip_prefix': to.same}),
  translate('network.vip.interface', {'network.interface': to.textOrNone}),
  take('network.vip.vrrp_router_id', 'network.vrid'),
  ...ignore('fixed', 'network.vip.auth_password'),
  translate('network.firewall.enabled', {'network.firewall': to.choose('managed', 'off')}),
  ...ignore('fixed', 'network.firewall.ports.**', 'time_synchronization.enabled'),
  take('time_synchronization.ntp_servers', 'network.ntp_servers'),

  // Storage and backups
  take('shared_storage.glusterfs.{volume_name,brick_path,mount_point}', 'storage.gluster.*'),
  // The legacy format lacks these keys, but an operator who is asked for one will add it to this section.
  take('shared_storage.glusterfs.{arbiter,accept_replica_2}', 'storage.gluster.*'),
  translate('shared_storage.glusterfs.replica_count', {'storage.gluster.replica_count': to.replicas}),
  ...ignore('fixed', 'shared_storage.glusterfs.directories', 'shared_storage.backup.items'),
  check('fixed', 'shared_storage.type', to.checkOnly('glusterfs')),
  check('fixed', 'shared_storage.glusterfs.volume_type', to.checkOnly('replica')),
  ...ignore(
    'fixed',
    'shared_storage.glusterfs.options."performance.cache-size"',
    'shared_storage.glusterfs.options."cluster.self-heal-daemon"',
  ),
  translate('shared_storage.glusterfs.options."network.ping-timeout"', {
    'storage.gluster.ping_timeout': to.pingTimeout,
  }),
  translate('shared_storage.backup.enabled', {'backup.at': to.disableIfFalse}),
  take('shared_storage.backup.path', 'backup.path'),
  translate('shared_storage.backup.schedule.full_backup', {'backup.at': to.timeOfDay}),
  translate('shared_storage.backup.retention.daily', {'backup.keep': to.same}),
  translate('shared_storage.backup.schedule.incremental', {'backup.every': site.backupFrequency}),
  take('shared_storage.backup.retention.weekly', 'backup.keep_weekly'),
  take('shared_storage.backup.retention.monthly', 'backup.keep_monthly'),

  // Database and Redis: `enabled` is read with the switches of the controllers.
  translate('{database,redis,web_services}.enabled', {}),
  translate('high_availability.keepalived.enabled', {}),
  translate('database.mariadb.root_password', {'database.password': to.same}),
  translate('database.mariadb.databases[].password', {
    'slurm.db_password': to.passwordOf('slurm_acct_db'),
    'database.auth_password': to.passwordOf('auth_portal'),
  }),
  check('translated', 'database.mariadb.databases[].name', to.checkDatabase),
  translate('database.mariadb.databases[].user', {}),
  take('database.mariadb.config.innodb_buffer_pool_size', 'database.buffer_pool', to.megaOrGiga),
  check('fixed', 'database.mariadb.config.max_connections', to.checkSameAs('500', 'database.options.max_connections')),
  ...ignore(
    'fixed',
    'database.type',
    'database.mariadb.{version,sst_user,sst_password}',
    'database.mariadb.{galera,config}.**',
  ),
  translate('redis.type', {'redis.mode': to.redisMode}),
  translate('redis.cluster.cluster_mode', {'redis.mode': to.redisMode}),
  take('redis.cluster.password', 'redis.password'),
  take('redis.cluster.cluster_node_timeout', 'redis.cluster.node_timeout'),
  take('redis.cluster.maxmemory', 'redis.maxmemory', to.redisMemory),
  check('fixed', 'redis.cluster.port', to.checkSameAs('6379')),
  ...ignore('fixed', 'redis.cluster.{replicas,nodes,appendonly,appendfsync,maxmemory_policy}'),

  // Slurm
  check('translated', 'slurm_config.install_path', to.checkInstallation),
  check('translated', 'slurm_config.state_save_location', to.checkStateLocation),
  translate('slurm_config.accounting.storage_type', {'slurm.accounting': to.accounting}),
  take('slurm_config.partitions[].{name,default,max_time}', 'slurm.partitions[].*'),
  translate('slurm_config.partitions[].nodes', {'slurm.partitions[].nodes': to.partitionNodes}),
  take('slurm_config.partitions[].{max_nodes}', 'slurm.partitions[].*', site.maxNodes),
  take('slurm_config.partitions[].{state,exclusive,priority_tier,qos}', 'slurm.partitions[].*'),
  ...named('slurm_config.scheduler', 'slurm.options', {max_job_count: 'MaxJobCount', max_array_size: 'MaxArraySize'}),
  ...named('slurm_config', 'slurm.options', {reboot_program: 'RebootProgram'}),
  check('fixed', 'slurm_config.scheduler.type', to.checkSameAs('sched/backfill', 'slurm.options.SchedulerType')),
  ...ignore('own-words', 'slurm_config.scheduling.**'),
  ...ignore('fixed', 'slurm_config.partitions[].gres', 'slurm_config.{version,config_path,log_path,spool_path}'),
  ...ignore('fixed', 'slurm_config.{multi_master,scheduler,accounting,build_options,sandbox_path}.**'),
  translate('cgroup.enabled', {'slurm.process_tracking': to.choose('cgroup', 'linuxproc')}),
  ...named('cgroup', 'slurm.cgroup', {
    constrain_ram: 'ConstrainRAMSpace',
    constrain_cores: 'ConstrainCores',
    constrain_swap: 'ConstrainSwapSpace',
    constrain_devices: 'ConstrainDevices',
    allowed_ram_percent: 'AllowedRAMSpace',
    allowed_swap_percent: 'AllowedSwapSpace',
  }),

  // Web, sign-in, monitoring
  translate('web.public_url', {'web.domain': to.nameOfUrl, 'web.public_addresses': to.addressOfUrl}),
  translate('web.ssl.mode', {'web.tls.mode': to.tlsMode}),
  translate('web.ssl.domain', {'web.domain': to.textOrNone}),
  translate('web.ssl.email', {'web.tls.acme.email': to.textOrNone}),
  take('web_services.{session_secret,jwt_secret}', 'web.*'),
  ...ignore('fixed', 'web_services.**', 'web.{user_uid,user_gid}'),
  translate('sso.{enabled,type}', {}),
  translate('sso.oidc.{issuer,client_id,client_secret,scopes}', {'web.oidc.*': to.ifOidc}),
  translate('sso.attribute_mapping.username', {'web.oidc.claim': to.ifOidc, 'web.saml.attribute': site.ifSaml}),
  translate('sso.saml.idp_metadata_url', {'web.saml.metadata_url': site.ifSaml}),
  translate('sso.saml.idp.{sso_url,certificate}', {'web.saml.*': site.ifSaml}),
  translate('sso.saml.sp.entity_id', {'web.saml.entity_id': site.ifSaml}),
  translate('sso.attribute_mapping.groups', {'web.groups.claim': site.ifEnabled('sso', to.textOrNone)}),
  translate('sso.group_permissions.*', {
    'web.groups.roles.*': site.ifEnabled('sso', (rights) => ([rights].flat().includes('admin') ? 'admin' : 'user')),
  }),
  ...ignore('fixed', 'sso.**'),
  ...ignore('fixed', 'saml.**'),
  take('security.jwt.secret_key', 'web.jwt_secret'),
  take('monitoring.grafana.admin_password', 'web.grafana_password'),
  take('monitoring.prometheus.{enabled}', 'web.metrics.prometheus'),
  take('monitoring.prometheus.retention_days', 'web.metrics.retention_days'),
  ...ignore('fixed', 'monitoring.{prometheus,grafana,node_exporter,mariadb_exporter,redis_exporter}.**'),
  translate('monitoring.alerting.enabled', {}),
  translate('monitoring.alerting.channels[].{type,smtp_host,smtp_port,from,to}', {
    'alerts.channels[].*': site.channelSetting,
  }),
  translate('monitoring.alerting.channels[].webhook_url', {'alerts.channels[].url': site.channelSetting}),
  translate('monitoring.alerting.rules[].threshold', {
    'thresholds.disk_warning_percent': (value, {old, path}) =>
      old.at(...path.slice(0, -1), 'alert') === 'HighDisk' ? value : undefined,
  }),
  // Every incident raises an alert, and a Slack webhook already determines its channel.
  ...ignore('fixed', 'monitoring.alerting.**'),
  ...ignore('own-words', 'mail_alerts.**'),

  // Users, software, the rest
  translate('users.slurm_uid', {'accounts.slurm.uid': to.same}),
  translate('users.slurm_gid', {'accounts.slurm.gid': to.same}),
  translate('users.munge_uid', {'accounts.munge.uid': to.same}),
  translate('users.munge_gid', {'accounts.munge.gid': to.same}),
  ...ignore('fixed', 'users.{admin_user,slurm_user,munge_user}'),
  take('users.cluster_users[].username', 'users[].name'),
  take('users.cluster_users[].{uid,gid,groups}', 'users[].*'),
  take('users.cluster_users[].default_account', 'users[].account'),
  ...ignore('unread', 'users.**'),
  ...ignore('fixed', 'security.munge.key_rotation_days', 'security.selinux.**', 'security.jwt.**'),
  ...ignore('site', 'container_support.{docker,singularity}.**'),
  translate('container_support.apptainer.{master_images_path,node_local_path,sif_deployment_mode,enabled}', {
    files: site.images,
  }),
  ...ignore('own-words', 'container_support.apptainer.node_type_images.**'),
  ...ignore('site', 'container_support.**'),
  translate('installation.install_mpi', {'software.mpi': site.installsMpi}),
  check('translated', 'installation.install_apptainer', site.apptainerAdvice),
  ...ignore('seen', 'gpu_computing.{nvidia,amd}.{enabled,nodes}'),
  // The legacy scripts used the directory if it existed, and the Internet otherwise.
  translate('installation.offline_package_dir', {
    'packages.offline': to.ifOffline,
    'packages.offline_optional': (value, context) => to.ifOffline(value, context) && true,
  }),
  translate('installation.offline_mode', {}),
  ...ignore('own-words', 'mpi_support.**'),
  ...ignore('unread', 'installation.**', 'clustering.**', 'high_availability.{auto_recovery,keepalived}.**'),

  // Files for a single head node. If there is a user name, the password belongs to Slurm's database account.
  translate('database.username', {}),
  {
    ...translate('database.password', {
      'database.password': to.administratorPassword,
      'slurm.db_password': to.slurmPassword,
    }),
    fate: 'taken',
  },
  translate('high_availability.controller_ha.virtual_ip', {'network.vip': to.textOrNone}),
  ...ignore('fixed', 'high_availability.controller_ha.**'),
  translate('database.backup_schedule', {'backup.at': to.timeOfDay}),
  translate('backup_and_recovery.database_backup.enabled', {'backup.at': to.disableIfFalse}),
  translate('backup_and_recovery.database_backup.schedule', {'backup.at': to.timeOfDay}),
  translate('backup_and_recovery.database_backup.{retention_days,retention}', {'backup.keep': to.same}),
  translate('backup_and_recovery.database_backup.{path,backup_path,destination}', {'backup.path': to.textOrNone}),
  // The nightly backup includes the configuration.
  translate('backup_and_recovery.config_backup.**', {}),
  ...ignore('fixed', 'backup_and_recovery.**', 'database.{host,port,database_name,replication}.**'),
  ...named('custom_scripts', 'slurm.options', {prolog: 'Prolog', epilog: 'Epilog'}),
  ...ignore('own-words', '{job_accounting,custom_scripts,license_management}.**'),
  ...ignore('site', 'power_management.{ipmi,wake_on_lan}.**'),
  translate('power_management.enabled', {}),
  ...named(
    'power_management',
    'slurm.options',
    {
      idle_timeout: 'SuspendTime',
      resume_program: 'ResumeProgram',
      suspend_program: 'SuspendProgram',
      suspend_timeout: 'SuspendTimeout',
    },
    site.ifEnabled('power_management', site.setting),
  ),
  ...ignore('own-words', 'power_management.**'),
  ...ignore('site', '{authentication,environment_modules,parallel_filesystems,performance_tuning}.**'),
  ...ignore('site', '{high_performance_networking,security_hardening,logging,gpu_computing,security}.**'),
  ...ignore('site', 'shared_storage.{nfs_server,mount_points}.**', 'monitoring.**'),
  ...ignore('site', 'network.{dns_servers,gateway,domain_search,dns}.**'),
  ...ignore('fixed', '{comments,documentation,metadata,validation}.**', 'cluster_info.description'),
];

function take(keys: string, target: string, convert: to.Convert = to.same): Rule {
  return {keys: keyPattern(keys), fate: 'taken', targets: [{path: keyPattern(target), convert}]};
}

/** A rule without targets marks a key that another rule, or the translation of the controllers, reads. */
function translate(keys: string, targets: Readonly<Record<string, to.Convert>>): Rule {
  const each = Object.entries(targets).map(([path, convert]) => ({path: keyPattern(path), convert}));
  return {
    keys: keyPattern(keys),
    fate: 'translated',
    targets: each,
  };
}

/** A rule for a key that is not copied, but whose value must be validated. */
function check(fate: Rule['fate'], keys: string, checks: to.Convert): Rule {
  return {keys: keyPattern(keys), fate, targets: [], checks};
}

function ignore(reason: Reason, ...keys: readonly string[]): readonly Rule[] {
  return keys.map((each) => ({keys: keyPattern(each), fate: reason, targets: []}));
}

/** Rules for the keys of one section that become settings under a service's own names. */
function named(
  section: string,
  target: string,
  names: Readonly<Record<string, string>>,
  convert: to.Convert = site.setting,
): readonly Rule[] {
  return Object.entries(names).map(([key, name]) => translate(`${section}.${key}`, {[`${target}.${name}`]: convert}));
}
