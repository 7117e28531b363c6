// Every documented command line of the legacy scripts, with its expected outcome.

/** The expected outcome of one line, without the leading `hpcha-tui`. */
export type OldLine = {
  readonly old: string;
} & (
  | /** The line of today that is carried out; `same`: today's spelling already. */ {readonly today: string}
  /** The line is rejected, and the hint contains this text. */
  | {readonly answer: string; readonly exitCode: 64 | 77 | 1}
);

export type Row = {
  readonly row: string;
  readonly lines: readonly OldLine[];
};

const same = (line: string): OldLine => ({old: line, today: line});
const answered = (old: string, answer: string, exitCode: 64 | 77 | 1 = 64): OldLine => ({old, answer, exitCode});

export const rows: readonly Row[] = [
  {row: 'setup', lines: [{old: './setup_cluster_full_multihead.sh', today: 'setup'}]},
  {
    row: 'setup --config',
    lines: [
      same('setup --config a.yaml'),
      {old: 'setup_cluster_full_multihead.sh --config a.yaml', today: 'setup --config a.yaml'},
    ],
  },
  {
    row: 'setup FILE.yaml',
    lines: [
      {old: 'setup a.yaml', today: 'setup --config a.yaml'},
      {old: 'setup_cluster_full_multihead.sh ../a.yml --dry-run', today: 'setup --config ../a.yml --dry-run'},
    ],
  },
  {row: 'setup --dry-run', lines: [same('setup --dry-run')]},
  {row: 'setup --skip-base, --skip-multihead', lines: [same('setup --skip-base'), same('setup --skip-multihead')]},
  {
    row: '--auto-confirm',
    lines: [
      {old: 'setup --auto-confirm', today: 'setup --yes'},
      {old: 'cluster/start_multihead.sh --auto-confirm', today: 'start --yes'},
    ],
  },
  {row: 'start', lines: [{old: './cluster/start_multihead.sh', today: 'start'}]},
  {row: 'start --phase 0 to 6', lines: ['0', '1', '2', '3', '4', '5', '6'].map((n) => same(`start --phase ${n}`))},
  {
    row: 'start --phase 7',
    lines: [same('start --phase 7'), answered('start_multihead.sh --phase 7', 'hpcha-tui backup', 1)],
  },
  {
    row: 'start --phase 8, 9',
    lines: [
      answered('start --phase 8', 'list them under files'),
      answered('start --phase=9', 'set them under software'),
    ],
  },
  {
    row: 'start --phase by name',
    lines: [
      ...['infrastructure', 'storage', 'database', 'redis', 'slurm', 'keepalived', 'web'].map((name, n) => ({
        old: `start --phase ${name}`,
        today: `start --phase ${n}`,
      })),
      answered('start --phase backup', 'hpcha-tui backup'),
      answered('start --phase containers', 'list them under files'),
      answered('start --phase software', 'set them under software'),
      {old: 'start --start-phase=storage --end-phase slurm', today: 'start --start-phase=1 --end-phase 4'},
    ],
  },
  {row: 'start --start-phase, --end-phase', lines: [same('start --start-phase 1 --end-phase 4')]},
  {
    row: 'start --skip-phase',
    lines: [
      same('start --skip-phase 2 --skip-phase 3'),
      {old: 'start --skip-phase web --skip-phase backup --skip-phase 8', today: 'start --skip-phase 6'},
      {old: 'start_multihead.sh --skip-phase 6 --skip-phase 7', today: 'start --skip-phase 6'},
    ],
  },
  {row: 'start --force', lines: [{old: 'start --force', today: 'start'}]},
  {row: 'start --skip-ssl', lines: [{old: 'start --skip-ssl --dry-run', today: 'start --dry-run'}]},
  {
    row: '--reset-*',
    lines: [
      answered('setup --reset-all', 'hpcha-tui restore', 77),
      answered('start --yes --reset-db', 'hpcha-tui restore', 77),
      answered('start --reset-redis', 'hpcha-tui start --phase 3', 77),
      answered('start --reset-gluster', 'hpcha-tui replace-brick', 77),
      answered('setup_cluster_full_multihead.sh --reset-all --auto-confirm', 'hpcha-tui restore', 1),
    ],
  },
  {row: 'stop', lines: [{old: './cluster/stop_multihead.sh', today: 'stop'}]},
  {
    row: 'stop --service',
    lines: [
      ...['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived', 'web'].map((name) => same(`stop --service ${name}`)),
      {old: 'stop --service database', today: 'stop --service mariadb'},
      {old: 'stop --service=storage', today: 'stop --service=glusterfs'},
    ],
  },
  {row: 'stop --auto-confirm', lines: [{old: 'stop --auto-confirm', today: 'stop --yes'}]},
  {row: 'stop --force', lines: [{old: 'stop --force', today: 'stop'}]},
  {row: 'stop --keep-data', lines: [{old: 'stop --keep-data', today: 'stop'}]},
  {row: 'status', lines: [{old: './cluster/status_multihead.sh', today: 'status'}]},
  {row: 'status --all', lines: [same('status --all')]},
  {
    row: 'status --service',
    lines: [
      ...['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived', 'web', 'host'].map((name) =>
        same(`status --service ${name}`),
      ),
      {old: 'status --service database', today: 'status --service mariadb'},
    ],
  },
  {
    row: '--all-nodes',
    lines: [
      {old: 'status --all-nodes', today: 'status'},
      {old: 'cluster_info.sh --all-nodes', today: 'status'},
      {old: 'web_health_check.sh --all-nodes', today: 'health'},
    ],
  },
  {
    row: 'status --format json',
    lines: [same('status --format json'), {old: 'status_multihead.sh --format json', today: 'status --format json'}],
  },
  {row: 'status --format compact, full', lines: [same('status --format compact'), same('status --format full')]},
  {row: 'status --watch, --no-color', lines: [same('status --watch --no-color')]},
  {row: 'test --all', lines: [same('test --all'), {old: 'test_cluster.sh --all', today: 'test --all'}]},
  {
    row: 'test without a flag, --test all',
    lines: [same('test'), {old: 'test_cluster.sh', today: 'test'}, {old: 'test --test all', today: 'test --all'}],
  },
  {
    row: 'test --test',
    lines: ['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived', 'web', 'backup'].map((name) =>
      same(`test --test ${name}`),
    ),
  },
  {
    row: 'test --skip-test, --report',
    lines: [same('test --skip-test web --skip-test backup'), same('test --report /tmp/report.txt')],
  },
  {row: 'health', lines: [{old: './cluster/utils/web_health_check.sh', today: 'health'}]},
  {
    row: 'health --output json',
    lines: [same('health --output json'), {old: 'web_health_check.sh --output json', today: 'health --format json'}],
  },
  {
    row: 'health --format',
    lines: ['table', 'json', 'compact'].map((format) => same(`health --format ${format}`)),
  },
  {row: 'health --service dashboard', lines: [same('health --service dashboard')]},
  {
    row: 'health --service, the old names',
    lines: Object.entries({
      auth_service: 'auth',
      job_api: 'jobs',
      file_service: 'files',
      metrics_api: 'metrics',
      websocket_service: 'realtime',
      monitoring_dashboard: 'monitoring',
      admin_portal: 'admin',
    }).map(([old, today]) => ({old: `health --service ${old}`, today: `health --service ${today}`})),
  },
  {row: 'health --timeout, --verbose', lines: [same('health --timeout 5 --verbose')]},
  {
    row: 'other scripts that look',
    lines: [
      ...['cluster_info.sh', 'auto_discovery.sh', 'check_nodes.sh', 'check_all_nodes.py'].map((old) => ({
        old,
        today: 'status',
      })),
      {old: 'health_check.sh --json', today: 'status --json'},
    ],
  },
  {
    row: 'checking the file',
    lines: [
      {old: 'parser.py a.yaml validate', today: 'config check --config a.yaml'},
      {old: 'parser.py a.yaml --validate', today: 'config check --config a.yaml'},
      {old: 'validate_config.py a.yaml', today: 'config check --config a.yaml'},
    ],
  },
  {
    row: 'reading the file',
    lines: [
      {old: 'parser.py a.yaml --get network.vip', today: 'config get network.vip --config a.yaml'},
      {old: 'parser.py a.yaml get-value network.vip', today: 'config get network.vip --config a.yaml'},
      {old: 'parser.py a.yaml --get-vip', today: 'config get network.vip --config a.yaml'},
      {old: 'parser.py a.yaml --list-controllers', today: 'config get nodes.controllers --config a.yaml'},
      answered('parser.py a.yaml --service redis', 'hpcha-tui config get', 1),
      answered('parser.py a.yaml --current', 'hpcha-tui config get', 1),
    ],
  },
  {row: 'node_add.sh', lines: [answered('node_add.sh --service slurm --ip 10.0.0.9', 'hpcha-tui node add')]},
  {
    row: 'node_remove.sh',
    lines: [answered('node_remove.sh --service slurm --ip 10.0.0.9', 'hpcha-tui node remove')],
  },
  {row: 'backup.sh', lines: [{old: 'backup.sh', today: 'backup'}]},
  {row: 'backup --compress, --verify', lines: [{old: 'backup.sh --compress --verify', today: 'backup'}]},
  {
    row: 'backup --backup-dir, --retention',
    lines: [
      answered('backup.sh --backup-dir /srv/b', 'hpcha-tui backup'),
      answered('backup --retention 7', 'hpcha-tui backup'),
    ],
  },
  {row: 'backup --services', lines: [answered('backup.sh --services mariadb,redis', 'hpcha-tui backup')]},
  {row: 'restore --list', lines: [{old: 'restore.sh --list', today: 'restore --dry-run'}]},
  {
    row: 'restore --latest, --backup-path',
    lines: [
      {old: 'restore.sh --latest', today: 'restore'},
      answered('restore.sh --backup-path /var/backups/cluster/1', 'hpcha-tui restore --from NAME --host HOST'),
    ],
  },
  {
    row: 'restore --services, --force',
    lines: [
      answered('restore.sh --services mariadb', 'hpcha-tui restore --database NAME'),
      {old: 'restore --force', today: 'restore --yes'},
    ],
  },
  {
    row: 'copies of one service',
    lines: [
      {old: 'db_backup.sh --type full', today: 'backup'},
      answered('db_backup.sh --type incremental', 'hpcha-tui backup'),
      answered('redis_backup.sh --type rdb', 'hpcha-tui backup'),
      answered('redis_restore.sh', '--service redis'),
    ],
  },
  {
    row: 'a script for each phase',
    lines: [
      {old: 'cluster/setup/phase0_storage.sh --config a.yaml', today: 'start --phase 1 --config a.yaml'},
      {old: 'phase1_database.sh --bootstrap', today: 'start --phase 2'},
      {old: 'phase1_database.sh --join', today: 'start --phase 2'},
      {old: 'phase2_redis.sh --mode cluster', today: 'start --phase 3'},
      {old: 'phase3_slurm.sh --controller --dbd --compute', today: 'start --phase 4'},
      {old: 'phase4_keepalived.sh', today: 'start --phase 5'},
      {old: 'phase5_web.sh', today: 'start --phase 6'},
    ],
  },
  {
    row: 'wait_for_slurmctld.sh',
    lines: [answered('wait_for_slurmctld.sh 30 2', 'until hpcha-tui status --service slurm')],
  },
  {
    row: 'first contact',
    lines: [
      answered('setup_ssh_passwordless_multihead.sh a.yaml', 'hpcha-tui setup'),
      answered('quick_sudo_setup.sh', 'hpcha-tui setup'),
    ],
  },
  {row: 'setup_time_sync.sh', lines: [{old: 'setup_time_sync.sh a.yaml', today: 'start --phase 0 --config a.yaml'}]},
  {
    row: 'without the Internet',
    lines: [
      'prepare_offline_packages.sh --all',
      'setup_cluster_full_multihead_offline.sh --offline-packages d',
      'setup_cluster_full_multihead_offline_smart.sh',
      'deploy_to_compute_node.sh',
      'verify_offline_deployment.sh',
    ].map((old) => answered(old, 'hpcha-tui setup')),
  },
  {
    row: 'container images',
    lines: ['deploy_apptainers.sh --update', 'sync_apptainers_to_nodes.sh', 'phase8_containers.sh --mode update'].map(
      (old) => answered(old, 'list them under files'),
    ),
  },
  {row: 'licences', lines: [answered('start_license_update.sh --config a.yaml --all', 'list them under files')]},
  {
    row: 'all services',
    lines: [
      {old: 'start_all_services.sh', today: 'start'},
      {old: 'stop_all_services.sh', today: 'stop'},
      {old: 'start.sh', today: 'start --phase 6'},
      {old: 'stop.sh', today: 'stop --service web'},
      answered('start.sh --mock', 'hpcha-tui lab up'),
    ],
  },
  {
    row: 'setting up the web services',
    lines: [
      {old: 'setup_web_services.sh', today: 'start --phase 6'},
      {old: 'setup_nginx.sh', today: 'start --phase 6'},
      answered('setup_letsencrypt.sh hpc.example.org a@example.org', 'hpcha-tui start --phase 6'),
      answered('generate_env_files.sh', 'hpcha-tui start --phase 6'),
    ],
  },
  {
    row: 'setting up Slurm',
    lines: [
      {old: 'start_slurm_cluster.sh', today: 'start --phase 4'},
      {old: 'sync_config_to_nodes.sh', today: 'start --phase 4'},
      {old: 'configure_slurm_from_yaml.py --dry-run', today: 'start --phase 4 --dry-run'},
    ],
  },
  {
    row: 'single head',
    lines: [
      {old: 'install_slurm.py -c a.yaml', today: 'setup --config a.yaml'},
      {old: 'setup_cluster_full.sh', today: 'setup'},
      {old: 'generate_config.py', today: 'config init'},
    ],
  },
  // System programs, which hpcha-tui neither replaces nor shadows.
  {row: 'sinfo, squeue, systemctl and the like', lines: []},
  {row: 'mysql -u root -p', lines: [answered('mysql -u root -psecret', 'sudo mysql')]},
  {row: 'galera_new_cluster', lines: [{old: 'galera_new_cluster', today: 'bootstrap-galera'}]},
  // The phases write these logs under the same names.
  {row: 'cat /var/log/multihead_cluster/phase2_mariadb.log', lines: []},
  // The web services handle these themselves (test/portal).
  {row: 'curl -k https://VIP/api/auth/health', lines: []},
];
