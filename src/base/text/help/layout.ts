// The parts of the help that do not belong to one command: headings, command groups, shared options and exit codes.

import type {ActionDefinition} from '../../core/action-definition.ts';
import type {Message, Messages} from '../../core/message.ts';
import {defineTexts} from '../../core/message-catalogue.ts';
import {backupActions} from '../actions/backup.ts';
import {deploymentActions} from '../actions/deployment.ts';
import {maintenanceActions} from '../actions/maintenance.ts';
import {portalActions} from '../actions/portal.ts';
import {repairActions} from '../actions/repair.ts';
import {runActions} from '../actions/run.ts';
import {slurmActions} from '../actions/slurm.ts';
import {switchoverActions} from '../actions/switchover.ts';
import {testingActions} from '../actions/testing.ts';

export const helpText = defineTexts({
  usage: {en: 'Usage:', ko: '사용법:'},
  commands: {en: 'Commands:', ko: '명령:'},
  arguments: {en: 'Arguments:', ko: '인수:'},
  options: {en: 'Options:', ko: '옵션:'},
  consoleOptions: {en: 'Console options:', ko: '콘솔 옵션:'},
  globalOptions: {en: 'Global options:', ko: '공통 옵션:'},
  examples: {en: 'Examples:', ko: '예:'},
  exitCodes: {en: 'Exit codes:', ko: '종료 코드:'},
  required: {en: '(required)', ko: '(필수)'},
  repeatable: {en: '(repeatable)', ko: '(여러 번 지정 가능)'},
  choices: {en: '(one of: {names})', ko: '(선택 가능: {names})'},
  onlyInMode: {en: '(with --mode {mode})', ko: '(--mode {mode}일 때)'},
  more: {
    en: 'Run "{command} COMMAND" for the options and examples of a command.',
    ko: '명령별 옵션과 예는 "{command} COMMAND"로 확인하십시오.',
  },
});

export type CommandGroup = {readonly title: Message; readonly commands: readonly string[]};

/** The named commands, followed by the other commands that are generated from these actions. */
function commandsOf(
  actions: Readonly<Record<string, ActionDefinition>>,
  named: readonly string[] = [],
): readonly string[] {
  return [...new Set([...named, ...Object.keys(actions).filter((id) => actions[id]?.command !== 'own')])];
}

/** Every public top-level command is in exactly one group. */
export const commandGroups: readonly CommandGroup[] = [
  {
    title: {en: 'Configure and deploy', ko: '설정과 배포'},
    commands: commandsOf(deploymentActions, [
      'config',
      'doctor',
      'setup',
      'start',
      'stop',
      'discover',
      'adopt',
      'bundle',
      'uninstall',
    ]),
  },
  {title: {en: 'Monitor', ko: '모니터링'}, commands: ['status', 'health', 'logs', 'incidents', 'replay']},
  {
    title: {en: 'Daily work', ko: '일상 업무'},
    commands: [
      'jobs',
      'nodes',
      'partitions',
      'reservations',
      'qos',
      'fairshare',
      'licenses',
      'user',
      'software',
      'disks',
      'exec',
      'report',
    ],
  },
  {
    title: {en: 'Maintenance', ko: '유지보수'},
    commands: commandsOf(maintenanceActions, [
      'can-stop',
      'maintenance',
      'power',
      'node',
      'updates',
      'upgrade',
      'rotate',
    ]),
  },
  {title: {en: 'Switchover', ko: '서비스 전환'}, commands: commandsOf(switchoverActions)},
  {title: {en: 'Repair', ko: '복구'}, commands: commandsOf(repairActions)},
  {title: {en: 'Backup and restore', ko: '백업과 복원'}, commands: commandsOf(backupActions)},
  {title: {en: 'Slurm nodes and jobs', ko: 'Slurm 노드와 작업'}, commands: commandsOf(slurmActions)},
  {title: {en: 'Alerts and portal', ko: '알림과 포털'}, commands: commandsOf(portalActions)},
  {
    title: {en: 'Runs and audit log', ko: '실행 기록과 감사 로그'},
    commands: commandsOf(runActions, ['runs', 'journal']),
  },
  {
    title: {en: 'Tests and drills', ko: '테스트와 장애 훈련'},
    commands: commandsOf(testingActions, ['test', 'drill', 'lab']),
  },
  {title: {en: 'Other commands', ko: '기타 명령'}, commands: ['help', 'completion', 'version']},
];

