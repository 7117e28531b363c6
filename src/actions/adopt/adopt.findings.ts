// The refusals and notices about adopting a cluster that another tool set up.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const adoptRecords = defineFindings({
  ClusterOfOthers: refusal({
    en: [
      'This cluster was not set up by hpcha-tui, so setup and start would overwrite its settings.',
      'Run hpcha-tui adopt --dry-run to see what adopting it would change.',
    ],
    ko: [
      'hpcha-tui로 구축한 클러스터가 아니므로 setup과 start는 기존 설정을 덮어쓰게 됩니다.',
      '인수 시 바뀌는 내용은 hpcha-tui adopt --dry-run으로 확인하십시오.',
    ],
  }),
  AdoptNotWhole: refusal({
    en: ['Adoption restarts services, so all of them must be healthy.', 'Fix these first: {list}'],
    ko: ['인수 중에 서비스를 재시작하므로 모두 정상이어야 합니다.', '먼저 복구하십시오: {list}'],
  }),
  AdoptUnsupported: refusal({
    en: [
      'With these settings the cluster can be monitored but not adopted: {list}.',
      "Change them to Debian's defaults first. slurm.prefix must point to the Slurm that is running.",
    ],
    ko: [
      '다음 설정에서는 감시만 가능하고 인수할 수 없습니다: {list}.',
      '먼저 Debian 기본값으로 바꾸십시오. slurm.prefix는 실행 중인 Slurm을 가리켜야 합니다.',
    ],
  }),
  AdoptRedisOpen: refusal({
    en: [
      'Redis has no password on {list}, and setting one would lock its clients out.',
      'Give redis.password to the clients, then set it as requirepass and masterauth.',
    ],
    ko: [
      '{list}의 Redis에 비밀번호가 없습니다. 비밀번호를 설정하면 기존 클라이언트가 접속하지 못합니다.',
      '클라이언트에 redis.password를 먼저 적용한 뒤 requirepass와 masterauth로 설정하십시오.',
    ],
  }),
  AdoptOptionsWin: refusal({
    en: [
      'These files may be read after 70-hpcha.cnf and override it: {list}.',
      'Move their Galera settings to mariadb.conf.d/60-galera.cnf.',
    ],
    ko: [
      '다음 파일은 70-hpcha.cnf보다 나중에 읽혀 우선할 수 있습니다: {list}.',
      'Galera 설정을 mariadb.conf.d/60-galera.cnf로 옮기십시오.',
    ],
  }),
  AdoptPortTaken: refusal({
    en: ['Ports that the web services need are in use: {list}.', 'Free them, or set services.web to false.'],
    ko: ['웹 서비스 포트가 사용 중입니다: {list}.', '포트를 비우거나 services.web을 false로 설정하십시오.'],
  }),
  AdoptSlurmSettings: refusal({
    en: [
      'These slurm.conf settings would be lost: {list}. Changing SlurmdSpoolDir, ProctrackType or SelectType kills running jobs.',
      'Add them to the options of slurm, the node or the partition, as hpcha-tui discover writes them.',
    ],
    ko: [
      'slurm.conf의 다음 설정이 사라집니다: {list}. SlurmdSpoolDir, ProctrackType, SelectType이 바뀌면 실행 중인 작업이 종료됩니다.',
      'hpcha-tui discover가 작성하는 것처럼 slurm, 노드, 파티션의 options에 추가하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'The listed settings are lost, which can kill running jobs.',
        ko: '표시된 설정이 사라지며 실행 중인 작업이 종료될 수 있습니다.',
      },
    },
  }),
  AdoptAccountingSettings: refusal({
    en: [
      'These slurmdbd.conf settings would be lost: {list}. The accounting records are kept.',
      'Continue with the override only if you can do without these settings.',
    ],
    ko: [
      'slurmdbd.conf의 다음 설정이 사라집니다: {list}. 어카운팅 기록은 유지됩니다.',
      '이 설정이 없어도 되는 경우에만 강제 진행하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {en: 'slurmdbd runs without the listed settings.', ko: 'slurmdbd가 표시된 설정 없이 실행됩니다.'},
    },
  }),
  AdoptAccountsByName: refusal({
    en: [
      'MariaDB will no longer resolve host names, so these accounts could not log in: {list}.',
      'Bind them to IP addresses (RENAME USER).',
    ],
    ko: [
      'MariaDB가 이름을 해석하지 않게 되어 다음 계정은 로그인할 수 없습니다: {list}.',
      '주소 기준으로 바꾸십시오(RENAME USER).',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'The listed database accounts can no longer log in.',
        ko: '표시된 데이터베이스 계정은 더 이상 로그인할 수 없습니다.',
      },
    },
  }),
  AdoptOtherClients: refusal({
    en: [
      'These clients would be locked out: {list}.',
      'If an address belongs to a configured host, add it to the aliases of that host. Add other hosts to nodes.compute_nodes. Clients of MariaDB and Redis belong in network.trusted. Only controllers may use the ports of Galera and of the portal.',
    ],
    ko: [
      '다음 클라이언트가 차단됩니다: {list}.',
      '설정에 있는 호스트의 주소이면 그 호스트의 aliases에, 다른 호스트이면 nodes.compute_nodes에 추가하십시오. MariaDB와 Redis의 클라이언트는 network.trusted에 추가하십시오. Galera와 포털의 포트는 컨트롤러만 사용할 수 있습니다.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'The listed clients lose access to the cluster.',
        ko: '표시된 클라이언트는 클러스터에 접속할 수 없게 됩니다.',
      },
    },
  }),
  AdoptOtherAddresses: refusal({
    en: [
      'keepalived manages other addresses, which would be removed: {list}.',
      'Move them elsewhere, or set services.keepalived to false.',
    ],
    ko: [
      'keepalived가 관리하는 다른 주소가 사라집니다: {list}.',
      '다른 곳으로 옮기거나 services.keepalived를 false로 설정하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'The listed addresses are removed, and services that use them become unreachable.',
        ko: '표시된 주소가 제거되어 그 주소를 쓰는 서비스에 접속할 수 없게 됩니다.',
      },
    },
  }),
  AdoptLeftovers: notice({
    en: [
      "Each host's previous settings are saved in {list}. Old check scripts, logs, backups and sysctl settings remain and are harmless.",
      'Remove the old setup scripts: running them again deletes the bricks.',
    ],
    ko: [
      '각 서버의 이전 설정은 {list}에 보관됩니다. 기존 점검 스크립트, 로그, 백업, sysctl 설정은 그대로 두며 문제가 없습니다.',
      '기존 설치 스크립트는 다시 실행하면 브릭을 삭제하므로 치워 두십시오.',
    ],
  }),
  AdoptOldSite: notice({
    en: [
      'The old web site on {list} is stopped where services.web is true and keeps running elsewhere. Its SQLite files (templates, user settings) and groups remain but are not imported.',
      'To keep its certificate, set web.tls.mode: files.',
    ],
    ko: [
      '{list}의 기존 웹 사이트는 services.web이 true인 곳에서만 중지됩니다. SQLite 파일(템플릿, 사용자 설정)과 그룹은 남지만 인수되지 않습니다.',
      '기존 인증서는 web.tls.mode: files로 계속 쓸 수 있습니다.',
    ],
  }),
  AdoptSecondSlurm: notice({
    en: [
      '/etc/profile.d/slurm.sh on {list} may give users a different Slurm version than the daemons run.',
      'Remove it unless you need it.',
    ],
    ko: [
      '{list}의 /etc/profile.d/slurm.sh 때문에 사용자가 데몬과 다른 버전의 Slurm을 쓸 수 있습니다.',
      '필요 없으면 삭제하십시오.',
    ],
  }),
  AdoptRedisEviction: notice({
    en: [
      'Redis currently evicts keys ({list}). After adoption it refuses writes when it reaches redis.maxmemory.',
      'Check that redis.maxmemory is large enough.',
    ],
    ko: [
      '지금은 Redis가 키를 자동 삭제합니다({list}). 인수 후에는 redis.maxmemory에 도달하면 쓰기를 거부합니다.',
      'redis.maxmemory가 충분한지 확인하십시오.',
    ],
  }),
  AdoptHostsDiffer: notice({
    en: [
      '/etc/hosts has addresses that differ from the configuration, and its existing lines take precedence: {list}.',
      'Correct or remove those lines.',
    ],
    ko: ['/etc/hosts의 주소가 설정과 다르며 기존 줄이 우선합니다: {list}.', '해당 줄을 수정하거나 삭제하십시오.'],
  }),
});
