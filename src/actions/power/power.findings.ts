// The refusals and notices about power control.

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const powerRecords = defineFindings({
  PowerBmcUnusable: refusal({
    en: [
      'The power of {hosts} cannot be switched ({why}).',
      'Check the power section of the configuration file with hpcha-tui power status.',
    ],
    ko: [
      '{hosts}의 전원을 제어할 수 없습니다({why}).',
      'hpcha-tui power status로 설정 파일의 power 섹션을 확인하십시오.',
    ],
  }),
  PowerByHand: notice({
    en: [
      'The power of {hosts} cannot be switched or confirmed ({why}).',
      'Use the power button, or repair the access to the BMC.',
    ],
    ko: ['{hosts}의 전원을 제어하거나 확인할 수 없습니다({why}).', '전원 버튼을 사용하거나 BMC 접속을 복구하십시오.'],
  }),
  PowerNoShutdown: refusal({
    en: [
      '{host} cannot be shut down over ssh ({why}).',
      'Restore the connection, or cut its power: hpcha-tui power off {host} --force',
    ],
    ko: [
      '{host}을(를) ssh로 종료할 수 없습니다({why}).',
      '연결을 복구하거나 전원을 차단하십시오: hpcha-tui power off {host} --force',
    ],
  }),
  PowerControllerInService: refusal({
    en: ['The controller {host} may still be in service.', 'Take it out first: hpcha-tui maintenance on {host}'],
    ko: [
      '컨트롤러 {host}이(가) 아직 서비스 중일 수 있습니다.',
      '먼저 서비스에서 제외하십시오: hpcha-tui maintenance on {host}',
    ],
    override: {
      scope: 'host',
      risk: {
        en: 'Its services fail over, and the cluster stops if too few controllers remain.',
        ko: '해당 호스트의 서비스가 페일오버되며, 남은 컨트롤러가 너무 적으면 클러스터가 멈춥니다.',
      },
    },
  }),
  PowerJobsRunning: refusal({
    en: [
      'Jobs are running on {nodes} ({count} in total).',
      'Drain the nodes and wait, or use --override PowerJobsRunning to requeue the batch jobs and cancel the others.',
    ],
    ko: [
      '{nodes}에서 작업이 실행 중입니다(총 {count}개).',
      '노드를 드레인하고 기다리거나, --override PowerJobsRunning으로 배치 작업은 다시 큐에 넣고 나머지는 취소하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {
        en: 'Batch jobs start again from the beginning. Jobs that cannot be requeued are cancelled.',
        ko: '배치 작업은 처음부터 다시 실행됩니다. 다시 큐에 넣을 수 없는 작업은 취소됩니다.',
      },
    },
  }),
  PowerJobsWithoutSlurm: refusal({
    en: [
      'Jobs are running on {nodes} ({count} in total), and no slurmctld is active that could requeue them.',
      'Start Slurm, or use --override PowerJobsWithoutSlurm to kill them.',
    ],
    ko: [
      '{nodes}에서 작업이 실행 중이며(총 {count}개), 이를 다시 큐에 넣을 활성 slurmctld가 없습니다.',
      'Slurm을 시작하거나, --override PowerJobsWithoutSlurm으로 작업을 강제 종료하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {en: 'The jobs are killed.', ko: '작업이 강제 종료됩니다.'},
    },
  }),
  PowerJobsUnknown: refusal({
    en: [
      'It is unknown whether jobs are running on {nodes} ({why}).',
      'Remove the cause, or use --override PowerJobsUnknown.',
    ],
    ko: [
      '{nodes}에서 작업이 실행 중인지 알 수 없습니다({why}).',
      '원인을 해결하거나 --override PowerJobsUnknown을 사용하십시오.',
    ],
    override: {
      scope: 'cluster',
      risk: {en: 'Any jobs on those nodes are killed.', ko: '해당 노드의 작업이 모두 강제 종료됩니다.'},
    },
  }),
  PowerNodesNotResumed: notice({
    en: [
      'No active slurmctld was found, so {nodes} will not be resumed.',
      'Run this command again when Slurm is running.',
    ],
    ko: [
      '활성 slurmctld를 찾지 못했으므로 {nodes}을(를) 재개하지 않습니다.',
      'Slurm이 실행되면 이 명령을 다시 실행하십시오.',
    ],
  }),
  GaleraPoweredOff: notice({
    en: [
      '{host} is powered off, according to its BMC. It may have newer commits than the other nodes.',
      'If it can boot, run hpcha-tui power on {host} instead. Otherwise keep it off until this plan has finished.',
    ],
    ko: [
      'BMC에 따르면 {host}의 전원이 꺼져 있습니다. 다른 노드보다 최신 커밋이 있을 수 있습니다.',
      '부팅할 수 있다면 대신 hpcha-tui power on {host} 명령을 실행하십시오. 그렇지 않으면 이 계획이 끝날 때까지 꺼 두십시오.',
    ],
  }),
});
