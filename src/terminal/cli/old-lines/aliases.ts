// The vocabulary of the legacy shell scripts: their file names, their options, and their names for services and phases.

import type {Text} from '../../../base/core/message.ts';
import {t} from '../../../base/text/phrases/command-line.ts';

/** What a legacy script or option means now. */
export type Meaning =
  /** Replaced by other arguments, in which `=` stands for the given value. `command` goes before all options. */
  | {readonly becomes: readonly string[]; readonly command?: readonly string[]}
  /** Accepted and ignored. The text explains why on stderr; it is null if the option asks for the default behaviour. */
  | {readonly accepted: Text | null}
  /**
   * Rejected, with an explanation and what to do instead. `refused` marks options that would have
   * deleted data, which exit with 77 instead of 64.
   */
  | {readonly explanation: Text; readonly instead: Text; readonly refused?: true};

export type OldWord = {
  /** The current commands and legacy scripts that accept it. */
  readonly of: readonly string[];
  /** An option, or a positional argument of a legacy script. */
  readonly word: string;
  /** Set if it takes a value. With a list, the entry applies only to those values. */
  readonly value?: true | readonly string[];
  readonly means: Meaning;
};

export type OldScript = {
  readonly names: readonly string[];
  readonly means: Meaning;
  /** The exit codes that callers of the script rely on. Default: those of the current command. */
  readonly exits?: 'always 0' | '0 or 1';
};

const changing = ['setup', 'start', 'stop', 'test', 'backup', 'restore'];
const phaseScripts = [
  'phase0_storage.sh',
  'phase1_database.sh',
  'phase2_redis.sh',
  'phase3_slurm.sh',
  'phase4_keepalived.sh',
  'phase5_web.sh',
];
const images = t('container images are distributed through the files section of the configuration file');

const backupPhase = {
  explanation: t(
    'the backup phase of the legacy scripts no longer exists; it only checked that the backup scripts were installed',
  ),
  instead: 'hpcha-tui backup',
};

