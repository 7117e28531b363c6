// Korean for the answers to command lines of the replaced scripts (src/cli/old-lines/aliases.ts).

import type {PlanTexts} from '../../core/message.ts';

const accepted: PlanTexts = {
  '--force has no effect: each run compares everything and changes only what differs':
    '--force는 효과가 없습니다. 실행할 때마다 전체를 비교해 다른 부분만 바꿉니다',
  '--force has no effect: each service gets the time that it needs to stop':
    '--force는 효과가 없습니다. 서비스마다 정상 종료될 때까지 기다립니다',
  '--keep-data has no effect: no data is deleted, and start mounts the volume again':
    '--keep-data는 효과가 없습니다. 데이터는 삭제되지 않으며, start를 실행하면 볼륨이 다시 마운트됩니다',
  '--skip-ssl has no effect: browsers always get https, with a certificate of its own':
    '--skip-ssl은 효과가 없습니다. 브라우저 접속은 항상 https이며 인증서는 자동으로 만들어집니다',
};

const deleting: PlanTexts = {
  '--reset-all would delete data, which hpcha-tui never does; running setup again repairs what differs':
    '--reset-all은 데이터를 삭제하는 옵션이라 지원하지 않습니다. setup을 다시 실행하면 설정과 다른 부분이 복구됩니다',
  'hpcha-tui setup; a saved copy comes back with: hpcha-tui restore':
    'hpcha-tui setup, 백업 복원은 hpcha-tui restore를 실행하십시오',
  '--reset-db would delete the databases, which hpcha-tui never does':
    '--reset-db는 데이터베이스를 삭제하는 옵션이라 지원하지 않습니다',
  'hpcha-tui restore puts a saved copy back': '백업을 복원하려면 hpcha-tui restore를 실행하십시오',
  '--reset-redis would delete the keys of Redis, which hpcha-tui never does':
    '--reset-redis는 Redis의 키를 삭제하는 옵션이라 지원하지 않습니다',
  'hpcha-tui start --phase 3 repairs Redis and keeps its keys':
    'hpcha-tui start --phase 3을 실행하면 키를 유지한 채 Redis가 복구됩니다',
  '--reset-gluster would delete the files of the volume, which hpcha-tui never does':
    '--reset-gluster는 볼륨의 파일을 삭제하는 옵션이라 지원하지 않습니다',
  'hpcha-tui replace-brick --host HOST fills one lost brick from the others':
    '손실된 브릭 하나를 다른 브릭에서 다시 채우려면 hpcha-tui replace-brick --host HOST를 실행하십시오',
};

const phases: PlanTexts = {
  'the phase backup only looked whether the scripts of the backup are there':
    'backup 단계는 백업 스크립트가 있는지만 확인하던 단계입니다',
  '--phase {phase}: a phase is a number from 0 to 7, and hpcha-tui copies no container images':
    '--phase {phase}: 단계는 0부터 7까지이며, hpcha-tui는 컨테이너 이미지를 배포하지 않습니다',
  '--phase {phase}: a phase is a number from 0 to 7, and hpcha-tui installs neither MPI nor apptainer':
    '--phase {phase}: 단계는 0부터 7까지이며, hpcha-tui는 MPI와 apptainer를 설치하지 않습니다',
  'apt-get install openmpi-bin apptainer, on each node':
    '노드마다 apt-get install openmpi-bin apptainer를 실행하십시오',
  '{flag} {phase}: a phase is a number from 0 to 7': '{flag} {phase}: 단계는 0부터 7까지의 숫자입니다',
  '--skip-phase leaves nothing to do': '--skip-phase로 모든 단계가 제외되어 실행할 것이 없습니다',
};