/** Options of the program that matter to commands. Its remaining options are described under the program itself. */
export const globalOptionHelp: Messages = {
  '--config': {
    en: 'configuration file (default: my_multihead_cluster.yaml in the current directory, ~/.config/hpcha or /etc/hpcha)',
    ko: '설정 파일(기본: 현재 디렉터리, ~/.config/hpcha, /etc/hpcha 순으로 찾은 my_multihead_cluster.yaml)',
  },
  '--cluster': {
    en: 'use ~/.config/hpcha/clusters/NAME.yaml; the console also accepts "all"',
    ko: '~/.config/hpcha/clusters/NAME.yaml 사용. 콘솔에서는 all도 가능',
  },
  '--json': {en: 'print the result as JSON', ko: '결과를 JSON으로 출력'},
  '--lang': {en: 'output language; default: from the locale', ko: '출력 언어. 기본값은 로캘을 따름'},
  '--no-color': {en: 'disable colours (same as NO_COLOR)', ko: '색상 사용 안 함(NO_COLOR와 같음)'},
  '--timeout': {en: 'time limit for status, health and exec', ko: 'status, health, exec의 제한 시간'},
  '--verbose': {en: 'print more detail', ko: '자세히 출력'},
  '--watch': {
    en: 'read-only: refuse every change; with status, repeat after 2 to 5 s',
    ko: '보기 전용: 모든 변경 거부. status에서는 2~5초 뒤 다시 조회',
  },
  '--version': {en: 'print the version', ko: '버전 출력'},
};

/** Options of every command that changes the cluster. A command may describe one of them differently. */
export const runOptionHelp: Messages = {
  '--dry-run': {en: 'show what would change, and change nothing', ko: '변경될 내용만 표시하고 실제로는 바꾸지 않음'},
  '--yes': {en: 'do not prompt for confirmation', ko: '확인 질문 생략'},
  '--confirm': {
    en: 'with --yes: the name that the prompt would ask for, which is the target of a disruptive operation or the cluster name for a destructive one',
    ko: '--yes와 함께 사용: 확인 질문에 입력할 이름. 일시 중단 작업은 대상 이름, 고위험 작업은 클러스터 이름',
  },
  '--reason': {
    en: 'reason for the audit log, also shown to operators who find the cluster locked; needed with --confirm',
    ko: '감사 로그에 남길 이유. 잠금 안내에도 표시되며 --confirm을 쓸 때 필요',
  },
  '--override': {
    en: 'proceed despite a refusal that is marked as overridable',
    ko: '강제 진행이 허용된 거부 사유를 무시하고 진행',
  },
};

export const exitCodeHelp = {
  success: {en: '0 success', ko: '0 성공'},
  health: {en: '0 ok, 1 warning, 2 critical, 3 unknown', ko: '0 정상, 1 경고, 2 심각, 3 확인 불가'},
  run: {
    en: '0 done, 1 failed, 3 outcome unknown, 130 cancelled',
    ko: '0 완료, 1 실패, 3 결과 확인 불가, 130 중단됨',
  },
  errors: {
    en: '64 usage error, 65 invalid data, 69 unreachable or missing, 70 internal error, 75 cluster locked, 77 refused, 78 configuration error',
    ko: '64 사용법 오류, 65 데이터 오류, 69 접속 불가 또는 대상 없음, 70 내부 오류, 75 클러스터 잠김, 77 거부됨, 78 설정 오류',
  },
} as const satisfies Messages;
