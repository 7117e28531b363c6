// The help of `config` and its subcommands.

import {type HelpTable, overwrite} from './command-help.ts';

export const configurationHelp: HelpTable = {
  config: {
    summary: {en: 'create, check and query the configuration file', ko: '설정 파일 생성, 검증, 조회'},
  },
  'config init': {
    summary: {en: 'create a commented example file', ko: '주석이 달린 예제 파일 생성'},
    description: {
      en: 'Create a commented configuration file with random passwords and mode 0600. An existing file is never overwritten. With --lang ko, the comments are in Korean.',
      ko: '무작위 비밀번호와 주석이 든 설정 파일을 모드 0600으로 생성합니다. 기존 파일은 덮어쓰지 않습니다. --lang ko를 지정하면 주석이 한국어로 작성됩니다.',
    },
    inputs: {
      file: {
        en: 'file to create (default: my_multihead_cluster.yaml)',
        ko: '생성할 파일(기본: my_multihead_cluster.yaml)',
      },
      '--inventory': {
        en: 'take the hosts from this Ansible inventory',
        ko: '이 Ansible 인벤토리에서 서버 목록을 가져옴',
      },
      '--controllers': {en: 'group of the controllers (default: controllers)', ko: '컨트롤러 그룹(기본: controllers)'},
      '--witness': {en: 'group of the witness (default: witness)', ko: '감시 노드 그룹(기본: witness)'},
      '--compute': {en: 'group of the compute nodes (default: compute)', ko: '계산 노드 그룹(기본: compute)'},
      '--login': {en: 'group of the login nodes (default: login)', ko: '로그인 노드 그룹(기본: login)'},
    },
    examples: [
      'config init',
      'config init staging.yaml --lang ko',
      'config init --inventory hosts.ini --controllers head',
    ],
  },
  'config inventory': {
    summary: {en: 'print the hosts as an Ansible inventory', ko: '서버 목록을 Ansible 인벤토리로 출력'},
    description: {
      en: 'Print an Ansible inventory in YAML, with the groups controllers, witness, compute and login. It contains no passwords.',
      ko: 'controllers, witness, compute, login 그룹으로 구성된 Ansible 인벤토리를 YAML로 출력합니다. 비밀번호는 포함하지 않습니다.',
    },
    examples: ['config inventory'],
  },
  'config check': {
    summary: {en: 'validate the file without contacting any host', ko: '서버에 접속하지 않고 설정 파일 검증'},
    inputs: {
      '--all': {
        en: 'do not group similar messages, and list every key of a legacy file',
        ko: '비슷한 메시지를 묶지 않고, 이전 형식 파일의 키를 모두 표시',
      },
    },
    examples: ['config check', 'config check --config staging.yaml --all'],
  },
  'config get': {
    summary: {en: 'print one value, for use in scripts', ko: '스크립트에서 쓸 값 하나 출력'},
    inputs: {
      key: {en: 'key path; the keys of legacy files also work', ko: '키 경로. 이전 형식의 키도 사용 가능'},
      '--reveal': {en: 'print secrets instead of hiding them', ko: '비밀 값도 그대로 출력'},
    },
    exitCodes: {en: '0 success, 1 the key is not set', ko: '0 성공, 1 값이 설정되어 있지 않음'},
    examples: ['config get network.vip', "config get 'nodes.controllers[].hostname'"],
  },
  'config import': {
    summary: {en: 'convert a legacy file to the current format', ko: '이전 형식의 파일을 현재 형식으로 변환'},
    description: {
      en: 'Convert a configuration file of the legacy shell scripts to the current format. The original is not changed.',
      ko: '이전 셸 스크립트의 설정 파일을 현재 형식으로 변환합니다. 원본은 바꾸지 않습니다.',
    },
    inputs: {
      old: {en: 'legacy configuration file', ko: '이전 형식의 설정 파일'},
      '--output': {
        en: 'file to create (default: the original name with .new before the extension)',
        ko: '생성할 파일(기본: 원본의 확장자 앞에 .new를 붙인 이름)',
      },
      ...overwrite,
    },
    examples: ['config import old.yaml --output my_multihead_cluster.yaml'],
  },
  'config pull': {
    summary: {en: "merge the cluster's configuration into your file", ko: '클러스터의 설정을 내 설정 파일에 병합'},
    description: {
      en: 'Fetch the current revision from the controllers, and merge it with your changes that are not applied yet. The previous version is saved as FILE.before. If you have no file yet, name a controller or the VIP. No host is changed.',
      ko: '컨트롤러에서 현재 리비전을 가져와 아직 적용하지 않은 내 변경과 병합합니다. 이전 내용은 FILE.before에 저장합니다. 파일이 아직 없으면 컨트롤러나 VIP를 지정하십시오. 서버는 바꾸지 않습니다.',
    },
    inputs: {
      host: {en: 'a controller or the VIP, as [USER@]HOST[:PORT]', ko: '컨트롤러 또는 VIP, [USER@]HOST[:PORT] 형식'},
      '--revision': {
        en: 'replace the settings with those of this revision, so that setup applies it again',
        ko: '설정을 이 리비전의 내용으로 교체. 이후 setup으로 다시 적용',
      },
      '--force': {en: 'discard your changes that are not applied', ko: '적용하지 않은 내 변경을 버림'},
      '--variables': {
        en: 'write the shell variables that the file needs to this new file, with mode 0600',
        ko: '설정 파일에 필요한 셸 변수를 이 새 파일에 모드 0600으로 저장',
      },
      '--identity': {en: 'SSH private key for HOST', ko: 'HOST에 접속할 SSH 개인 키'},
      '--known-hosts': {en: 'file to use instead of ~/.ssh/known_hosts', ko: '~/.ssh/known_hosts 대신 쓸 파일'},
      '--accept-new': {
        en: 'trust and save an unknown host key of HOST',
        ko: 'HOST의 처음 보는 호스트 키를 신뢰하고 저장',
      },
    },
    exitCodes: {en: '0 success, 1 the result needs your review', ko: '0 성공, 1 결과 검토 필요'},
    examples: ['config pull', 'config pull admin@192.168.1.100', 'config pull --revision 11'],
  },
  'config diff': {
    summary: {en: "compare your file with the cluster's configuration", ko: '내 설정 파일과 클러스터의 설정 비교'},
    description: {
      en: 'List the settings that differ between a revision and your file, or between two revisions. Secrets are never shown.',
      ko: '리비전과 내 파일 사이, 또는 두 리비전 사이에 다른 설정을 표시합니다. 비밀 값은 표시하지 않습니다.',
    },
    inputs: {
      from: {en: 'revision to compare (default: the current one)', ko: '비교할 리비전(기본: 현재 리비전)'},
      to: {en: 'revision to compare it with (default: your file)', ko: '비교 대상 리비전(기본: 내 파일)'},
    },
    exitCodes: {en: '0 no difference, 1 some settings differ', ko: '0 차이 없음, 1 다른 설정이 있음'},
    examples: ['config diff', 'config diff 11 12'],
  },
  'config log': {
    summary: {en: 'list who changed the configuration, when and why', ko: '누가 언제 왜 설정을 바꿨는지 표시'},
    inputs: {'--last': {en: 'number of revisions to list (default: 20)', ko: '표시할 리비전 수(기본: 20)'}},
    examples: ['config log', 'config log --last 100 --json'],
  },
  'config edit': {
    summary: {en: "edit the cluster's configuration and apply the change", ko: '클러스터의 설정을 편집하고 변경 적용'},
    description: {
      en: 'Update your file like config pull, open it in $VISUAL or $EDITOR, and show a plan of the change. The edit is saved to your file when you confirm the plan.',
      ko: 'config pull처럼 내 파일을 갱신하고 $VISUAL 또는 $EDITOR로 연 뒤 변경 계획을 표시합니다. 계획을 확인하면 편집한 내용을 내 파일에 저장합니다.',
    },
    examples: ['config edit', "config edit --reason 'longer jobs in short'"],
  },
  'config absorb': {
    summary: {en: 'import settings that were edited on the hosts', ko: '서버에서 직접 수정한 설정을 설정 파일에 반영'},
    description: {
      en: 'Add settings that were edited manually on the hosts to the configuration file. The previous version is saved as FILE.before. No host is changed.',
      ko: '서버에서 직접 수정한 설정을 설정 파일에 추가합니다. 이전 내용은 FILE.before에 저장하며 서버는 바꾸지 않습니다.',
    },
    inputs: {'--dry-run': {en: 'only list the settings', ko: '설정을 표시만 함'}},
    exitCodes: {en: '0 success, 1 some settings could not be imported', ko: '0 성공, 1 일부 설정을 반영하지 못함'},
    examples: ['config absorb --dry-run'],
  },
  'config schema': {
    summary: {en: 'print the JSON Schema of the file', ko: '설정 파일의 JSON 스키마 출력'},
    examples: ['config schema > cluster.schema.json'],
  },
  'config sudoers': {
    summary: {en: 'print a sudoers file for a read-only account', ko: '보기 전용 계정의 sudoers 파일 출력'},
    inputs: {user: {en: 'account name (default: hpcha-watch)', ko: '계정 이름(기본: hpcha-watch)'}},
    examples: ['config sudoers monitor'],
  },
  'config path': {
    summary: {en: 'print the path of the file that would be used', ko: '사용할 설정 파일의 경로 출력'},
    examples: ['config path'],
  },
};
