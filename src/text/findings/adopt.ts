// What is said before a takeover, by code.

import type {Messages} from '../../core/message.ts';

export const adoptMessages: Messages = {
  ClusterOfOthers: {
    en: 'This cluster was not built by this program; setup and start would overwrite its settings. See what a takeover does: hpcha-tui adopt --dry-run',
    ko: '이 프로그램으로 구축한 클러스터가 아니므로 setup과 start는 기존 설정을 덮어쓰게 됩니다. 인수 계획 보기: hpcha-tui adopt --dry-run',
  },
  AdoptNotWhole: {
    en: 'A takeover restarts services and needs all of them well. Mend first: {list}',
    ko: '인수 중에 서비스를 재시작하므로 모두 정상이어야 합니다. 먼저 복구하십시오: {list}',
  },
  AdoptUnsupported: {
    en: 'With these settings the cluster can be watched, but not taken over: {list}. Bring them to the defaults of Debian first; slurm.prefix must name the Slurm that runs.',
    ko: '다음 설정에서는 감시만 가능하고 인수할 수 없습니다: {list}. 먼저 Debian 기본값으로 바꾸십시오. slurm.prefix는 실행 중인 Slurm을 가리켜야 합니다.',
  },
  AdoptRedisOpen: {
    en: 'Redis has no password on {list}, and setting one shuts its clients out. Give them redis.password, then set it as requirepass and masterauth.',
    ko: '{list}의 Redis에 비밀번호가 없습니다. 비밀번호를 설정하면 기존 클라이언트가 접속하지 못합니다. 클라이언트에 redis.password를 먼저 적용한 뒤 requirepass와 masterauth로 설정하십시오.',
  },
  AdoptOptionsWin: {
    en: 'These files may be read after 70-hpcha.cnf and win over it: {list}. Move their Galera settings to mariadb.conf.d/60-galera.cnf.',
    ko: '다음 파일은 70-hpcha.cnf보다 나중에 읽혀 우선할 수 있습니다: {list}. Galera 설정을 mariadb.conf.d/60-galera.cnf로 옮기십시오.',
  },
  AdoptPortTaken: {
    en: 'Ports of the web services are taken: {list}. Free them, or set services.web to false.',
    ko: '웹 서비스 포트가 사용 중입니다: {list}. 포트를 비우거나 services.web을 false로 설정하십시오.',
  },
  AdoptSlurmSettings: {
    en: 'These settings of slurm.conf would be lost: {list}. Keep them as options of slurm, the node or the partition, as hpcha-tui discover writes them. Another SlurmdSpoolDir, ProctrackType or SelectType ends running jobs.',
    ko: 'slurm.conf의 다음 설정이 사라집니다: {list}. hpcha-tui discover가 작성하는 것처럼 slurm, 노드, 파티션의 options에 적으십시오. SlurmdSpoolDir, ProctrackType, SelectType이 바뀌면 실행 중인 작업이 종료됩니다.',
  },
  AdoptAccountingSettings: {
    en: 'These settings of slurmdbd.conf would be lost: {list}. The records themselves are kept.',
    ko: 'slurmdbd.conf의 다음 설정이 사라집니다: {list}. 기록 자체는 유지됩니다.',
  },
  AdoptAccountsByName: {
    en: 'MariaDB will resolve no names, so these accounts could not log in: {list}. Bind them to addresses (RENAME USER).',
    ko: 'MariaDB가 이름을 해석하지 않게 되어 다음 계정은 로그인할 수 없습니다: {list}. 주소 기준으로 바꾸십시오(RENAME USER).',
  },
  AdoptOtherClients: {
    en: 'Addresses that the configuration does not name use the cluster and would be shut out: {list}. Add them to nodes.compute_nodes; for ports other than 24007 network.firewall: off is enough.',
    ko: '설정에 없는 주소가 클러스터를 사용 중이며 차단됩니다: {list}. nodes.compute_nodes에 추가하십시오. 24007 이외의 포트는 network.firewall: off로 충분합니다.',
  },
  AdoptOtherAddresses: {
    en: 'keepalived holds further addresses, which would be gone: {list}. Move them elsewhere, or set services.keepalived to false.',
    ko: 'keepalived가 관리하는 다른 주소가 사라집니다: {list}. 다른 곳으로 옮기거나 services.keepalived를 false로 설정하십시오.',
  },
  AdoptLeftovers: {
    en: "Each machine's settings from before are kept in {list}. Old check scripts, logs, backups and sysctl lines stay and do no harm. Put the old setup scripts out of reach: run again, they delete the bricks.",
    ko: '각 서버의 이전 설정은 {list}에 보관됩니다. 기존 점검 스크립트, 로그, 백업, sysctl 설정은 그대로 두며 문제가 없습니다. 기존 설치 스크립트는 다시 실행하면 브릭을 삭제하므로 치워 두십시오.',
  },
  AdoptOldSite: {
    en: "The old web site on {list} is stopped where services.web is true, and runs on elsewhere. Its SQLite files (templates, users' settings) and groups stay, but are not taken over; web.tls.mode: files goes on with its certificate.",
    ko: '{list}의 기존 웹 사이트는 services.web이 true인 곳에서만 중지됩니다. SQLite 파일(템플릿, 사용자 설정)과 그룹은 남지만 인수되지 않습니다. 기존 인증서는 web.tls.mode: files로 계속 쓸 수 있습니다.',
  },
  AdoptSecondSlurm: {
    en: "/etc/profile.d/slurm.sh on {list} may give users another version of Slurm than the daemons'. Remove it unless you need it.",
    ko: '{list}의 /etc/profile.d/slurm.sh 때문에 사용자가 데몬과 다른 버전의 Slurm을 쓸 수 있습니다. 필요 없으면 삭제하십시오.',
  },
  AdoptRedisEviction: {
    en: 'Redis evicts keys today ({list}). Afterwards it refuses writes at redis.maxmemory instead.',
    ko: '지금은 Redis가 키를 자동 삭제합니다({list}). 인수 후에는 redis.maxmemory에 도달하면 쓰기를 거부합니다.',
  },
  AdoptHostsDiffer: {
    en: '/etc/hosts gives other addresses than the configuration, and its older lines win: {list}',
    ko: '/etc/hosts의 주소가 설정과 다르며 기존 줄이 우선합니다: {list}',
  },
};
