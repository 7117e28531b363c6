// The actions that back up, restore or move data.

import {defineActions} from '../../core/action-definition.ts';

export const backupActions = defineActions({
  backup: {
    title: {en: 'back up now', ko: '지금 백업'},
    explain: {
      en: 'Back up the databases and configuration now, without downtime. With backup.repository, also back up the volume, Redis and the Slurm state.',
      ko: '데이터베이스와 설정을 서비스 중단 없이 지금 백업합니다. backup.repository가 있으면 볼륨, Redis, Slurm 상태도 백업합니다.',
    },
    danger: 'safe',
    services: ['mariadb'],
    fields: {mode: {kind: 'choice', choices: ['verify', 'list']}},
    help: {
      summary: {en: 'make, list or verify backups', ko: '백업 실행, 목록 표시, 검증'},
      inputs: {
        'verify|list': {
          en: 'verify the newest dumps and snapshot by a test restore, or list the snapshots; omit it to make a backup',
          ko: '최신 덤프와 스냅샷을 시험 복원으로 검증(verify) 또는 스냅샷 목록 표시(list). 생략하면 백업 실행',
        },
      },
      examples: ['backup', 'backup list', 'backup verify'],
    },
  },
  restore: {
    title: {en: 'restore from a backup', ko: '백업에서 복원'},
    explain: {
      en: 'Restore databases, files, Redis or the Slurm state from a backup. Current databases are backed up first. The plan lists the backups.',
      ko: '백업에서 데이터베이스, 파일, Redis 또는 Slurm 상태를 복원합니다. 현재 데이터베이스는 먼저 백업합니다. 백업 목록은 계획에 표시됩니다.',
    },
    danger: 'destructive',
    services: ['mariadb'],
    // `from` and `database` become arguments of a script that runs as root, so both are restricted to plain names.
    fields: {
      from: {
        kind: 'text',
        title: {
          en: 'dump name, snapshot ID or latest (default: the newest dump for databases, else the newest snapshot)',
          ko: '덤프 이름, 스냅샷 ID 또는 latest(기본: 데이터베이스는 최신 덤프, 그 밖에는 최신 스냅샷)',
        },
        accepts: /^(\d{8}T\d{6}Z|latest|(?!20\d\d[01]\d[0-3]\d)[0-9a-f]{8})$/,
        problem: {
          en: 'not a valid backup name or snapshot ID; use a name such as 20261218T023000Z; restore --dry-run lists the backups',
          ko: '올바른 백업 이름이나 스냅샷 ID가 아닙니다. 20261218T023000Z 같은 이름을 쓰십시오. 목록은 restore --dry-run에 표시됩니다',
        },
      },
      database: {
        kind: 'text',
        title: {en: 'only this database', ko: '이 데이터베이스만'},
        accepts: /^[A-Za-z0-9_][A-Za-z0-9_-]{0,63}$/,
        problem: {en: 'use only letters, digits, _ and -', ko: '영문자, 숫자, _, -만 쓸 수 있습니다'},
      },
      host: {kind: 'controller', title: {en: 'controller that stores the backup', ko: '백업이 저장된 컨트롤러'}},
      path: {kind: 'text', title: {en: 'file or directory on the volume', ko: '볼륨의 파일 또는 디렉터리'}},
      service: {kind: 'text', title: {en: 'mariadb, redis or slurm', ko: 'mariadb, redis 또는 slurm'}},
    },
    help: {
      summary: {en: 'restore databases, files or the whole cluster', ko: '데이터베이스, 파일 또는 클러스터 전체 복원'},
      inputs: {
        '--all': {
          en: 'rebuild the whole cluster on freshly installed hosts from backup.repository, or from the dump that --from names',
          ko: '새로 설치한 서버에 backup.repository 또는 --from으로 지정한 덤프로 클러스터 전체를 복원',
        },
      },
      examples: [
        'restore --dry-run',
        'restore --database slurm_acct_db',
        'restore --path /mnt/glusterfs/home/kim/thesis',
        'restore --all',
      ],
    },
  },
  'restore-slurm-state': {
    title: {en: "restore Slurm's state", ko: 'Slurm 상태 복원'},
    explain: {
      en: 'Start Slurm from an older generation of its saved state if the latest one is corrupt. The plan lists what will be lost.',
      ko: '마지막으로 저장된 상태가 손상되었을 때 이전 세대의 상태로 Slurm을 시작합니다. 무엇이 유실되는지는 계획에 표시됩니다.',
    },
    danger: 'destructive',
    services: ['slurm'],
    fields: {
      generation: {
        kind: 'text',
        title: {en: 'generation (default: the second newest)', ko: '세대(기본: 마지막 직전 저장)'},
      },
    },
    help: {
      summary: {en: 'start Slurm from an older saved state', ko: '이전에 저장된 상태로 Slurm 시작'},
      examples: ['restore-slurm-state --dry-run'],
    },
  },
  'move-slurm-state': {
    title: {en: "move Slurm's state", ko: 'Slurm 상태 이동'},
    explain: {
      en: "Move Slurm's state to the directory that storage.slurm_state names. Running jobs continue. To roll back, restore the previous value and run this again.",
      ko: 'Slurm 상태를 storage.slurm_state가 가리키는 디렉터리로 옮깁니다. 실행 중인 작업은 계속됩니다. 롤백하려면 이전 값으로 되돌린 뒤 다시 실행하십시오.',
    },
    danger: 'disruptive',
    services: ['slurm'],
    fields: {},
    help: {
      summary: {en: "move Slurm's state to other storage", ko: 'Slurm 상태를 다른 스토리지로 이동'},
      examples: ['move-slurm-state --dry-run'],
    },
  },
});