export const oldWords: readonly OldWord[] = [
  {of: changing, word: '--auto-confirm', means: {becomes: ['--yes']}},
  {
    of: ['setup', 'start'],
    word: '--force',
    means: {accepted: t('--force has no effect: each run compares everything and changes only what differs')},
  },
  {
    of: ['stop'],
    word: '--force',
    means: {accepted: t('--force has no effect: every service is given time to stop cleanly')},
  },
  {
    of: ['stop'],
    word: '--keep-data',
    means: {accepted: t('--keep-data has no effect: no data is deleted, and start mounts the volume again')},
  },
  {
    of: ['setup', 'start'],
    word: '--skip-ssl',
    means: {
      accepted: t('--skip-ssl has no effect: the portal always uses HTTPS, by default with a self-signed certificate'),
    },
  },
  {
    of: ['setup', 'start', 'stop'],
    word: '--reset-all',
    means: {
      refused: true,
      explanation: t(
        '--reset-all would delete data, which hpcha-tui never does; running setup again repairs what differs',
      ),
      instead: t('run hpcha-tui setup; to restore a backup, run hpcha-tui restore'),
    },
  },
  {
    of: ['setup', 'start', 'stop'],
    word: '--reset-db',
    means: {
      refused: true,
      explanation: t('--reset-db would delete the databases, which hpcha-tui never does'),
      instead: t('to restore a backup, run hpcha-tui restore'),
    },
  },
  {
    of: ['setup', 'start', 'stop'],
    word: '--reset-redis',
    means: {
      refused: true,
      explanation: t('--reset-redis would delete the Redis data, which hpcha-tui never does'),
      instead: t('hpcha-tui start --phase 3 repairs Redis and keeps its keys'),
    },
  },
  {
    of: ['setup', 'start', 'stop'],
    word: '--reset-gluster',
    means: {
      refused: true,
      explanation: t('--reset-gluster would delete the files of the volume, which hpcha-tui never does'),
      instead: t('hpcha-tui replace-brick --host HOST rebuilds one failed brick from the other replicas'),
    },
  },
  {of: ['start'], word: '--phase', value: ['backup'], means: backupPhase},
  {of: ['start_multihead.sh'], word: '--phase', value: ['7'], means: backupPhase},
  {
    of: ['start'],
    word: '--phase',
    value: ['8', 'containers'],
    means: {
      explanation: t('--phase {phase}: the phase must be a number from 0 to 7', {
        phase: '=',
      }),
      instead: t(
        'hpcha-tui help start lists the phases. To distribute container images (phase 8 of the legacy scripts), list them under files and run hpcha-tui setup',
      ),
    },
  },
  {
    of: ['start'],
    word: '--phase',
    value: ['9', 'software'],
    means: {
      explanation: t('--phase {phase}: the phase must be a number from 0 to 7', {
        phase: '=',
      }),
      instead: t(
        'hpcha-tui help start lists the phases. To install MPI or Apptainer (phase 9 of the legacy scripts), set them under software and run hpcha-tui setup',
      ),
    },
  },
  // Skipping a phase that no longer exists has no effect.
  {
    of: ['setup', 'start'],
    word: '--skip-phase',
    value: ['backup', '8', 'containers', '9', 'software'],
    means: {accepted: null},
  },
  {of: ['start_multihead.sh'], word: '--skip-phase', value: ['7'], means: {accepted: null}},

  {of: ['status', 'health', 'test'], word: '--all-nodes', means: {accepted: null}},
  {of: ['status_multihead.sh'], word: '--json', means: {becomes: ['--format', 'json']}},
  {of: ['test'], word: '--test', value: ['all'], means: {becomes: ['--all']}},
  {of: ['web_health_check.sh'], word: '--output', value: true, means: {becomes: ['--format', '=']}},

  {of: ['parser.py'], word: 'validate', means: {becomes: [], command: ['config', 'check']}},
  {of: ['parser.py', 'validate_config.py'], word: '--validate', means: {becomes: [], command: ['config', 'check']}},
  {of: ['parser.py'], word: '--get', value: true, means: {becomes: [], command: ['config', 'get', '=']}},
  {of: ['parser.py'], word: 'get-value', value: true, means: {becomes: [], command: ['config', 'get', '=']}},
  {of: ['parser.py'], word: '--get-vip', means: {becomes: [], command: ['config', 'get', 'network.vip']}},
  {
    of: ['parser.py'],
    word: '--list-controllers',
    means: {becomes: [], command: ['config', 'get', 'nodes.controllers']},
  },
  {
    of: ['parser.py'],
    word: '--service',
    value: true,
    means: {
      explanation: t('the services of each controller are listed in its entry in the configuration file'),
      instead: 'hpcha-tui config get nodes.controllers',
    },
  },
  {
    of: ['parser.py'],
    word: '--current',
    means: {
      explanation: t('hpcha-tui behaves the same on every controller'),
      instead: 'hpcha-tui config get nodes.controllers',
    },
  },

  {of: ['backup'], word: '--compress', means: {accepted: null}},
  {of: ['backup'], word: '--verify', means: {accepted: null}},
  {
    of: ['backup'],
    word: '--backup-dir',
    value: true,
    means: {
      explanation: t('the backup directory is configured in the file: set backup.path to {path}', {path: '='}),
      instead: t('hpcha-tui start --phase 2, then hpcha-tui backup'),
    },
  },
  {
    of: ['backup'],
    word: '--retention',
    value: true,
    means: {
      explanation: t('the number of backups to keep is configured in the file: set backup.keep to {count}', {
        count: '=',
      }),
      instead: t('hpcha-tui start --phase 2, then hpcha-tui backup'),
    },
  },
  {
    of: ['backup'],
    word: '--services',
    value: true,
    means: {
      explanation: t(
        'a local backup always contains the databases, the configuration and the Slurm state; Redis and the Gluster volume are backed up only to backup.repository',
      ),
      instead: 'hpcha-tui backup',
    },
  },
  {of: ['restore'], word: '--list', means: {becomes: ['--dry-run']}},
  {of: ['restore'], word: '--latest', means: {accepted: null}},
  {of: ['restore'], word: '--force', means: {becomes: ['--yes']}},
  {
    of: ['restore'],
    word: '--backup-path',
    value: true,
    means: {
      explanation: t(
        'a backup is identified by its timestamp and controller; backups made by the legacy scripts cannot be restored',
      ),
      instead: t(
        'list the backups with hpcha-tui restore --dry-run, then run hpcha-tui restore --from NAME --host HOST',
      ),
    },
  },
  {
    of: ['restore'],
    word: '--services',
    value: true,
    means: {
      explanation: t(
        '--services is not supported: restore one database with --database, or one service with --service',
      ),
      instead: 'hpcha-tui restore --database NAME',
    },
  },
  {of: ['db_backup.sh'], word: '--type', value: ['full'], means: {accepted: null}},
  {
    of: ['db_backup.sh'],
    word: '--type',
    value: ['incremental'],
    means: {
      explanation: t('incremental database backups are not supported; every backup is a full backup'),
      instead: 'hpcha-tui backup',
    },
  },

  // How a service is started is now decided from its observed state.
  {of: phaseScripts, word: '--bootstrap', means: {accepted: null}},
  {of: phaseScripts, word: '--join', means: {accepted: null}},
  {of: phaseScripts, word: '--mode', value: true, means: {accepted: null}},
  {of: phaseScripts, word: '--controller', means: {accepted: null}},
  {of: phaseScripts, word: '--dbd', means: {accepted: null}},
  {of: phaseScripts, word: '--compute', means: {accepted: null}},
  {
    of: ['start_all_services.sh', 'start.sh'],
    word: '--mock',
    means: {
      explanation: t('there are no mock services; the lab runs the real services on this host'),
      instead: 'hpcha-tui lab up',
    },
  },
  {of: ['install_slurm.py'], word: '-c', value: true, means: {becomes: ['--config', '=']}},
];

