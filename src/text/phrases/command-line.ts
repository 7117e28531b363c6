// The phrases of the code that reads the command line. It has a `t` of its own, so that `--help` and `status --keep` start
// without the whole catalogue.

import {definePhrases, phraseMaker} from '../../core/message.ts';

export const commandLineTexts = definePhrases(() => ({
  'did you mean {word}?': '혹시 {word}입니까?',
  'there is no such file': '그런 파일이 없음',
  '{flag} is needed: {title}': '{flag} 옵션이 필요합니다: {title}',
  '{flag} {value}: expected a number': '{flag} {value}: 숫자를 입력하십시오',
  '{given}: one of {names}': '{given}: 선택 가능: {names}',
  'one of {names}': '선택 가능: {names}',
  'there is no terminal to ask on: {question}': '터미널이 없어 입력을 받을 수 없습니다: {question}',
  'answer by flags: --yes, and --confirm NAME --reason TEXT where the plan asks for them':
    '--yes를 붙이고, 계획이 요구하면 --confirm NAME --reason TEXT도 붙이십시오',
  "unknown command '{name}'": '알 수 없는 명령입니다: {name}',
  'hpcha-tui --help lists the commands': '명령 목록: hpcha-tui --help',
  'cancelled; nothing was changed': '취소했습니다. 아무것도 변경하지 않았습니다',
  '--force has no effect: each run compares everything and changes only what differs':
    '--force는 효과가 없습니다. 실행할 때마다 전체를 비교해 다른 부분만 바꿉니다',
  '--force has no effect: each service gets the time that it needs to stop':
    '--force는 효과가 없습니다. 서비스마다 정상 종료될 때까지 기다립니다',
  '--keep-data has no effect: no data is deleted, and start mounts the volume again':
    '--keep-data는 효과가 없습니다. 데이터는 삭제되지 않으며, start를 실행하면 볼륨이 다시 마운트됩니다',
  '--skip-ssl has no effect: browsers always get https, with a certificate of its own':
    '--skip-ssl은 효과가 없습니다. 브라우저 접속은 항상 https이며 인증서는 자동으로 만들어집니다',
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
  'which controllers run a service stands beside each controller in the file':
    '서비스별 컨트롤러는 설정 파일의 각 컨트롤러 항목에 있습니다',
  'it makes no difference on which controller hpcha-tui runs': 'hpcha-tui는 어느 컨트롤러에서 실행해도 결과가 같습니다',
  'the certificate is a setting: web.domain, and web.tls with mode acme':
    '인증서는 설정 파일의 web.domain과 web.tls(mode acme)로 지정합니다',
  'the settings of the web services stand in the file, under web': '웹 서비스 설정은 설정 파일의 web에 있습니다',
  'where copies lie is a setting: write {path} under backup.path in the file':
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
  'the command node changes the file and the cluster together': 'node 명령이 파일과 클러스터를 함께 바꿉니다',
  'Redis is part of every snapshot in backup.repository': 'Redis는 backup.repository의 모든 스냅샷에 포함됩니다',
  'one of: {names}': '다음 중 하나: {names}',
  'the word {word} is not understood here': '여기서는 {word}(이)라는 말을 쓰지 않습니다',
  'hpcha-tui {command} --help lists its flags': 'hpcha-tui {command} --help로 플래그를 볼 수 있습니다',
  '{flag} was given twice: it takes one value': '{flag}이(가) 두 번 지정되었습니다. 값은 하나만 줄 수 있습니다',
  'for several values, run the command once for each': '값이 여럿이면 값마다 명령을 한 번씩 실행하십시오',
  'several files were given ({files}), and only the console takes more than one':
    '파일이 여럿 지정되었습니다({files}). 둘 이상은 콘솔에서만 쓸 수 있습니다',
  '--watch can only look, and this changes something': '--watch는 보기만 할 수 있는데 이 명령은 무언가를 바꿉니다',
  'leave out --watch; an alias or a script may have added it':
    '--watch를 빼십시오. alias나 스크립트가 덧붙였을 수 있습니다',
  'no flag may stand before it; nothing was done': '앞에 플래그를 둘 수 없습니다. 아무것도 하지 않았습니다',
  'name one; an alias or a script may have added the other':
    '하나만 지정하십시오. alias나 스크립트가 다른 하나를 덧붙였을 수 있습니다',
  'at most 500 characters': '500자 이하여야 합니다',
}));

export const {t} = phraseMaker(commandLineTexts);
