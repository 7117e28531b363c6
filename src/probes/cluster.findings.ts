// The findings about the stages of an incident, the cluster's firewall and the user checks.

import {defineFindings, withAdvice} from '../base/core/finding-record.ts';

export const clusterRecords = defineFindings({
  NoControllerReachable: withAdvice({
    en: ['No controller is reachable ({error}).', "Check this host's network, VPN and SSH key first."],
    ko: ['어느 컨트롤러에도 접속할 수 없습니다({error}).', '이 호스트의 네트워크, VPN, SSH 키부터 확인하십시오.'],
    rule: {
      en: 'Unknown if the cluster has several controllers and none accepts a connection.',
      ko: '확인 불가: 컨트롤러가 여러 대인데 어느 것에도 접속하지 못한 경우.',
    },
  }),
  ControllerReturning: {
    en: '{host} is recovering',
    ko: '{host}이(가) 복귀 중입니다',
    rule: {
      en: 'Warning if the controller responds again or has just booted, and some of its services are not back yet.',
      ko: '경고: 컨트롤러가 다시 응답하거나 방금 부팅했고 일부 서비스가 아직 복구되지 않은 경우.',
    },
    advice: {
      en: 'Wait. If a service stays down, follow the advice for its own finding.',
      ko: '기다리십시오. 복구되지 않는 서비스가 있으면 해당 진단 항목의 조치를 따르십시오.',
    },
  },
  ServiceReturning: {
    en: '{service} on {host} is recovering',
    ko: '{host}의 {service}이(가) 복귀 중입니다',
    rule: {
      en: 'Warning if the service is running again and the effects of its failure have not cleared yet.',
      ko: '경고: 서비스가 다시 실행 중이지만 장애의 영향이 아직 남아 있는 경우.',
    },
    advice: {
      en: 'Wait until the finding clears before you start any maintenance.',
      ko: '이 항목이 사라진 뒤에 유지보수를 시작하십시오.',
    },
  },
  ServiceStateUnknown: {
    en: '{service} on {host} has failed. Its current state is unknown, because its probe fails',
    ko: '{host}의 {service}에 장애가 발생했습니다. 프로브가 실패해 현재 상태는 알 수 없습니다',
    rule: {
      en: 'Warning if the service was last observed to be failing and its probe has failed since then.',
      ko: '경고: 마지막으로 관측했을 때 서비스가 장애 상태였고 그 뒤로 프로브가 실패하는 경우.',
    },
    advice: {
      en: 'Assume that the service is still down. Run `hpcha-tui status` to see why its probe fails.',
      ko: '서비스가 아직 중단된 상태라고 가정하십시오. `hpcha-tui status`로 프로브가 실패하는 이유를 확인하십시오.',
    },
  },
  OrderedChange: {
    en: 'Planned operation: {action} on {hosts}',
    ko: '계획된 운영 작업: {hosts}에서 {action}',
    rule: {
      en: 'Info if a run announced that it would change these services. The resulting findings keep their severity but raise no alert.',
      ko: '정보: 실행이 해당 서비스의 변경을 미리 알린 경우. 그로 인한 진단 항목은 심각도를 유지하지만 알림은 보내지 않습니다.',
    },
    advice: {
      en: 'Before you repair anything, run `hpcha-tui journal` to see who started the operation and why.',
      ko: '복구하기 전에 `hpcha-tui journal`로 누가 왜 실행했는지 확인하십시오.',
    },
  },
  FirewallFlushed: {
    en: 'The firewall table on {host} was flushed; the ports of MariaDB, Redis and Slurm are open to the whole network',
    ko: '{host}의 방화벽 테이블이 삭제되어 MariaDB, Redis, Slurm 포트가 네트워크 전체에 열려 있습니다',
    rule: {
      en: 'Warning if hpcha-firewall.service is active and nft lists no table inet hpcha.',
      ko: '경고: hpcha-firewall.service가 active인데 nft에 inet hpcha 테이블이 없는 경우.',
    },
    advice: {
      en: 'Run `systemctl restart hpcha-firewall` on the host. A common cause is `flush ruleset` in `/etc/nftables.conf`.',
      ko: '해당 호스트에서 `systemctl restart hpcha-firewall`을 실행하십시오. 흔한 원인은 `/etc/nftables.conf`의 `flush ruleset`입니다.',
    },
  },
  PortGuardMissing: {
    en: "The port guard is not loaded on {host}; ordinary users can reach the internal ports of GlusterFS, Galera and the portal, and other users' data",
    ko: '{host}에 포트 가드가 적용되어 있지 않아 일반 사용자가 GlusterFS, Galera, 포털의 내부 포트와 다른 사용자의 데이터에 접근할 수 있습니다',
    rule: {
      en: 'Critical if nft lists no table inet hpcha_guard or hpcha_guard_held on a controller that hpcha-tui has deployed.',
      ko: '심각: hpcha-tui가 배포한 컨트롤러의 nft에 inet hpcha_guard와 hpcha_guard_held 테이블이 모두 없는 경우.',
    },
    advice: {
      check: {
        en: 'Run `systemctl restart hpcha-port-guard` on the host.',
        ko: '해당 호스트에서 `systemctl restart hpcha-port-guard`를 실행하십시오.',
      },
      remedy: {
        en: 'If that unit does not exist, run `hpcha-tui setup`.',
        ko: '그 유닛이 없으면 `hpcha-tui setup`을 실행하십시오.',
      },
    },
  },
  UserCheckFailed: {
    en: '{effect}: {cause} ({hosts}). {fix} Error: "{error}"{clues}',
    ko: '{effect}: {cause}({hosts}). {fix} 오류: "{error}"{clues}',
    defaults: {clues: ''},
    rule: {
      en: 'Critical if a user check has failed twice in a row, and its error, a dependency or a recent log line shows the cause. Warning for the checks accounting, completion, errors and replica, for a nologin file or a missing PAM module, and for jobs that fail on at most 20 % of the nodes. The check nodes has the severity of SlurmNodesDown.',
      ko: '심각: 사용자 점검이 두 번 연속 실패했고 오류, 의존 항목 또는 최근 로그에서 원인이 확인된 경우. 경고: accounting, completion, errors, replica 점검인 경우, nologin 파일이 있거나 PAM 모듈이 없는 경우, 노드의 20% 이하에서만 작업이 실패하는 경우. nodes 점검은 SlurmNodesDown의 심각도를 따릅니다.',
    },
    advice: {
      en: 'After the repair, this finding clears within 40 s. `systemctl reload hpcha-user-checks` on that controller repeats all checks immediately.',
      ko: '복구하면 이 진단 항목은 40초 안에 사라집니다. 해당 컨트롤러에서 `systemctl reload hpcha-user-checks`를 실행하면 모든 점검을 즉시 다시 수행합니다.',
    },
    incident: {graceSeconds: 25},
  },
  UserCheckUnexplained: {
    en: '{effect} ({hosts}): "{error}".{clues}',
    ko: '{effect}({hosts}). 오류: "{error}".{clues}',
    defaults: {clues: ''},
    rule: {
      en: 'Critical if a user check has failed twice in a row, no known cause matches, and no other finding can explain it. Warning if it passes on another controller, for the check accounting, and for jobs that fail on at most 20 % of the nodes.',
      ko: '심각: 사용자 점검이 두 번 연속 실패했고 알려진 원인과 일치하지 않으며 다른 진단 항목으로도 설명되지 않는 경우. 경고: 다른 컨트롤러에서는 통과하는 경우, accounting 점검인 경우, 노드의 20% 이하에서만 작업이 실패하는 경우.',
    },
    advice: {
      en: 'Start with the changes that the message names. `hpcha-tui status --all` shows all changes and log lines. If a new rule refuses only the probe user, admit that user or set `health.user`.',
      ko: '메시지에 나온 변경 사항부터 확인하십시오. `hpcha-tui status --all`은 모든 변경 사항과 로그를 보여 줍니다. 새 규칙이 프로브 사용자만 거부한다면 그 사용자를 허용하거나 `health.user`를 설정하십시오.',
    },
    incident: {graceSeconds: 25},
  },
  UserCheckSlow: {
    en: 'The user check {name} takes {seconds} s instead of the usual {usual} s ({hosts}).{clues}',
    ko: '사용자 점검 {name}에 평소 {usual}초가 걸리지만 지금은 {seconds}초가 걸립니다({hosts}).{clues}',
    rule: {
      en: 'Warning if a user check has taken more than 5 s and 10 times its median, three times in a row, and no other finding can explain it.',
      ko: '경고: 사용자 점검이 세 번 연속으로 5초와 중앙값의 10배를 모두 넘겼고 다른 진단 항목으로 설명되지 않는 경우.',
    },
    advice: {
      en: 'Start with the stage and the changes that the message names, and check the load on those hosts.',
      ko: '메시지에 나온 단계와 변경 사항부터 확인하고, 해당 호스트의 부하를 점검하십시오.',
    },
    incident: {graceSeconds: 25},
  },
  UserCheckJobRefused: withAdvice({
    en: [
      'Whether jobs can start is not checked, because Slurm refuses the job of the probe user: "{error}".',
      'Set health.user and health.job_options, and run hpcha-tui setup.',
    ],
    ko: [
      'Slurm이 프로브 사용자의 작업을 거부하여 작업 시작 가능 여부를 점검하지 못합니다: "{error}".',
      'health.user와 health.job_options를 설정하고 hpcha-tui setup을 실행하십시오.',
    ],
    rule: {
      en: "Info if health.user is not set and Slurm has never accepted the probe user's job, as where a site's rule requires a project.",
      ko: '정보: health.user가 설정되지 않았고 Slurm이 프로브 사용자의 작업을 한 번도 받아들이지 않은 경우(사이트 규칙이 프로젝트 지정을 요구하는 경우 등).',
    },
  }),
  UserCheckRefused: withAdvice({
    en: [
      'The user check {name} has never passed ({hosts}), so it says nothing about real users: "{error}".',
      'Admit the probe user, set health.user, or list the check in health.skip.',
    ],
    ko: [
      '사용자 점검 {name}이(가) 한 번도 통과하지 못해({hosts}) 실제 사용자의 상태는 알 수 없습니다: "{error}".',
      '프로브 사용자를 허용하거나, health.user를 설정하거나, 이 점검을 health.skip에 추가하십시오.',
    ],
    rule: {
      en: 'Info if the probe user has never got past a stage that a site can close on purpose, such as an ssh login with a second factor.',
      ko: '정보: 2단계 인증을 요구하는 ssh 로그인처럼 사이트가 의도적으로 막을 수 있는 단계를 프로브 사용자가 한 번도 통과하지 못한 경우.',
    },
  }),
  UserCheckNoRoom: {
    en: 'No job of the probe user has run recently, because {why}',
    ko: '최근에 프로브 사용자의 작업을 실행하지 못했습니다: {why}',
    rule: {
      en: 'Info if the probe user has found no room for a job for 150 s.',
      ko: '정보: 프로브 사용자의 작업을 실행할 자리가 150초 동안 없었던 경우.',
    },
    advice: {
      en: 'Nothing needs to be done on a full cluster. The job runs as soon as a CPU is free.',
      ko: '클러스터가 가득 찬 경우에는 조치가 필요 없습니다. CPU가 비면 작업이 실행됩니다.',
    },
  },
});
