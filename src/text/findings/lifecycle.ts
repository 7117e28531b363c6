// Sentences about takeovers, adding and removing machines, upgrades and snapshots.

import {defineMessages} from '../../core/message.ts';

export const lifecycleMessages = defineMessages({
  WorkUnfinished: {
    en: 'Something was begun and is not finished. Go on with it first: hpcha-tui {command}',
    ko: '시작한 뒤 끝나지 않은 작업이 있습니다. 먼저 이어서 실행하십시오: hpcha-tui {command}',
  },
  MembersVolumeUnfit: {
    en: '{whole} of {count} bricks would stay and are whole. All that stay have to be, they have to be the majority, and only one may go at a time. See hpcha-tui status.',
    ko: '브릭 {count}개 중 정상으로 남는 것은 {whole}개입니다. 남는 브릭은 모두 정상이고 과반이어야 하며, 한 번에 하나만 뺄 수 있습니다. hpcha-tui status를 확인하십시오.',
  },
  MembersNotServing: {
    en: '{service} does not serve as it should. Bring it back first: hpcha-tui status says how.',
    ko: '{service}이(가) 정상적으로 동작하지 않습니다. 먼저 복구하십시오. 방법은 hpcha-tui status에 나옵니다.',
  },
  MembersRedisCluster: {
    en: 'The slots of a Redis cluster are not moved by this program. Write the new controller into the file with redis: false, or replace a dead one under its own name.',
    ko: '이 프로그램은 Redis 클러스터의 슬롯을 옮기지 않습니다. 새 컨트롤러를 redis: false로 파일에 적거나, 고장 난 서버를 같은 이름으로 교체하십시오.',
  },
  MembersStillAlive: {
    en: 'The others still hear from {host}, and its services cannot be stopped from here. Switch it off, or make it reachable and use node remove. If it is off: Gluster may take 15 minutes to notice, or none after ss -K dst ITS-ADDRESS on the others.',
    ko: '다른 컨트롤러가 아직 {host}와(과) 통신 중이며 여기서는 그 서비스를 멈출 수 없습니다. 전원을 끄거나, 접속되게 한 뒤 node remove를 사용하십시오. 이미 꺼져 있다면 Gluster가 알아차리는 데 15분까지 걸립니다. 다른 컨트롤러에서 ss -K dst 해당주소 명령을 실행하면 바로 반영됩니다.',
  },
  MembersTooFew: {
    en: '{service} would be left with {left} members, and lose its quorum with any one of them. Add another controller first.',
    ko: '{service} 멤버가 {left}대만 남아 한 대만 멈춰도 쿼럼을 잃습니다. 먼저 다른 컨트롤러를 추가하십시오.',
  },
  MembersKeepOff: {
    en: '{host} does not learn that it is out, and would claim the virtual address and Slurm. Never start it on this network with its old disk.',
    ko: '{host}은(는) 자신이 제외된 것을 모르므로 VIP와 Slurm을 차지하려 합니다. 기존 디스크로 이 네트워크에서 다시 켜지 마십시오.',
  },
  UpgradeThere: {
    en: 'All machines run {to} already. For newer packages of it: hpcha-tui upgrade',
    ko: '모든 서버가 이미 {to}입니다. 패키지만 갱신하려면: hpcha-tui upgrade',
  },
  UpgradeSkipsRelease: {
    en: 'Only {from} leads to {to}, and {hosts} run something else. Go one release at a time.',
    ko: '{to}(으)로는 {from}에서만 올릴 수 있는데 {hosts}은(는) 다른 릴리스입니다. 한 릴리스씩 올리십시오.',
  },
  UpgradeJobs: {
    en: '{count} jobs would not survive it (squeue -t {states}). Let them end: slurm-reservation keeps new ones from beginning.',
    ko: '작업 {count}개가 유실됩니다(squeue -t {states}). 끝날 때까지 기다리십시오. slurm-reservation으로 새 작업의 시작을 막을 수 있습니다.',
  },
  UpgradeSlurmTooFar: {
    en: 'Slurm {wanted} reads neither the queue nor the accounting of {now}. Install and run {between} first; or keep the accounts and export the history: hpcha-tui upgrade --to {to} --empty-queue',
    ko: 'Slurm {wanted}은(는) {now}의 대기열과 어카운팅 DB를 읽지 못합니다. 먼저 {between}을(를) 설치해 실행하거나, 계정은 유지하고 이력은 내보내십시오: hpcha-tui upgrade --to {to} --empty-queue',
  },
  UpgradeForgets: {
    en: 'Slurm begins anew with its accounts and QOS: without usage, reservations and drained nodes, and with job 1 unless slurm.options has FirstJobId. Its history is kept in {folder} on {host}.',
    ko: 'Slurm이 계정과 QOS만 가지고 새로 시작합니다. 사용량, 예약, drain 상태는 사라지고, slurm.options에 FirstJobId가 없으면 작업 번호는 1부터입니다. 이력은 {host}의 {folder}에 보관합니다.',
  },
  BackupNoRepository: {
    en: 'There are no snapshots without backup.repository and backup.password. Write them into the file, then: hpcha-tui start --phase 2',
    ko: '스냅샷에는 backup.repository와 backup.password가 필요합니다. 파일에 적은 뒤 실행하십시오: hpcha-tui start --phase 2',
  },
  RestoreNotBare: {
    en: 'These machines have a database or a volume already. Bring back what is missing with restore --service, --database or --path.',
    ko: '이 서버들에는 이미 데이터베이스나 볼륨이 있습니다. restore --service, --database, --path로 필요한 것만 복원하십시오.',
  },
  NotTriedYet: {
    en: 'This plan has not been proven on real services. Rehearse it in a lab (hpcha-tui lab up), and have a backup.',
    ko: '이 계획은 실제 서비스에서 검증되지 않았습니다. 랩(hpcha-tui lab up)에서 먼저 연습하고 백업을 준비하십시오.',
  },
});

// What is said before a takeover, by code.

export const adoptMessages = defineMessages({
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
});
