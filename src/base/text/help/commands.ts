// The help of every command: `--help`, the man page and docs/reference/commands.md are all made from this table.
// The help of an action is part of its definition in src/base/text/actions.

import type {CommandHelp} from '../../core/action-definition.ts';
import {actionHelp} from '../action-forms.ts';
import type {HelpTable} from './command-help.ts';
import {configurationHelp} from './configuration.ts';
import {deploymentHelp} from './deployment.ts';
import {historyHelp} from './history.ts';
import {internalHelp} from './internal.ts';
import {maintenanceHelp} from './maintenance.ts';
import {monitoringHelp} from './monitoring.ts';
import {peopleHelp} from './people.ts';
import {powerHelp} from './power.ts';
import {testingHelp} from './testing.ts';
import {workloadHelp} from './workload.ts';

const program: CommandHelp = {
  summary: {
    en: 'deploy, monitor and operate an HPC cluster with redundant head nodes',
    ko: '헤드 노드를 다중화한 HPC 클러스터의 배포, 모니터링, 운영',
  },
  description: {
    en: 'Deploy, monitor and operate an HPC cluster with redundant head nodes. Without a command, hpcha-tui opens the interactive console, or prints the status if no terminal is attached.',
    ko: '헤드 노드를 다중화한 HPC 클러스터를 배포, 모니터링, 운영합니다. 명령 없이 실행하면 콘솔을 열고, 터미널이 없으면 상태를 출력합니다.',
  },
  inputs: {
    '--operate': {en: 'start in operate mode, which allows changes', ko: '변경이 가능한 운영 모드로 시작'},
    '--plain': {en: 'line-by-line output for screen readers', ko: '스크린 리더용 줄 단위 출력'},
    '--theme': {en: 'colour theme', ko: '색상 테마'},
    '--no-bell': {
      en: 'do not ring the bell when the status gets worse (same as HPCHA_BELL=off)',
      ko: '상태가 나빠져도 소리를 내지 않음(HPCHA_BELL=off와 같음)',
    },
  },
  exitCodes: {
    en: '0 success, 1 to 3 depending on the command, 130 cancelled',
    ko: '0 성공, 1~3 명령별 의미, 130 중단됨',
  },
  examples: ['config init', 'setup', 'status', '--operate'],
};

const other: HelpTable = {
  help: {
    summary: {en: 'show the help of a command', ko: '명령의 도움말 표시'},
    inputs: {command: {en: 'command and subcommand', ko: '명령과 하위 명령'}},
    examples: ['help status', 'help node add'],
  },
  completion: {
    summary: {en: 'print a shell completion script', ko: '셸 자동 완성 스크립트 출력'},
    inputs: {shell: {en: 'your shell', ko: '사용하는 셸'}},
    examples: ['completion bash > /etc/bash_completion.d/hpcha-tui'],
  },
  version: {summary: {en: 'print the version', ko: '버전 출력'}, examples: ['version']},
};

/** By the command's path, such as `node add`. The program itself has the empty path. */
export const commandHelp: HelpTable = {
  '': program,
  ...configurationHelp,
  ...deploymentHelp,
  ...monitoringHelp,
  ...maintenanceHelp,
  ...peopleHelp,
  ...powerHelp,
  ...workloadHelp,
  ...actionHelp(),
  ...historyHelp,
  ...testingHelp,
  ...other,
  ...internalHelp,
};
