// Korean translations of the phrases in src/actions/archive, keyed by their English template.

import {definePhrases} from '../../core/message-catalogue.ts';

export const actionsArchivePhrases = definePhrases(() => ({
  'take a snapshot of the cluster': '클러스터 스냅샷 생성',
  'check the host key of the SFTP server': 'SFTP 서버의 호스트 키 확인',
  'the newest snapshot': '최신 스냅샷',
  'snapshot {id}': '스냅샷 {id}',
  'snapshot {id} of {time}': '스냅샷 {id}({time})',
  'The snapshots could not be listed.': '스냅샷 목록을 읽지 못했습니다.',
  snapshot: '스냅샷',
  time: '시각',
  'file size': '파일 크기',
  modified: '수정 시각',
  content: '내용',
  whole: '전체',
  partial: '일부 누락',
  'verify the databases of the snapshot': '스냅샷의 데이터베이스 검증',
  'list the latest snapshots': '최근 스냅샷 목록',
  'verify the newest backups': '최신 백업 검증',
  'verify the latest snapshot': '최신 스냅샷 검증',
  'open the restic repository': 'restic 저장소 열기',
  'install restic': 'restic 설치',
  'write the snapshot script, units and keys': '스냅샷 스크립트, 유닛, 키 파일 생성',
  'configure the snapshot timer': '스냅샷 타이머 설정',
  'restore {database} from {name}': '{database}을(를) {name} 시점으로 복원',
  'Nothing, because these hosts hold no cluster yet. Jobs that were pending in the snapshot will run.':
    '아직 클러스터가 없는 호스트이므로 없음. 스냅샷 당시 대기 중이던 작업은 실행됩니다.',
  'restore the data': '데이터 복원',
  'check that this is the snapshot that was fetched': '가져온 스냅샷과 같은지 확인',
  'fetch the snapshot': '스냅샷 가져오기',
  '--from {id}: not a valid snapshot ID': '--from {id}: 올바른 스냅샷 ID가 아닙니다',
  'use only one of --path, --service and --database': '--path, --service, --database 중 하나만 지정하십시오',
  'start the Slurm controllers': 'Slurm 컨트롤러 시작',
  'Jobs submitted after the snapshot are terminated, and jobs that were pending in the snapshot run again. The current state is kept next to the restored one.':
    '스냅샷 이후에 제출된 작업은 종료되고, 스냅샷 당시 대기 중이던 작업은 다시 실행됩니다. 현재 상태는 복원한 상태 옆에 보관합니다.',
  'The current values of all keys that exist in the snapshot. Other keys are kept.':
    '스냅샷에 있는 키의 현재 값. 다른 키는 유지됩니다.',
  'Everything written to {what} after {name}. The current data is backed up first, and can be restored in the same way.':
    '{name} 이후 {what}에 기록된 데이터. 현재 데이터는 먼저 백업하며 같은 방법으로 복원할 수 있습니다.',
  'Nothing. The current file or directory is kept under another name.':
    '없음. 현재 파일이나 디렉터리는 다른 이름으로 보관합니다.',
  '--path {path}: must be a file or directory under {mount}':
    '--path {path}: {mount} 아래의 파일이나 디렉터리여야 합니다',
  '--path {path}: this path contains the Slurm state, which must be restored as a service':
    '--path {path}: Slurm 상태가 들어 있는 경로이므로 서비스 단위로 복원해야 합니다',
}));
