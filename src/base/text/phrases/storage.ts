// The Korean translations of the phrases about the site's file systems and the disk quotas.

import {definePhrases} from '../../core/message-catalogue.ts';

export const storagePhrases = definePhrases(() => ({
  'the directories of groups need the Gluster volume': '그룹 디렉터리에는 Gluster 볼륨이 필요합니다',
  'with root_squash, the controllers cannot measure the home directories':
    'root_squash에서는 컨트롤러가 홈 디렉터리의 사용량을 측정할 수 없습니다',
  'set the quotas on the file server instead': '대신 파일 서버에서 쿼터를 설정하십시오',
  'install the measurement of the disk usage': '디스크 사용량 측정 설치',
  'set the disk quotas': '디스크 쿼터 설정',
  'the disk usage on {host} was not read: {why}': '{host}의 디스크 사용량을 읽지 못했습니다: {why}',
  'the measurement on {host} failed: {why}': '{host}에서 측정에 실패했습니다: {why}',
  'No controller has measured the disk usage. That starts a minute after setup, unless the homes have root_squash.':
    '디스크 사용량을 측정한 컨트롤러가 없습니다. 측정은 setup 1분 뒤에 시작되며, 홈이 root_squash이면 측정하지 않습니다.',
  owner: '소유자',
  'owner type': '구분',
  user: '사용자',
  group: '그룹',
  usage: '사용량',
  quota: '쿼터',
  files: '파일 수',
  'usage (GiB)': '사용량(GiB)',
  'quota (GiB)': '쿼터(GiB)',
  'Disk usage': '디스크 사용량',
  'These are the latest measurements, whatever the period of the report.':
    '보고 기간과 관계없이 가장 최근에 측정한 값입니다.',
  enforced: '강제',
  measured: '측정 시각',
  '{path} is listed twice': '{path}이(가) 두 번 지정되었습니다',
  'a mount on {path} would overlap {other}': '{path}에 마운트하면 {other}와(과) 겹칩니다',
  'choose another mount point': '다른 마운트 지점을 지정하십시오',
  'options has no effect without source, because the site mounts this file system':
    'source가 없으면 사이트에서 직접 마운트하므로 options는 적용되지 않습니다',
  'add source and type, or remove options': 'source와 type을 추가하거나 options를 지우십시오',
  "with root_squash, the controllers cannot read the users' files to back them up":
    'root_squash에서는 컨트롤러가 사용자 파일을 읽을 수 없어 백업할 수 없습니다',
  'export the file system to the controllers with no_root_squash, or back it up on the file server':
    '컨트롤러에는 no_root_squash로 내보내거나 파일 서버에서 백업하십시오',
  'backups run on the controllers, which do not have this mount':
    '백업은 컨트롤러에서 실행되지만 컨트롤러에는 이 마운트가 없습니다',
  'add its file system to storage.mounts': '해당 파일 시스템을 storage.mounts에 추가하십시오',
  'every host must be able to write to {path}': '모든 호스트가 {path}에 쓸 수 있어야 합니다',
  'set hosts: all and read_only: false for {path}': '{path}에 hosts: all과 read_only: false를 지정하십시오',
  "Slurm's state must be in a directory below the mount point, because that directory may be renamed":
    'Slurm 상태 디렉터리는 이름이 바뀔 수 있으므로 마운트 지점의 하위 디렉터리여야 합니다',
  'use a path such as {path}': '{path} 같은 경로를 사용하십시오',
  'root on every controller must be able to write to {path}': '모든 컨트롤러의 root가 {path}에 쓸 수 있어야 합니다',
  'use a file system that the controllers mount read-write, without root_squash':
    '컨트롤러가 root_squash 없이 읽기·쓰기로 마운트하는 파일 시스템을 사용하십시오',
  '{path} is neither on the Gluster volume nor on a file system in storage.mounts':
    '{path}이(가) Gluster 볼륨에도, storage.mounts의 파일 시스템에도 있지 않습니다',
  'the repository must not be on {path}, which it backs up': '저장소를 백업 대상인 {path}에 둘 수 없습니다',
  '{path} is not on a file system in storage.mounts that the controllers mount':
    '{path}이(가) 컨트롤러가 마운트하는 storage.mounts의 파일 시스템에 있지 않습니다',
  'write a directory on the Gluster volume relative to its mount point, such as {example}':
    'Gluster 볼륨의 디렉터리는 {example}처럼 마운트 지점 기준의 상대 경로로 쓰십시오',
  "mount the site's file systems": '사이트 파일 시스템 마운트',
  'mount {source} on {path}': '{source}을(를) {path}에 마운트',
  'write a file on each controller and measure fsync': '각 컨트롤러에서 파일을 쓰고 fsync 시간 측정',
  'read those files on every host': '모든 호스트에서 해당 파일 읽기',
  'replace the files by renaming': '이름 변경으로 파일 교체',
  'measure how late the renamed files are seen': '교체된 파일이 보이기까지의 지연 측정',
  'delete the test files': '테스트 파일 삭제',
  "move Slurm's state from {from} to {to}": 'Slurm 상태를 {from}에서 {to}(으)로 이동',
  'Nothing. Running jobs continue, but no job can be submitted during the copy. If the copy fails, Slurm starts again from {from}.':
    '없습니다. 실행 중인 작업은 계속되지만 복사하는 동안에는 작업을 제출할 수 없습니다. 복사에 실패하면 Slurm이 {from}에서 다시 시작됩니다.',
  'wait until {path} is seen as a link': '{path}이(가) 링크로 보일 때까지 대기',
  'check both state directories': '두 상태 디렉터리 확인',
  'storage.mounts: the mounts, their /etc/fstab lines and all files on them':
    'storage.mounts의 마운트, 해당 /etc/fstab 항목, 그 안의 모든 파일',
  'test {path}': '{path} 테스트',
}));
