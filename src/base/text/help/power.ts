// The help of `power` and its subcommands.

import type {HelpTable} from './command-help.ts';

const hosts = {en: 'host names, or a range such as node[001-008]', ko: '호스트 이름 또는 node[001-008] 같은 범위'};

export const powerHelp: HelpTable = {
  power: {
    summary: {en: 'power hosts or the whole cluster off and on', ko: '서버 또는 클러스터 전체의 전원 끄기와 켜기'},
    description: {
      en: 'Control the power of hosts over IPMI, Redfish or a fence agent. The BMCs are listed in the power section of the configuration file, each with hosts, address, user and password. They must be reachable from this host.',
      ko: 'IPMI, Redfish 또는 펜스 에이전트로 서버의 전원을 제어합니다. BMC는 설정 파일의 power 섹션에 hosts, address, user, password로 지정합니다. 이 호스트에서 BMC에 접속할 수 있어야 합니다.',
    },
  },
  'power status': {
    summary: {en: 'show the power state that the BMCs report', ko: 'BMC가 보고하는 전원 상태 표시'},
    inputs: {hosts},
    exitCodes: {
      en: '0 all states are known, 1 a host is on but ssh fails, 2 a BMC contradicts its host, 3 a BMC could not be queried',
      ko: '0 모든 상태 확인, 1 전원은 켜져 있으나 ssh 실패, 2 BMC와 호스트 상태 불일치, 3 BMC 조회 실패',
    },
    examples: ['power status', 'power status server2'],
  },
  'power on': {
    summary: {en: 'power hosts on, and resume the nodes among them', ko: '서버의 전원을 켜고 계산 노드를 재개'},
    inputs: {
      hosts,
      '--all': {
        en: 'power on the controllers, start the services, and then power on the nodes',
        ko: '컨트롤러의 전원을 켜고 서비스를 시작한 뒤 노드의 전원을 켬',
      },
    },
    examples: ['power on node001', 'power on --all'],
  },
  'power off': {
    summary: {en: 'drain hosts and shut them down', ko: '서버를 드레인하고 종료'},
    inputs: {
      hosts,
      '--all': {
        en: 'shut down the nodes, stop the services, and then shut down the controllers',
        ko: '노드를 종료하고 서비스를 중지한 뒤 컨트롤러를 종료',
      },
      '--force': {en: 'cut the power through the BMC, without a shutdown', ko: '종료 절차 없이 BMC로 전원 차단'},
    },
    examples: ['power off node001', 'power off server2 --force', 'power off --all --dry-run'],
  },
};
