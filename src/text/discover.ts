// What `discover` says and asks.

import {defineTexts} from './define.ts';

export const discoverText = defineTexts({
  reading: {en: 'reading {host} …', ko: '{host} 읽는 중 …'},
  unreached: {
    en: '{host} could not be asked ({why}): it is described by what the others say. Check its entry.',
    ko: '{host}에 접속하지 못했습니다({why}). 다른 컨트롤러의 정보로 작성했으니 항목을 확인하십시오.',
  },
  unresolved: {
    en: 'Left out, because their names have no address: {nodes}',
    ko: '이름의 주소를 찾지 못해 제외한 노드: {nodes}',
  },
  vip: {en: 'Which is the virtual address? Found: {found}', ko: '가상 IP는 무엇입니까? 찾은 값: {found}'},
  volume: {
    en: 'Which volume does the cluster rest on? Found: {found}',
    ko: '클러스터가 사용하는 볼륨은 무엇입니까? 찾은 값: {found}',
  },
  password: {en: "MariaDB's root password on {host}: ", ko: '{host}의 MariaDB root 비밀번호: '},
  noPassword: {
    en: 'MariaDB could not be asked ({why}). If its root has a password, write it as DB_ROOT_PASSWORD into the file.',
    ko: 'MariaDB에 질의하지 못했습니다({why}). root 비밀번호가 있으면 파일의 DB_ROOT_PASSWORD에 적으십시오.',
  },
  nothing: {
    en: 'it has none of GlusterFS, Galera, Redis, slurmctld and keepalived',
    ko: 'GlusterFS, Galera, Redis, slurmctld, keepalived 중 어느 것도 없습니다',
  },
  nothingHint: {
    en: 'name a head node; for bare machines: hpcha-tui config init',
    ko: '헤드 노드를 지정하십시오. 빈 장비라면: hpcha-tui config init',
  },
  target: {en: 'expected [USER@]HOST[:PORT]', ko: '[USER@]HOST[:PORT] 형식이어야 합니다'},
  written: {
    en: '{file} written with mode 0600; nothing on the cluster was changed. Next: hpcha-tui status --config {file}',
    ko: '{file} 파일을 모드 0600으로 작성했습니다. 클러스터는 변경하지 않았습니다. 다음: hpcha-tui status --config {file}',
  },
});
