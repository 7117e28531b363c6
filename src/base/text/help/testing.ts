// The help of `drill` and `lab`.

import {type HelpTable, runId} from './command-help.ts';

export const testingHelp: HelpTable = {
  drill: {summary: {en: 'rehearse failures and measure the recovery', ko: '장애 훈련과 복구 시간 측정'}},
  'drill list': {
    summary: {en: 'list the drills with their predicted downtime', ko: '훈련 목록과 예상 중단 시간'},
    examples: ['drill list'],
  },
  'drill run': {
    summary: {en: 'run one drill', ko: '훈련 하나 실행'},
    description: {
      en: 'Inject one fault, measure the downtime and data loss, and recover automatically. Confirm a drill of class P or W with the name of its target. Class L runs only in a lab and is confirmed with the cluster name.',
      ko: '장애 하나를 주입해 중단 시간과 유실을 측정하고 자동으로 원상 복구합니다. P, W등급은 대상 이름으로 승인합니다. L등급은 시험 환경(lab) 전용이며 클러스터 이름으로 승인합니다.',
    },
    inputs: {
      id: {en: 'drill ID from drill list', ko: 'drill list에 나오는 훈련 ID'},
      '--target': {en: 'target controller (default: chosen by the drill)', ko: '대상 컨트롤러(기본: 훈련이 선택)'},
    },
    examples: ['drill run D01 --dry-run', 'drill run D01'],
  },
  'drill report': {
    summary: {en: 'show the report and timeline of a drill', ko: '훈련 보고서와 타임라인 표시'},
    inputs: {run: runId.id},
    examples: ['drill report'],
  },
  'drill history': {
    summary: {en: 'list past drills and trends in their downtime', ko: '훈련 이력과 중단 시간 추이'},
    inputs: {id: {en: 'show only this drill', ko: '이 훈련만 표시'}},
    examples: ['drill history', 'drill history D01'],
  },
  lab: {
    summary: {en: 'run a test cluster on this Linux host', ko: '이 Linux 서버에서 시험 환경(lab) 실행'},
    description: {
      en: 'Run controllers with real services in namespaces on this Linux host. Root privileges are required. hpcha-tui lab --help lists the lab commands.',
      ko: '실제 서비스를 실행하는 컨트롤러를 이 Linux 서버의 네임스페이스에 만듭니다. root 권한이 필요합니다. 명령 목록은 hpcha-tui lab --help에 있습니다.',
    },
    inputs: {words: {en: 'lab command and its options', ko: 'lab 명령과 옵션'}},
    examples: ['lab check', 'lab up', 'lab down --wipe'],
  },
};
