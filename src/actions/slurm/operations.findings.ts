// The refusals and notices about takeover-slurm, align-primary, restore-slurm-state and the node commands.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const slurmOperationRecords = defineFindings({
  SlurmNoStandby: refusal({
    en: ['slurm.conf lists only one controller, so there is no standby.', 'Enable Slurm on a second controller.'],
    ko: ['slurm.conf에 컨트롤러가 하나뿐이어서 대기 컨트롤러가 없습니다.', '두 번째 컨트롤러에서 Slurm을 켜십시오.'],
  }),
  SlurmNobodySeenInControl: refusal({
    en: [
      'No active slurmctld was found. A standby normally takes over automatically.',
      'Wait for the failover. If none follows, run hpcha-tui status and read the slurmctld logs.',
    ],
    ko: [
      '활성 slurmctld를 찾지 못했습니다. 보통은 대기 컨트롤러로 자동 페일오버됩니다.',
      '페일오버를 기다리십시오. 진행되지 않으면 hpcha-tui status와 slurmctld 로그를 확인하십시오.',
    ],
  }),
  SlurmPeerUnseen: refusal({
    en: [
      '{host} could not be read ({why}), and may still run slurmctld.',
      'Power it off. Unless its BMC confirms that, add --override SlurmPeerUnseen:{host}.',
    ],
    ko: [
      '{host}을(를) 조회하지 못했으며({why}) slurmctld가 아직 실행 중일 수 있습니다.',
      '전원을 끄십시오. BMC로 확인할 수 없으면 --override SlurmPeerUnseen:{host} 옵션을 추가하십시오.',
    ],
    override: {
      scope: 'host',
      risk: {
        en: "If that host is still running, two slurmctld processes overwrite each other's jobs.",
        ko: '해당 호스트가 아직 실행 중이면 두 slurmctld가 서로의 작업을 덮어씁니다.',
      },
    },
  }),
  SlurmPeerAlive: refusal({
    en: [
      '{host} is still running, but its slurmctld cannot be read or stopped from here ({why}).',
      'Restore the connection to it, or power it off.',
    ],
    ko: [
      '{host}이(가) 아직 실행 중이지만 여기서는 그 slurmctld를 조회하거나 중지할 수 없습니다({why}).',
      '연결을 복구하거나 전원을 끄십시오.',
    ],
  }),
  SlurmFirstStaysAway: notice({
    en: [
      '{host} is the first SlurmctldHost, and its slurmctld becomes active whenever it runs. It is therefore kept stopped until the next boot.',
      'To fail back, run hpcha-tui takeover-slurm --to {host}.',
    ],
    ko: [
      '{host}은(는) 첫 번째 SlurmctldHost여서 slurmctld가 실행되면 항상 활성 상태가 됩니다. 그래서 다음 부팅 때까지 중지해 둡니다.',
      '되돌리려면 hpcha-tui takeover-slurm --to {host} 명령을 실행하십시오.',
    ],
  }),
  SlurmWriterSilent: notice({
    en: [
      'slurmctld on {host} writes the heartbeat but does not respond. It is either taking over (up to a minute under load) or hung.',
      'Check again after a minute. If it still does not respond, continue: it is stopped once another controller is active.',
    ],
    ko: [
      '{host}의 slurmctld가 하트비트는 기록하지만 응답하지 않습니다. 페일오버 중이거나(부하가 크면 최대 1분) 멈춘 상태입니다.',
      '1분 뒤 다시 확인하고 그때도 응답이 없으면 진행하십시오. 다른 컨트롤러가 활성화된 뒤 이 slurmctld를 종료합니다.',
    ],
  }),
  SlurmWriterSilentBeside: notice({
    en: [
      'slurmctld on {host} writes the heartbeat but does not respond, and {others} has written it too. {host} is either taking over or hung while {others} is active.',
      'Check again after a minute. If both still write, continue: slurmctld on {host} is stopped.',
    ],
    ko: [
      '{host}의 slurmctld가 하트비트는 기록하지만 응답하지 않고, {others}도 하트비트를 기록했습니다. {host}이(가) 페일오버 중이거나 {others}이(가) 활성인 상태에서 멈춘 것입니다.',
      '1분 뒤 다시 확인하고 그때도 둘 다 기록 중이면 진행하십시오. {host}의 slurmctld를 종료합니다.',
    ],
  }),
  SlurmStateSplit: refusal({
    en: [
      "The volume has a split-brain (entries: {count}), possibly including Slurm's state.",
      'Resolve them first with hpcha-tui heal-gluster.',
    ],
    ko: [
      '볼륨의 항목 {count}개가 스플릿 브레인이며 Slurm 상태가 포함되었을 수 있습니다.',
      '먼저 hpcha-tui heal-gluster로 해결하십시오.',
    ],
  }),
  SlurmTargetUnknown: refusal({
    en: ['{host} is not a Slurm controller.', 'Choose one of: {names}.'],
    ko: ['{host}은(는) Slurm 컨트롤러가 아닙니다.', '다음 중에서 선택하십시오: {names}.'],
  }),
  SlurmTargetInControl: refusal({
    en: ['slurmctld is already active on {host}.', 'Choose another controller.'],
    ko: ['{host}의 slurmctld가 이미 활성 상태입니다.', '다른 컨트롤러를 선택하십시오.'],
  }),
  SlurmTargetUnseen: refusal({
    en: ['Slurm on {host} could not be checked ({why}).', 'Restore the connection, then try again.'],
    ko: ['{host}의 Slurm을 확인할 수 없습니다({why}).', '연결을 복구한 뒤 다시 실행하십시오.'],
  }),
  SlurmTargetStopped: refusal({
    en: ['slurmctld on {host} is {state}.', 'Start it with hpcha-tui start --phase 4.'],
    ko: ['{host}의 slurmctld가 {state} 상태입니다.', 'hpcha-tui start --phase 4로 시작하십시오.'],
  }),
  SlurmTargetSilent: refusal({
    en: ['slurmctld on {host} does not respond to any controller.', 'Check munge and the network there.'],
    ko: ['어떤 컨트롤러도 {host}의 slurmctld에서 응답을 받지 못합니다.', 'munge와 네트워크를 확인하십시오.'],
  }),
  SlurmTargetState: refusal({
    en: [
      "{host} cannot read Slurm's shared state ({why}) and would start with an empty job queue.",
      'Repair the mount first.',
    ],
    ko: [
      '{host}이(가) Slurm의 공유 상태를 읽지 못해({why}) 이대로 전환하면 빈 작업 큐로 시작하게 됩니다.',
      '마운트를 먼저 복구하십시오.',
    ],
  }),
  SlurmTargetKey: refusal({
    en: ['The munge key on {host} differs from the one in use.', 'Run hpcha-tui start --phase 4 first.'],
    ko: ['{host}의 munge 키가 사용 중인 키와 다릅니다.', '먼저 hpcha-tui start --phase 4를 실행하십시오.'],
  }),
  SlurmTargetConfig: refusal({
    en: ['slurm.conf on {host} differs from the one in use.', 'Run hpcha-tui start --phase 4 first.'],
    ko: ['{host}의 slurm.conf가 사용 중인 것과 다릅니다.', '먼저 hpcha-tui start --phase 4를 실행하십시오.'],
  }),
  SlurmTargetClock: refusal({
    en: [
      "The clock on {host} is off by {ms} ms. Slurm's heartbeat needs synchronised clocks.",
      'Fix its time synchronisation first.',
    ],
    ko: [
      '{host}의 시계가 {ms} ms 어긋나 있습니다. 하트비트 보호는 시계가 맞아야 유효합니다.',
      '먼저 시간 동기화를 고치십시오.',
    ],
  }),
  SlurmTargetNotReady: refusal({
    en: [
      '{host} is not ready to run slurmctld: {why}.',
      'Run hpcha-tui status and fix its Slurm findings, or choose another controller.',
    ],
    ko: [
      '{host}이(가) slurmctld를 실행할 준비가 되지 않았습니다: {why}.',
      'hpcha-tui status를 실행해 Slurm 진단 항목을 해결하거나 다른 컨트롤러를 선택하십시오.',
    ],
  }),
  AlignNothing: refusal({
    en: ['The VIP and the active slurmctld are already on {host}.', 'No action is needed.'],
    ko: ['VIP와 활성 slurmctld가 이미 {host}에 있습니다.', '조치가 필요 없습니다.'],
  }),
  SlurmWithoutLease: refusal({
    en: [
      'No controller that was read runs Slurm under the lease.',
      'To restore a backup, run hpcha-tui restore --service slurm.',
    ],
    ko: [
      '조회된 컨트롤러 중 리스로 Slurm을 실행하는 것이 없습니다.',
      '백업을 복원하려면 hpcha-tui restore --service slurm을 실행하십시오.',
    ],
  }),
  SlurmStateInUse: refusal({
    en: [
      'slurmctld on {host} is serving from the last saved state.',
      'To restore an older state anyway, specify it with --generation.',
    ],
    ko: [
      '{host}의 slurmctld가 마지막으로 저장된 상태로 동작 중입니다.',
      '그래도 이전 상태로 되돌리려면 --generation으로 지정하십시오.',
    ],
  }),
  SlurmNoSuchGeneration: refusal({
    en: [
      'No controller that was read has the generation {name}.',
      'Choose one from the table, or run hpcha-tui restore --service slurm.',
    ],
    ko: [
      '조회된 컨트롤러에 해당 세대({name})가 없습니다.',
      '표에서 하나를 고르거나 hpcha-tui restore --service slurm을 실행하십시오.',
    ],
  }),
  SlurmNoLostJobs: refusal({
    en: ['There are no lost jobs to acknowledge.', 'No action is needed.'],
    ko: ['확인 처리할 유실 작업이 없습니다.', '조치가 필요 없습니다.'],
  }),
  SlurmQueueNotCompared: refusal({
    en: [
      'The queue could not be compared with the accounting, because Slurm is busy or the queue is too long.',
      'Try again in a moment, or run sacctmgr show runawayjobs on a controller.',
    ],
    ko: [
      'Slurm이 바쁘거나 큐가 너무 길어서 큐를 어카운팅과 비교하지 못했습니다.',
      '잠시 후 다시 시도하거나 컨트롤러에서 sacctmgr show runawayjobs를 실행하십시오.',
    ],
  }),
  SlurmNoRebootProgram: refusal({
    en: [
      'Slurm has no RebootProgram.',
      'Run hpcha-tui start --phase 4, which sets it unless slurm.options has an empty RebootProgram.',
    ],
    ko: [
      'Slurm에 RebootProgram이 설정되어 있지 않습니다.',
      'hpcha-tui start --phase 4를 실행하십시오. slurm.options의 RebootProgram이 빈 값이 아니면 자동으로 설정됩니다.',
    ],
  }),
  SlurmRebootOfController: refusal({
    en: [
      '{host} is also a controller, so Slurm must not reboot it.',
      'Run hpcha-tui maintenance on {host}, then reboot it yourself.',
    ],
    ko: [
      '{host}은(는) 컨트롤러이기도 하므로 Slurm으로 재부팅할 수 없습니다.',
      'hpcha-tui maintenance on {host} 명령을 실행한 뒤 직접 재부팅하십시오.',
    ],
  }),
});
