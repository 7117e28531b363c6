// The findings about the active slurmctld and its state directory.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

export const slurmControlRecords = defineFindings({
  SlurmNoController: {
    en: 'slurmctld is not running on any controller',
    ko: '어느 컨트롤러에서도 slurmctld가 실행되지 않습니다',
    rule: {
      en: 'Critical if slurmctld is running nowhere and every controller was read or is confirmed down.',
      ko: '심각: 모든 컨트롤러를 조회했거나 다운을 확인했고 slurmctld가 어디에서도 실행 중이 아닌 경우.',
    },
    advice: {
      check: {
        en: 'Read `journalctl -u slurmctld` on the controllers.',
        ko: '컨트롤러에서 `journalctl -u slurmctld`를 확인하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 4`.',
        ko: '그런 다음 `hpcha-tui start --phase 4`를 실행하십시오.',
      },
    },
    incident: {outageOf: 'slurm', stopped: true},
  },
  SlurmNobodyInControl: {
    en: 'No slurmctld is active, so Slurm accepts no commands',
    ko: '활성 slurmctld가 없어 Slurm이 명령을 받지 않습니다',
    rule: {
      en: 'Critical if no supervisor has an active slurmctld or, without the lease, the newest heartbeat is older than SlurmctldTimeout.',
      ko: '심각: 활성 slurmctld를 가진 슈퍼바이저가 없거나, 리스를 쓰지 않을 때 최신 하트비트가 SlurmctldTimeout보다 오래된 경우.',
    },
    advice: {
      en: 'Users get "Unable to contact slurm controller". If no failover follows, fix the other Slurm findings and read `journalctl -u slurmctld` on the controllers.',
      ko: '사용자에게는 "Unable to contact slurm controller" 오류가 발생합니다. 페일오버되지 않으면 다른 Slurm 진단 항목을 해결하고 컨트롤러의 `journalctl -u slurmctld`를 확인하십시오.',
    },
    incident: {outageOf: 'slurm', graceSeconds: 25},
  },
  SlurmManualFailover: {
    en: 'Two controllers cannot form a majority, so only takeover-slurm moves slurmctld. A witness makes the failover automatic',
    ko: '컨트롤러 두 대로는 과반수를 구성할 수 없어 slurmctld는 takeover-slurm으로만 옮겨집니다. 감시 노드를 추가하면 자동으로 페일오버됩니다',
    rule: {
      en: 'Info on a cluster of two controllers without a witness.',
      ko: '정보: witness 없이 컨트롤러가 두 대인 클러스터.',
    },
    advice: {
      en: 'For automatic failover, add a witness (`nodes.witness`) or a third controller.',
      ko: '자동 페일오버가 필요하면 감시 노드(`nodes.witness`)나 세 번째 컨트롤러를 추가하십시오.',
    },
  },
  SlurmTakeoverNeeded: {
    en: 'slurmctld is not active on {controller}, and {standby} does not take over automatically. Unless {controller} is about to return, run takeover-slurm',
    ko: '{controller}에서 slurmctld가 활성 상태가 아니며 {standby}은(는) 자동으로 페일오버를 받지 않습니다. {controller}이(가) 곧 복귀하지 않는다면 takeover-slurm을 실행하십시오',
    rule: {
      en: 'Critical if, on such a cluster, one controller stands by and the other has started no slurmctld or writes no heartbeat.',
      ko: '심각: 그런 클러스터에서 한 컨트롤러는 대기 중이고, 다른 컨트롤러는 slurmctld를 시작하지 않았거나 하트비트를 쓰지 않는 경우.',
    },
    advice: {
      en: 'If that controller is rebooting, wait. If it is unreachable, power it off before the takeover. Running jobs continue.',
      ko: '해당 컨트롤러가 재부팅 중이면 기다리십시오. 접속할 수 없으면 전환하기 전에 전원을 끄십시오. 실행 중인 작업은 계속됩니다.',
    },
    incident: {outageOf: 'slurm'},
  },
  SlurmTakeoverUnderWay: {
    en: 'The active Slurm controller {controller} is down; a standby takes over in about {left} s',
    ko: '활성 Slurm 컨트롤러 {controller}이(가) 다운되어 약 {left}초 안에 대기 컨트롤러로 페일오버됩니다',
    rule: {
      en: 'Critical if the lease or the heartbeat is still valid and its host is down, until a standby has taken over.',
      ko: '심각: 리스나 하트비트는 아직 유효하지만 해당 호스트가 다운된 경우. 페일오버가 끝날 때까지 유지됩니다.',
    },
    advice: {
      en: 'Wait for the failover. Running jobs continue.',
      ko: '페일오버를 기다리십시오. 실행 중인 작업은 계속됩니다.',
    },
    incident: {graceSeconds: 25, interrupts: true},
  },
  SlurmHeartbeatLate: {
    en: 'The Slurm heartbeat of {controller} is {age} s old; at {timeout} s it counts as failed',
    ko: '{controller}의 Slurm 하트비트가 {age}초 지났습니다. {timeout}초가 되면 장애로 간주됩니다',
    rule: {
      en: 'Warning if the heartbeat is older than two heartbeat intervals plus 1 s.',
      ko: '경고: 하트비트가 두 주기에 1초를 더한 시간보다 오래된 경우.',
    },
    advice: {
      en: 'Check the load and the Gluster mount of the active controller.',
      ko: '활성 컨트롤러의 부하와 Gluster 마운트를 확인하십시오.',
    },
    incident: {graceSeconds: 25},
  },
  SlurmHeartbeatForeign: {
    en: 'The Slurm heartbeat was written by a controller that is not in the configuration (index {index})',
    ko: '설정에 없는 컨트롤러가 Slurm 하트비트를 기록했습니다(인덱스 {index})',
    rule: {
      en: 'Critical if the index in the heartbeat is not in slurm.conf, or belongs to a host that is not in the configuration.',
      ko: '심각: 하트비트의 인덱스가 slurm.conf에 없거나 그 호스트가 설정에 없는 경우.',
    },
    advice: {
      en: 'Compare the `SlurmctldHost` lines with `nodes.controllers`. Stop any other slurmctld that uses the same `StateSaveLocation`.',
      ko: '`SlurmctldHost` 줄과 `nodes.controllers`를 비교하고, 같은 `StateSaveLocation`을 쓰는 다른 slurmctld를 중지하십시오.',
    },
  },
  SlurmBackupInControl: {
    en: 'slurmctld is active on {controller} instead of the primary, {primary}',
    ko: 'slurmctld가 1순위인 {primary} 대신 {controller}에서 활성 상태입니다',
    rule: {
      en: 'Info if the active slurmctld is not on the first SlurmctldHost.',
      ko: '정보: 활성 slurmctld가 첫 번째 SlurmctldHost가 아닌 호스트에 있는 경우.',
    },
    advice: {
      check: {en: 'No action is needed.', ko: '조치가 필요 없습니다.'},
      remedy: {
        en: 'To fail back, run `hpcha-tui takeover-slurm --to HOST`.',
        ko: '되돌리려면 `hpcha-tui takeover-slurm --to HOST`를 실행하십시오.',
      },
    },
  },
  SlurmControlUnknown: {
    en: 'The active slurmctld is unknown because no heartbeat could be read',
    ko: '하트비트를 읽을 수 없어 활성 slurmctld를 알 수 없습니다',
    rule: {
      en: 'Unknown if slurmctld is running and the heartbeat could not be read on any controller.',
      ko: '확인 불가: slurmctld는 실행 중이나 어느 컨트롤러에서도 하트비트를 읽지 못한 경우.',
    },
    advice: {
      en: 'Run `scontrol ping`, and check that `StateSaveLocation` is mounted and readable.',
      ko: '`scontrol ping`을 실행하고 `StateSaveLocation`이 마운트되어 읽을 수 있는지 확인하십시오.',
    },
    incident: {followsChecks: ['slurm'], graceSeconds: 25, interrupts: true},
  },
  SlurmDualControl: withAdvice({
    en: [
      'Two slurmctld daemons are active and jobs are being lost: {controllers} wrote the heartbeat within {seconds} s.',
      'Run hpcha-tui takeover-slurm to stop the unresponsive one.',
    ],
    ko: [
      'slurmctld 두 개가 동시에 활성 상태여서 작업이 유실되고 있습니다. {controllers}이(가) {seconds}초 안에 하트비트를 번갈아 기록했습니다.',
      'hpcha-tui takeover-slurm으로 응답하지 않는 쪽을 중지하십시오.',
    ],
    rule: {
      en: 'Critical if one controller observed the writer of the heartbeat change and change back faster than a failover allows.',
      ko: '심각: 하트비트를 기록하는 컨트롤러가 페일오버 시간보다 빨리 바뀌었다가 돌아온 것을 한 컨트롤러에서 관측한 경우.',
    },
    incident: {confirmedBy: 'slurm'},
  }),
  SlurmControlDisputed: withAdvice({
    en: [
      'slurmctld is active on {heartbeat}, but {registered} is registered with slurmdbd, so changes to users and limits may not reach it.',
      'If this lasts longer than two minutes, restart slurmctld on {heartbeat}.',
    ],
    ko: [
      'slurmctld는 {heartbeat}에서 활성 상태이지만 slurmdbd에는 {registered}이(가) 등록되어 있어 사용자와 제한의 변경이 전달되지 않을 수 있습니다.',
      '2분 넘게 지속되면 {heartbeat}의 slurmctld를 재시작하십시오.',
    ],
    rule: {
      en: 'Warning if the controller registered with slurmdbd is not the active one. Critical if the active one does not respond.',
      ko: '경고: slurmdbd에 등록된 컨트롤러가 활성 컨트롤러와 다른 경우. 심각: 활성 컨트롤러가 응답하지 않는 경우.',
    },
    incident: {graceSeconds: 25},
  }),
  SlurmStateDirDiverged: {
    en: 'The controllers do not read the same Slurm state; a failover would lose jobs',
    ko: '컨트롤러마다 읽는 Slurm 상태가 다릅니다. 페일오버되면 작업이 유실됩니다',
    rule: {
      en: 'Critical if the controllers read different paths or heartbeats. Warning if only the contents differ, in one sample.',
      ko: '심각: 컨트롤러마다 경로나 하트비트가 다른 경우. 경고: 내용만 한 번 다르게 측정된 경우.',
    },
    advice: {
      en: 'Check `StateSaveLocation` and the mount on each controller. Keep the state of the active controller, and do not switch over until all read it.',
      ko: '각 컨트롤러의 `StateSaveLocation`과 마운트를 확인하십시오. 활성 컨트롤러의 상태를 보존하고, 모두 그 상태를 읽기 전에는 전환하지 마십시오.',
    },
    lint: 'L06',
    incident: {graceSeconds: 25, confirmedBy: 'slurm'},
  },
  SlurmStateDirLocal: {
    en: "Slurm's state on {host} ({path}) is on {fstype}, which is not a shared file system",
    ko: '{host}의 Slurm 상태({path})가 공유 파일 시스템이 아닌 {fstype}에 있습니다',
    rule: {
      en: 'Critical if StateSaveLocation is not on a shared file system, such as GlusterFS, NFS, CephFS, Lustre or BeeGFS.',
      ko: '심각: StateSaveLocation이 GlusterFS, NFS, CephFS, Lustre, BeeGFS 같은 공유 파일 시스템에 있지 않은 경우.',
    },
    advice: {
      remedy: {
        en: 'If the shared file system is not mounted, run `hpcha-tui start --phase 1`. Otherwise run `hpcha-tui move-slurm-state`.',
        ko: '공유 파일 시스템이 마운트되지 않았다면 `hpcha-tui start --phase 1`을, 아니면 `hpcha-tui move-slurm-state`를 실행하십시오.',
      },
    },
    lint: 'L06',
    incident: {follows: ['glusterfs']},
  },
  SlurmStateDirUnknown: {
    en: "The location of Slurm's state on {host} could not be determined",
    ko: '{host}에서 Slurm 상태의 위치를 읽지 못했습니다',
    rule: {
      en: 'Unknown if the location could be read neither from slurm.conf nor from the mount table.',
      ko: '확인 불가: slurm.conf와 마운트 테이블에서 상태 디렉터리의 위치를 읽지 못한 경우.',
    },
    advice: {
      en: 'Check that `slurm.conf` on the host is readable and sets `StateSaveLocation`.',
      ko: '해당 호스트의 `slurm.conf`를 읽을 수 있고 `StateSaveLocation`이 설정되어 있는지 확인하십시오.',
    },
  },
  SlurmStateDirUnreadable: {
    en: "Slurm's state on {host} ({path}) cannot be read: {error}",
    ko: '{host}의 Slurm 상태({path})를 읽을 수 없습니다: {error}',
    rule: {
      en: 'Critical if the heartbeat file cannot be read on the active controller, or on any running controller if the mount returns an error and the active one is unknown. Warning on other controllers.',
      ko: '심각: 활성 컨트롤러에서 하트비트 파일을 읽지 못하거나, 활성 컨트롤러를 알 수 없는 상태에서 마운트가 오류를 반환하는 경우. 경고: 그 밖의 컨트롤러에서 읽지 못하는 경우.',
    },
    advice: {
      check: {en: 'Fix the GlusterFS findings first.', ko: 'GlusterFS 진단 항목부터 해결하십시오.'},
      remedy: {
        en: 'For "Input/output error", run `hpcha-tui heal-gluster`.',
        ko: '"Input/output error"이면 `hpcha-tui heal-gluster`를 실행하십시오.',
      },
    },
    incident: {follows: ['glusterfs'], graceSeconds: 15},
  },
});