const tests: PlanTexts = {
  '--skip-test leaves nothing to do': '--skip-test로 모든 테스트가 제외되어 실행할 것이 없습니다',
  '--test and --skip-test exclude each other': '--test와 --skip-test는 함께 쓸 수 없습니다',
  '--all and --test exclude each other': '--all과 --test는 함께 쓸 수 없습니다',
  '{*path} cannot be written': '{path}에 쓸 수 없습니다',
};

const file: PlanTexts = {
  'which controllers run a service stands beside each controller in the file':
    '서비스별 컨트롤러는 설정 파일의 각 컨트롤러 항목에 있습니다',
  'it makes no difference on which controller hpcha-tui runs': 'hpcha-tui는 어느 컨트롤러에서 실행해도 결과가 같습니다',

  'the certificate is a setting: web.domain, and web.tls with mode acme':
    '인증서는 설정 파일의 web.domain과 web.tls(mode acme)로 지정합니다',
  'the settings of the web services stand in the file, under web': '웹 서비스 설정은 설정 파일의 web에 있습니다',
};

const copies: PlanTexts = {
  'where copies lie is a setting: write {*path} under backup.path in the file':
    '백업 위치는 설정 파일에서 지정합니다. backup.path에 {path}을(를) 적으십시오',
  'how many copies are kept is a setting: write {count} under backup.keep in the file':
    '보관할 백업 개수는 설정 파일에서 지정합니다. backup.keep에 {count}을(를) 적으십시오',
  'hpcha-tui start --phase 2, then hpcha-tui backup':
    'hpcha-tui start --phase 2를 실행한 다음 hpcha-tui backup을 실행하십시오',
  'a copy always holds the databases, the settings and the state of Slurm, and neither Redis nor Gluster':
    '백업에는 항상 데이터베이스, 설정, Slurm 상태가 모두 들어가며 Redis와 Gluster 데이터는 들어가지 않습니다',
  'a copy is named by its time and its controller, and copies of the old scripts cannot be read':
    '백업은 시각과 컨트롤러로 지정하며, 이전 스크립트로 만든 백업은 읽을 수 없습니다',
  'hpcha-tui restore --dry-run lists them, hpcha-tui restore --from NAME --host HOST takes one':
    '목록은 hpcha-tui restore --dry-run, 복원은 hpcha-tui restore --from NAME --host HOST를 실행하십시오',
  'only databases are put back, all or one': '데이터베이스만 복원할 수 있습니다(전체 또는 하나)',
  'every copy is a full one': '모든 백업은 전체 백업입니다',
};

const others: PlanTexts = {
  'there are no mock services: a lab on this machine runs the real ones':
    'mock 서비스는 없습니다. 이 서버에 시험 환경(lab)을 만들면 실제 서비스가 실행됩니다',
  'status says by its exit code whether Slurm is ready': 'Slurm이 준비되었는지는 status의 종료 코드로 알 수 있습니다',
  'setup brings the key to machines that know none yet, and asks for the password of sudo where it is needed':
    '키가 없는 서버에는 setup이 키를 등록하며, sudo 비밀번호도 필요할 때 물어봅니다',
  'packages are collected in a folder, which the file names as packages.offline':
    '패키지를 폴더에 모은 뒤 설정 파일의 packages.offline에 적습니다',
  'hpcha-tui copies no container images to the nodes': 'hpcha-tui는 컨테이너 이미지를 노드에 배포하지 않습니다',
  'hpcha-tui copies no licence files to the nodes': 'hpcha-tui는 라이선스 파일을 노드에 배포하지 않습니다',
  'scp LICENCE node001:, or a path on the shared volume':
    'scp LICENCE node001: 명령으로 복사하거나 공유 볼륨에 두십시오',
  'root of the database has no password and logs in on the controller itself':
    '데이터베이스의 root는 비밀번호 없이 컨트롤러에서 직접 로그인합니다',
};

export const oldLineTexts: PlanTexts = {
  ...accepted,
  ...deleting,
  ...phases,
  ...tests,
  ...file,
  ...copies,
  ...others,
};
