// The help of the commands that move, repair, back up or restore a service.

import type {HelpTable} from './command-help.ts';

export const operationsHelp: HelpTable = {
  'failover-vip': {
    summary: {en: 'move the VIP to another controller', ko: 'VIP를 다른 컨트롤러로 이동'},
    examples: ['failover-vip', 'failover-vip --to server2'],
  },
  'takeover-slurm': {
    summary: {en: 'make a standby slurmctld active', ko: '대기 slurmctld를 활성으로 전환'},
    examples: ['takeover-slurm --to server2'],
  },
  'switch-redis': {examples: ['switch-redis --to server3']},
  'align-primary': {
    summary: {en: 'put the VIP and the active slurmctld on one host', ko: 'VIP와 활성 slurmctld를 한 서버에 배치'},
    examples: ['align-primary', 'align-primary --to server1'],
  },
  'bootstrap-galera': {
    summary: {en: 'recover Galera when it has no Primary component', ko: 'Primary 컴포넌트가 없는 Galera 복구'},
    examples: ['bootstrap-galera --dry-run', 'bootstrap-galera'],
  },
  'compare-galera': {examples: ['compare-galera']},
  'resolve-split-brain': {examples: ['resolve-split-brain', 'resolve-split-brain --keep server1']},
  'heal-gluster': {
    summary: {en: 'start stopped bricks and heal the Gluster volume', ko: '중지된 브릭 시작과 Gluster 볼륨 자가 복구'},
    examples: ['heal-gluster', 'heal-gluster --full'],
  },
  'settle-gluster-entry': {
    summary: {en: 'resolve a Gluster file in split-brain', ko: '스플릿 브레인 상태인 Gluster 파일 해결'},
    examples: ['settle-gluster-entry --path /home/kim/data.csv --keep server1'],
  },
  'replace-brick': {examples: ['replace-brick --host server3']},
  'repair-vip': {
    summary: {en: 'repair a duplicate, missing or orphaned VIP', ko: '중복되거나 없어진 VIP 복구'},
    examples: ['repair-vip --dry-run', 'repair-vip'],
  },
  backup: {
    summary: {en: 'make, list or verify backups', ko: '백업 실행, 목록 표시, 검증'},
    inputs: {
      'verify|list': {
        en: 'verify the newest dumps and snapshot by a test restore, or list the snapshots; omit it to make a backup',
        ko: '최신 덤프와 스냅샷을 시험 복원으로 검증(verify) 또는 스냅샷 목록 표시(list). 생략하면 백업 실행',
      },
    },
    examples: ['backup', 'backup list', 'backup verify'],
  },
  restore: {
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
  'move-slurm-state': {
    summary: {en: "move Slurm's state to other storage", ko: 'Slurm 상태를 다른 스토리지로 이동'},
    examples: ['move-slurm-state --dry-run'],
  },
  'restore-slurm-state': {
    summary: {en: 'start Slurm from an older saved state', ko: '이전에 저장된 상태로 Slurm 시작'},
    examples: ['restore-slurm-state --dry-run'],
  },
  'slurm-node': {
    summary: {en: 'drain, resume or reboot compute nodes', ko: '계산 노드 drain, resume, 재부팅'},
    inputs: {
      '--why': {
        en: 'reason that sinfo shows for drain and reboot; --reason goes to the audit log instead',
        ko: 'drain과 reboot에서 sinfo에 표시할 이유. --reason은 감사 로그에 기록됨',
      },
    },
    examples: ["slurm-node --nodes node001 --mode drain --why 'bad DIMM'", 'slurm-node --nodes node001 --mode resume'],
  },
  'slurm-job': {examples: ['slurm-job --job 1234 --mode hold', 'slurm-job --job 1234 --mode limit --time 12h']},
  'slurm-reservation': {
    examples: [
      "slurm-reservation --name class --mode create --nodes 'node[001-004]' --time 2h --users kim",
      'slurm-reservation --name class --mode delete',
    ],
  },
  'acknowledge-lost-jobs': {examples: ['acknowledge-lost-jobs --dry-run', 'acknowledge-lost-jobs']},
  silence: {examples: ['silence --hours 2 --host server2', 'silence --hours 0']},
  'test-alerts': {examples: ['test-alerts']},
  'reset-web-password': {examples: ['reset-web-password --user admin']},
};