export const oldScripts: readonly OldScript[] = [
  {names: ['setup_cluster_full_multihead.sh'], means: {becomes: ['setup']}, exits: '0 or 1'},
  {names: ['start_multihead.sh'], means: {becomes: ['start']}, exits: '0 or 1'},
  {names: ['stop_multihead.sh'], means: {becomes: ['stop']}, exits: '0 or 1'},
  {names: ['status_multihead.sh'], means: {becomes: ['status']}, exits: 'always 0'},
  {names: ['test_cluster.sh'], means: {becomes: ['test']}, exits: '0 or 1'},
  {names: ['web_health_check.sh'], means: {becomes: ['health']}, exits: '0 or 1'},
  {
    names: ['cluster_info.sh', 'auto_discovery.sh', 'check_nodes.sh', 'check_all_nodes.py', 'health_check.sh'],
    means: {becomes: ['status']},
  },
  {names: ['parser.py', 'validate_config.py'], means: {becomes: ['config', 'check']}, exits: '0 or 1'},
  {
    names: ['node_add.sh'],
    means: {
      explanation: t('the node command updates both the configuration file and the cluster'),
      instead: 'hpcha-tui node add HOST --address IP --like OTHER',
    },
  },
  {
    names: ['node_remove.sh'],
    means: {
      explanation: t('the node command updates both the configuration file and the cluster'),
      instead: 'hpcha-tui node remove HOST',
    },
  },
  {names: ['backup.sh', 'db_backup.sh'], means: {becomes: ['backup']}},
  {names: ['restore.sh'], means: {becomes: ['restore']}},
  {
    names: ['redis_backup.sh', 'redis_restore.sh'],
    means: {
      explanation: t('Redis is part of every snapshot in backup.repository'),
      instead: 'hpcha-tui backup; hpcha-tui restore --service redis',
    },
  },
  ...phaseScripts.map(
    (name, index): OldScript => ({names: [name], means: {becomes: ['start', '--phase', String(index + 1)]}}),
  ),
  {
    names: ['wait_for_slurmctld.sh'],
    means: {
      explanation: t('the exit code of status shows whether Slurm is ready'),
      instead: 'until hpcha-tui status --service slurm; do sleep 2; done',
    },
  },
  {
    names: ['setup_ssh_passwordless_multihead.sh', 'quick_sudo_setup.sh'],
    means: {
      explanation: t('setup installs the SSH key on hosts that lack it, and prompts for the sudo password if needed'),
      instead: 'hpcha-tui setup',
    },
  },
  {names: ['setup_time_sync.sh'], means: {becomes: ['start', '--phase', '0']}},
  {
    names: [
      'prepare_offline_packages.sh',
      'setup_cluster_full_multihead_offline.sh',
      'setup_cluster_full_multihead_offline_smart.sh',
      'deploy_to_compute_node.sh',
      'verify_offline_deployment.sh',
    ],
    means: {
      explanation: t('for offline installation, create a package bundle and set packages.offline to its directory'),
      instead: 'hpcha-tui bundle --release 22.04 --output offline_packages; hpcha-tui setup',
    },
  },
  {
    names: ['deploy_apptainers.sh', 'sync_apptainers_to_nodes.sh', 'phase8_containers.sh'],
    means: {explanation: images, instead: t('list them under files, then run hpcha-tui setup')},
  },
  {
    names: ['start_license_update.sh'],
    means: {
      explanation: t('licence files are distributed through the files section of the configuration file'),
      instead: t('list them under files, then run hpcha-tui setup'),
    },
  },
  {names: ['start_all_services.sh'], means: {becomes: ['start']}},
  {names: ['stop_all_services.sh'], means: {becomes: ['stop']}},
  {names: ['start.sh', 'setup_web_services.sh', 'setup_nginx.sh'], means: {becomes: ['start', '--phase', '6']}},
  {names: ['stop.sh'], means: {becomes: ['stop', '--service', 'web']}},
  {
    names: ['setup_letsencrypt.sh'],
    means: {
      explanation: t('the certificate is configured with web.domain and web.tls.mode: acme'),
      instead: 'hpcha-tui start --phase 6',
    },
  },
  {
    names: ['generate_env_files.sh'],
    means: {
      explanation: t('the web services are configured in the web section of the configuration file'),
      instead: 'hpcha-tui start --phase 6',
    },
  },
  {
    names: ['start_slurm_cluster.sh', 'sync_config_to_nodes.sh', 'configure_slurm_from_yaml.py'],
    means: {becomes: ['start', '--phase', '4']},
  },
  {names: ['install_slurm.py', 'setup_cluster_full.sh'], means: {becomes: ['setup']}},
  {names: ['generate_config.py'], means: {becomes: ['config', 'init']}},
  {names: ['galera_new_cluster'], means: {becomes: ['bootstrap-galera']}},
  {
    names: ['mysql'],
    means: {
      explanation: t('the MariaDB root account has no password; log in locally on a controller'),
      instead: 'sudo mysql',
    },
  },
];

const phaseNames = {
  ...{infrastructure: '0', storage: '1', database: '2', redis: '3', slurm: '4', keepalived: '5', web: '6'},
  ...{prepare: '0', glusterfs: '1', mariadb: '2', verify: '7'},
};
const serviceNames = {database: 'mariadb', storage: 'glusterfs'};

/** Legacy names for option values, by command and option. */
export const oldValues: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, string>>>>>> = {
  setup: {'--skip-phase': phaseNames},
  start: {
    '--phase': phaseNames,
    '--start-phase': phaseNames,
    '--end-phase': phaseNames,
    '--skip-phase': phaseNames,
  },
  stop: {'--service': serviceNames},
  status: {'--service': serviceNames},
  test: {'--test': serviceNames, '--skip-test': serviceNames},
  health: {
    '--service': {
      auth_service: 'auth',
      job_api: 'jobs',
      file_service: 'files',
      metrics_api: 'metrics',
      websocket_service: 'realtime',
      monitoring_dashboard: 'monitoring',
      admin_portal: 'admin',
    },
  },
};
