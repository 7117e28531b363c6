// The phrases of the command-line parser. They have their own `t`, so that `--help` and `status --keep` start without
// loading the whole catalogue.

import {createPhraseMaker, definePhrases} from '../../core/message-catalogue.ts';

export const commandLineTexts = definePhrases(() => ({
  'did you mean {word}?': '비슷한 이름: {word}',
  'file not found': '파일을 찾을 수 없습니다',
  '{flag} is required': '{flag} 옵션이 필요합니다',
  '{given} is not valid. Example: {example}': '{given}: 올바르지 않은 값입니다. 예: {example}',
  '{flag} is required: {title}': '{flag} 옵션이 필요합니다: {title}',
  '{flag} {value}: expected a number': '{flag} {value}: 숫자를 입력하십시오',
  '{given}: expected one of {names}': '{given}: 선택 가능: {names}',
  'one of {names}': '선택 가능: {names}',
  'valid values: {names}': '선택 가능: {names}',
  'input is required, but no terminal is attached: {question}': '터미널이 없어 입력을 받을 수 없습니다: {question}',
  'add --yes, and --confirm NAME --reason TEXT if the plan requires them':
    '--yes를 붙이고, 계획이 요구하면 --confirm NAME --reason TEXT도 붙이십시오',
  "unknown command '{name}'": '알 수 없는 명령입니다: {name}',
  'cancelled; nothing was changed': '취소했습니다. 아무것도 변경하지 않았습니다',
  '--force has no effect: each run compares everything and changes only what differs':
    '--force는 효과가 없습니다. 실행할 때마다 전체를 비교해 다른 부분만 바꿉니다',
  '--force has no effect: every service is given time to stop cleanly':
    '--force는 효과가 없습니다. 서비스마다 정상 종료될 때까지 기다립니다',
  '--keep-data has no effect: no data is deleted, and start mounts the volume again':
    '--keep-data는 효과가 없습니다. 데이터는 삭제되지 않으며, start를 실행하면 볼륨이 다시 마운트됩니다',
  '--skip-ssl has no effect: the portal always uses HTTPS, by default with a self-signed certificate':
    '--skip-ssl은 효과가 없습니다. 브라우저 접속은 항상 https이며 인증서는 자동으로 만들어집니다',
  '--reset-all would delete data, which hpcha-tui never does; running setup again repairs what differs':
    '--reset-all은 데이터를 삭제하는 옵션이라 지원하지 않습니다. setup을 다시 실행하면 설정과 다른 부분이 복구됩니다',
  'run hpcha-tui setup; to restore a backup, run hpcha-tui restore':
    'hpcha-tui setup, 백업 복원은 hpcha-tui restore를 실행하십시오',
  '--reset-db would delete the databases, which hpcha-tui never does':
    '--reset-db는 데이터베이스를 삭제하는 옵션이라 지원하지 않습니다',
  'to restore a backup, run hpcha-tui restore': '백업을 복원하려면 hpcha-tui restore를 실행하십시오',
  '--reset-redis would delete the Redis data, which hpcha-tui never does':
    '--reset-redis는 Redis의 키를 삭제하는 옵션이라 지원하지 않습니다',
  'hpcha-tui start --phase 3 repairs Redis and keeps its keys':
    'hpcha-tui start --phase 3을 실행하면 키를 유지한 채 Redis가 복구됩니다',
  '--reset-gluster would delete the files of the volume, which hpcha-tui never does':
    '--reset-gluster는 볼륨의 파일을 삭제하는 옵션이라 지원하지 않습니다',
  'hpcha-tui replace-brick --host HOST rebuilds one failed brick from the other replicas':
    '손실된 브릭 하나를 다른 브릭에서 다시 채우려면 hpcha-tui replace-brick --host HOST를 실행하십시오',
  'the backup phase of the legacy scripts no longer exists; it only checked that the backup scripts were installed':
    '이전 스크립트의 backup 단계는 더 이상 없습니다. 백업 스크립트가 있는지만 확인하던 단계입니다',
  '--phase {phase}: the phase must be a number from 0 to 7': '--phase {phase}: 단계는 0부터 7까지의 숫자여야 합니다',
  'hpcha-tui help start lists the phases. To install MPI or Apptainer (phase 9 of the legacy scripts), set them under software and run hpcha-tui setup':
    '단계 목록은 hpcha-tui help start에 있습니다. MPI나 Apptainer를 설치하려면(이전 스크립트의 9단계) software에 설정하고 hpcha-tui setup을 실행하십시오',
  '{flag} {phase}: the phase must be a number from 0 to 7': '{flag} {phase}: 단계는 0부터 7까지의 숫자여야 합니다',
  '--skip-phase excludes every selected phase': '--skip-phase로 모든 단계가 제외되어 실행할 것이 없습니다',
  'the services of each controller are listed in its entry in the configuration file':
    '서비스별 컨트롤러는 설정 파일의 각 컨트롤러 항목에 있습니다',
  'hpcha-tui behaves the same on every controller': 'hpcha-tui는 어느 컨트롤러에서 실행해도 결과가 같습니다',
  'the certificate is configured with web.domain and web.tls.mode: acme':
    '인증서는 설정 파일의 web.domain과 web.tls(mode acme)로 지정합니다',
  'the web services are configured in the web section of the configuration file':
    '웹 서비스 설정은 설정 파일의 web에 있습니다',
  'the backup directory is configured in the file: set backup.path to {path}':
    '백업 위치는 설정 파일에서 지정합니다. backup.path에 {path}을(를) 적으십시오',
  'the number of backups to keep is configured in the file: set backup.keep to {count}':
    '보관할 백업 개수는 설정 파일에서 지정합니다. backup.keep에 {count}을(를) 적으십시오',
  'hpcha-tui start --phase 2, then hpcha-tui backup':
    'hpcha-tui start --phase 2를 실행한 다음 hpcha-tui backup을 실행하십시오',
  'a local backup always contains the databases, the configuration and the Slurm state; Redis and the Gluster volume are backed up only to backup.repository':
    '로컬 백업에는 항상 데이터베이스, 설정, Slurm 상태가 들어갑니다. Redis와 Gluster 볼륨은 backup.repository에만 백업됩니다',
  'a backup is identified by its timestamp and controller; backups made by the legacy scripts cannot be restored':
    '백업은 시각과 컨트롤러로 지정하며, 이전 스크립트로 만든 백업은 읽을 수 없습니다',
  'list the backups with hpcha-tui restore --dry-run, then run hpcha-tui restore --from NAME --host HOST':
    '목록은 hpcha-tui restore --dry-run, 복원은 hpcha-tui restore --from NAME --host HOST를 실행하십시오',
  '--services is not supported: restore one database with --database, or one service with --service':
    '--services는 지원하지 않습니다. 데이터베이스 하나는 --database로, 서비스 하나는 --service로 복원하십시오',
  'incremental database backups are not supported; every backup is a full backup':
    '데이터베이스 증분 백업은 지원하지 않습니다. 모든 백업은 전체 백업입니다',
  'there are no mock services; the lab runs the real services on this host':
    'mock 서비스는 없습니다. 이 서버에 시험 환경(lab)을 만들면 실제 서비스가 실행됩니다',
  'the exit code of status shows whether Slurm is ready': 'Slurm이 준비되었는지는 status의 종료 코드로 알 수 있습니다',
  'setup installs the SSH key on hosts that lack it, and prompts for the sudo password if needed':
    '키가 없는 서버에는 setup이 키를 등록하며, sudo 비밀번호도 필요할 때 물어봅니다',
  'for offline installation, create a package bundle and set packages.offline to its directory':
    '폐쇄망 설치는 패키지 번들을 만든 뒤 그 디렉터리를 packages.offline에 지정합니다',
  'container images are distributed through the files section of the configuration file':
    '컨테이너 이미지는 설정 파일의 files 항목으로 배포합니다',
  'licence files are distributed through the files section of the configuration file':
    '라이선스 파일은 설정 파일의 files 항목으로 배포합니다',
  'list them under files, then run hpcha-tui setup': 'files에 적은 뒤 hpcha-tui setup을 실행하십시오',
  'the MariaDB root account has no password; log in locally on a controller':
    '데이터베이스의 root는 비밀번호 없이 컨트롤러에서 직접 로그인합니다',
  'the node command updates both the configuration file and the cluster':
    'node 명령이 설정 파일과 클러스터를 함께 변경합니다',
  'Redis is part of every snapshot in backup.repository': 'Redis는 backup.repository의 모든 스냅샷에 포함됩니다',
  'one of: {names}': '다음 중 하나: {names}',
  'unexpected argument {word}': '이 명령에 쓸 수 없는 인수입니다: {word}',
  '--format nagios cannot be used with --json or --watch': '--format nagios는 --json이나 --watch와 함께 쓸 수 없습니다',
  'see hpcha-tui {command} --help': 'hpcha-tui {command} --help를 참고하십시오',
  '{flag} was given twice, but it takes only one value':
    '{flag}이(가) 두 번 지정되었습니다. 값은 하나만 줄 수 있습니다',
  'for several values, run the command once for each': '값이 여럿이면 값마다 명령을 한 번씩 실행하십시오',
  'several configuration files were given ({files}), but only the console accepts more than one':
    '설정 파일이 여러 개 지정되었습니다({files}). 둘 이상은 콘솔에서만 쓸 수 있습니다',
  '--watch is read-only, but this command makes changes':
    '--watch는 보기 전용이므로 변경을 수행하는 이 명령과 함께 쓸 수 없습니다',
  'remove --watch; a shell alias or a script may have added it':
    '--watch를 빼십시오. alias나 스크립트가 덧붙였을 수 있습니다',
  'options must follow the word lab; nothing was done': '옵션은 lab 뒤에 적어야 합니다. 아무것도 실행하지 않았습니다',
  'specify only one; a shell alias or a script may have added the other':
    '하나만 지정하십시오. alias나 스크립트가 다른 하나를 덧붙였을 수 있습니다',
  'the text must not exceed 500 characters': '500자 이하여야 합니다',
  'hpcha-tui help start lists the phases. To distribute container images (phase 8 of the legacy scripts), list them under files and run hpcha-tui setup':
    '단계 목록은 hpcha-tui help start에 있습니다. 컨테이너 이미지를 배포하려면(이전 스크립트의 8단계) files에 적고 hpcha-tui setup을 실행하십시오',
  '--{role} needs --inventory': '--{role} 옵션에는 --inventory가 필요합니다',
}));

export const {t} = createPhraseMaker(commandLineTexts);
