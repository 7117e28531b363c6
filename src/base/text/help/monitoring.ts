// The help of the commands that show the state of a cluster.

import type {HelpTable} from './command-help.ts';
import {exitCodeHelp} from './layout.ts';

export const monitoringHelp: HelpTable = {
  status: {
    summary: {en: 'check the health of the whole cluster', ko: '클러스터 전체 상태 점검'},
    description: {
      en: 'Check every service on every controller, and print the findings with their remedies. The exit code is the overall status, so the command can serve as a monitoring check.',
      ko: '모든 컨트롤러의 모든 서비스를 점검하고 진단 결과와 조치를 출력합니다. 종료 코드가 전체 상태이므로 모니터링 점검에 쓸 수 있습니다.',
    },
    inputs: {
      '--all': {en: 'also show the details of every controller', ko: '컨트롤러별 세부 항목도 표시'},
      '--format': {
        en: 'nagios prints one line for a monitoring system; the others are the formats of the legacy script',
        ko: 'nagios는 모니터링 시스템용 한 줄을 출력하고, 나머지는 이전 스크립트의 형식입니다',
      },
      '--keep': {
        en: 'keep a background monitor for ten minutes, so that repeated calls return a cached result while the status is ok',
        ko: '10분 동안 백그라운드에서 감시해, 정상인 동안에는 같은 명령에 캐시된 결과를 반환',
      },
      '--service': {
        en: 'check only this service: glusterfs, mariadb, redis, slurm, keepalived, web or host',
        ko: '이 서비스만 점검: glusterfs, mariadb, redis, slurm, keepalived, web, host',
      },
    },
    exitCodes: exitCodeHelp.health,
    examples: ['status', 'status --service mariadb --all', 'status --json --keep', 'status --format nagios'],
  },
  doctor: {
    summary: {en: 'check the hosts for common problems', ko: '호스트의 흔한 문제 점검'},
    description: {
      en: 'Check disks, names, clocks, the network, ports and packages on every host, before or after setup. Nothing is changed. Each problem is printed with its fix.',
      ko: 'setup 전후에 모든 호스트의 디스크, 이름, 시계, 네트워크, 포트, 패키지를 점검합니다. 아무것도 변경하지 않으며, 문제마다 해결 방법을 함께 표시합니다.',
    },
    exitCodes: exitCodeHelp.health,
    examples: ['doctor', 'doctor --json'],
  },
  health: {
    summary: {en: 'check the web services on every controller', ko: '컨트롤러별 웹 서비스 점검'},
    inputs: {
      '--output': {en: 'output format; default: table', ko: '출력 형식. 기본: table'},
      '--service': {
        en: 'check only this web service: auth, jobs, files, metrics, realtime, dashboard, monitoring or admin',
        ko: '이 웹 서비스만 점검: auth, jobs, files, metrics, realtime, dashboard, monitoring, admin',
      },
    },
    exitCodes: exitCodeHelp.health,
    examples: ['health', 'health --service auth --output json'],
  },
  logs: {
    summary: {
      en: 'show the merged systemd journals of all controllers',
      ko: '모든 컨트롤러의 systemd 저널을 합쳐 표시',
    },
    inputs: {
      '--unit': {en: 'only this unit, such as mariadb', ko: '이 유닛만. 예: mariadb'},
      '--host': {en: 'only this controller', ko: '이 컨트롤러만'},
      '--since': {
        en: 'period to show, such as 90s, 10min or 2h, up to 1d (default: the last 500 lines of each controller)',
        ko: '조회 기간. 예: 90s, 10min, 2h, 최대 1d(기본: 컨트롤러별 마지막 500줄)',
      },
      '--priority': {en: 'minimum priority, such as err or warning', ko: '최소 심각도. 예: err, warning'},
      '--grep': {
        en: 'only lines that contain these words; a leading ! excludes them instead',
        ko: '이 단어가 있는 줄만. 앞에 !를 붙이면 제외',
      },
      '--follow': {en: 'keep printing new lines until Ctrl-C', ko: 'Ctrl-C를 누를 때까지 새 로그 표시'},
    },
    examples: ['logs --since 10min --priority warning', 'logs --unit mariadb --host server2 --follow'],
  },
  incidents: {
    summary: {en: 'list past and current incidents', ko: '장애 이력 표시'},
    description: {
      en: 'List the incidents that the controllers recorded, and those that a console on this host recorded.',
      ko: '컨트롤러가 기록한 장애와 이 서버의 콘솔이 기록한 장애를 표시합니다.',
    },
    inputs: {
      '--markdown': {en: 'print Markdown, for a ticket', ko: '티켓에 붙여 넣을 Markdown으로 출력'},
      '--local': {en: 'do not contact the controllers', ko: '컨트롤러에 접속하지 않음'},
    },
    examples: ['incidents'],
  },
  'incidents show': {
    summary: {en: 'show the cause, timeline and downtime of an incident', ko: '장애의 원인, 경과, 중단 시간 표시'},
    inputs: {id: {en: 'incident ID, a part of it, or "last"', ko: '장애 ID, 그 일부 또는 last'}},
    examples: ['incidents show last --markdown'],
  },
  replay: {
    summary: {en: 'replay a console recording', ko: '콘솔 녹화 재생'},
    description: {
      en: 'Replay a console recording. No access to the cluster is needed. Without a terminal, the events are printed as text.',
      ko: '콘솔 녹화를 재생합니다. 클러스터에 접속할 필요가 없습니다. 터미널이 없으면 이벤트를 텍스트로 출력합니다.',
    },
    inputs: {
      file: {
        en: 'recording; omit it to list the recordings on this host',
        ko: '녹화 파일. 생략하면 이 서버의 녹화 목록 표시',
      },
      '--speed': {en: 'playback speed, from 0.25 to 64 (default: 1)', ko: '재생 속도, 0.25~64(기본: 1)'},
      '--judge': {
        en: 'evaluate the recorded readings with the current rules, and show where the status differs',
        ko: '녹화된 측정값을 현재 규칙으로 다시 판정해 달라진 부분 표시',
      },
    },
    examples: ['replay', 'replay failover.hpcha --speed 4'],
  },
};
