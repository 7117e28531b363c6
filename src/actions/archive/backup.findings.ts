// The refusals and notices about backup and restore.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const backupRecords = defineFindings({
  BackupNowhere: refusal({
    en: [
      'No database is Synced in a Primary component, so a backup could be out of date.',
      'Recover Galera first with hpcha-tui bootstrap-galera or hpcha-tui start.',
    ],
    ko: [
      'Primary 컴포넌트에서 Synced인 데이터베이스가 없어 백업 내용이 최신이 아닐 수 있습니다.',
      '먼저 hpcha-tui bootstrap-galera 또는 hpcha-tui start로 Galera를 복구하십시오.',
    ],
  }),
  BackupLeftOut: notice({
    en: [
      'The databases on {hosts} are not Synced or could not be read, so no backup is made there.',
      'Run hpcha-tui status to see why.',
    ],
    ko: [
      '{hosts}의 데이터베이스는 Synced가 아니거나 조회하지 못해 백업하지 않습니다.',
      'hpcha-tui status로 원인을 확인하십시오.',
    ],
  }),
  DumpPasswordNotConfigured: notice({
    en: [
      'The secrets in the database dumps are encrypted with a password that only the controllers have, so they cannot be restored after all controllers have failed.',
      'Set backup.password, run hpcha-tui setup, and keep a copy of the configuration file outside the cluster.',
    ],
    ko: [
      '데이터베이스 덤프의 비밀 값이 컨트롤러에만 있는 비밀번호로 암호화되므로, 모든 컨트롤러가 고장 나면 복원할 수 없습니다.',
      'backup.password를 지정하고 hpcha-tui setup을 실행한 뒤, 설정 파일의 사본을 클러스터 밖에 보관하십시오.',
    ],
  }),
  BackupNoneToVerify: refusal({
    en: ['No controller whose database is Synced has a backup to verify.', 'Run hpcha-tui backup first.'],
    ko: ['데이터베이스가 Synced인 컨트롤러에 검증할 백업이 없습니다.', '먼저 hpcha-tui backup을 실행하십시오.'],
  }),
  BackupNoRepository: refusal({
    en: [
      'restic snapshots need backup.repository and backup.password.',
      'Add them to the configuration, then run hpcha-tui start --phase 2.',
    ],
    ko: [
      'restic 스냅샷에는 backup.repository와 backup.password가 필요합니다.',
      '설정에 추가한 뒤 hpcha-tui start --phase 2를 실행하십시오.',
    ],
  }),
  RestoreNowhere: refusal({
    en: [
      'No database on {hosts} is Synced in a Primary component. A restore needs a running cluster.',
      'Run hpcha-tui start or hpcha-tui bootstrap-galera first.',
    ],
    ko: [
      '{hosts}에 Primary 컴포넌트에서 Synced인 데이터베이스가 없습니다. 복원하려면 클러스터가 실행 중이어야 합니다.',
      '먼저 hpcha-tui start 또는 hpcha-tui bootstrap-galera를 실행하십시오.',
    ],
  }),
  RestoreNoCopy: refusal({
    en: [
      'No backup was found on {hosts} (name: {name}).',
      'Choose one from the table, if it lists any. For a backup that you copied there by hand, pass --host too.',
    ],
    ko: [
      '{hosts}에서 백업을 찾지 못했습니다(이름: {name}).',
      '표에 백업이 있으면 그중에서 고르십시오. 직접 복사해 둔 백업은 --host도 함께 지정하면 찾습니다.',
    ],
  }),
  RestorePathInNoSnapshot: refusal({
    en: [
      'No snapshot has {path} (snapshots searched: {count}).',
      'Check the spelling. The path must not lead through a symbolic link.',
    ],
    ko: [
      '{path}이(가) 들어 있는 스냅샷이 없습니다(검색한 스냅샷: {count}개).',
      '철자를 확인하십시오. 경로에 심볼릭 링크가 있으면 안 됩니다.',
    ],
  }),
  RestorePathNotInSnapshot: refusal({
    en: ['Snapshot {id} does not have {path}.', 'Omit --from to search all snapshots.'],
    ko: ['스냅샷 {id}에는 {path}이(가) 없습니다.', '--from을 빼면 모든 스냅샷을 검색합니다.'],
  }),
  RestoreNotBare: refusal({
    en: [
      'These hosts already have a database or a volume, so a full restore is not possible.',
      'Restore only what is missing, with --service, --database or --path.',
    ],
    ko: [
      '이 호스트에는 이미 데이터베이스나 볼륨이 있어 전체 복원을 할 수 없습니다.',
      '--service, --database, --path로 필요한 것만 복원하십시오.',
    ],
  }),
});
