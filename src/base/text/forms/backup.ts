// The forms of the actions on backups.

import type {ActionForm} from '../../core/action-form.ts';

export const backupForms = [
  {
    id: 'backup',
    title: {en: 'back up now', ko: '지금 백업'},
    explain: {
      en: 'Back up the databases and configuration now, without downtime. With backup.repository, also back up the volume, Redis and the Slurm state.',
      ko: '데이터베이스와 설정을 서비스 중단 없이 지금 백업합니다. backup.repository가 있으면 볼륨, Redis, Slurm 상태도 백업합니다.',
    },
    danger: 'safe',
    services: ['mariadb'],
    fields: [],
  },
  {
    id: 'restore',
    title: {en: 'restore from a backup', ko: '백업에서 복원'},
    explain: {
      en: 'Restore databases, files, Redis or the Slurm state from a backup. Current databases are backed up first. The plan lists the backups.',
      ko: '백업에서 데이터베이스, 파일, Redis 또는 Slurm 상태를 복원합니다. 현재 데이터베이스는 먼저 백업합니다. 백업 목록은 계획에 표시됩니다.',
    },
    danger: 'destructive',
    services: ['mariadb'],
    fields: [
      {
        name: 'from',
        kind: 'text',
        title: {
          en: 'dump name, snapshot ID or latest (default: the newest dump for databases, else the newest snapshot)',
          ko: '덤프 이름, 스냅샷 ID 또는 latest(기본: 데이터베이스는 최신 덤프, 그 밖에는 최신 스냅샷)',
        },
        required: false,
      },
      {name: 'database', kind: 'text', title: {en: 'only this database', ko: '이 데이터베이스만'}, required: false},
      {
        name: 'host',
        kind: 'controller',
        title: {en: 'controller that stores the backup', ko: '백업이 저장된 컨트롤러'},
        required: false,
      },
      {
        name: 'path',
        kind: 'text',
        title: {en: 'file or directory on the volume', ko: '볼륨의 파일 또는 디렉터리'},
        required: false,
      },
      {
        name: 'service',
        kind: 'text',
        title: {en: 'mariadb, redis or slurm', ko: 'mariadb, redis 또는 slurm'},
        required: false,
      },
    ],
  },
] as const satisfies readonly ActionForm[];
