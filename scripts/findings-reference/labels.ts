// The introduction and the labels of the findings reference, in Markdown.

import {defineTexts} from '../../src/base/core/message-catalogue.ts';

export const label = defineTexts({
  title: {en: 'Findings, refusals and notices', ko: '진단 항목, 거부 사유, 안내'},
  intro: {
    en: 'Every message about the cluster has a stable code, which `--json` output contains. Search this page for the code or for a few words of the message. Names in braces, such as `{example}`, are replaced with values.',
    ko: '클러스터에 관한 모든 메시지에는 고정된 코드가 있으며 `--json` 출력에 포함됩니다. 이 페이지에서 코드나 메시지의 일부를 검색하십시오. `{example}`처럼 중괄호로 표시된 이름은 실제 값으로 바뀝니다.',
  },
  'intro.finding': {
    en: 'A **finding** is reported by `hpcha-tui status` and the console. Its severity is critical, warning, unknown (something could not be read) or info (no effect on the health status).',
    ko: '**진단 항목**은 `hpcha-tui status`와 콘솔이 보고합니다. 심각도는 심각, 경고, 확인 불가(조회하지 못함), 정보(전체 상태에 영향 없음) 중 하나입니다.',
  },
  'intro.refusal': {
    en: 'A **refusal** stops an operation before it changes anything. The command exits with code 77. A refusal that was overridden, and `AddressMissing` on a compute node, are printed as notices.',
    ko: '**거부 사유**는 운영 작업이 아무것도 변경하기 전에 중단시킵니다. 명령은 종료 코드 77로 끝납니다. 강제 진행한 거부 사유와 계산 노드의 `AddressMissing`은 안내로 출력됩니다.',
  },
  'intro.notice': {
    en: 'A **notice** is printed with a plan or during a run. It does not stop the operation.',
    ko: '**안내**는 계획과 함께 또는 실행 중에 출력되며 운영 작업을 중단시키지 않습니다.',
  },
  'intro.drill': {
    en: 'A **drill result** appears in the report of a drill.',
    ko: '**훈련 결과**는 훈련 보고서에 표시됩니다.',
  },
  contents: {en: 'Contents', ko: '목차'},
  overrides: {en: 'Overrides', ko: '강제 진행'},
  'overrides.intro': {
    en: 'Only the following refusals can be overridden. Add the option to the command that was refused, once for each code and host.',
    ko: '다음 거부 사유만 강제로 진행할 수 있습니다. 거부된 명령에 코드와 호스트마다 옵션을 하나씩 추가하십시오.',
  },
  'overrides.warning': {
    en: '**Warning:** an override switches off a safety check. Read its risk first.',
    ko: '**주의:** 강제 진행은 안전 점검을 끕니다. 먼저 위험을 확인하십시오.',
  },
  'overrides.head': {en: '| Refusal | Option | Risk |', ko: '| 거부 사유 | 옵션 | 위험 |'},
  'chapter.controllers': {en: 'Controllers and the cluster', ko: '컨트롤러와 클러스터'},
  'chapter.glusterfs': {en: 'GlusterFS', ko: 'GlusterFS'},
  'chapter.mariadb': {en: 'MariaDB Galera', ko: 'MariaDB Galera'},
  'chapter.redis': {en: 'Redis', ko: 'Redis'},
  'chapter.slurm': {en: 'Slurm', ko: 'Slurm'},
  'chapter.keepalived': {en: 'keepalived and the VIP', ko: 'keepalived와 VIP'},
  'chapter.web': {en: 'Web services', ko: '웹 서비스'},
  'chapter.doctor': {en: 'Results of doctor', ko: 'doctor 점검 결과'},
  'chapter.hosts': {en: 'Setup of hosts and packages', ko: '호스트와 패키지 설치'},
  'chapter.users': {en: 'Users and groups', ko: '사용자와 그룹'},
  'chapter.maintenance': {en: 'Maintenance', ko: '유지보수'},
  'chapter.lifecycle': {en: 'Node changes and upgrades', ko: '노드 변경과 업그레이드'},
  'chapter.power': {en: 'Power control', ko: '전원 제어'},
  'chapter.adopt': {en: 'Adoption', ko: '기존 클러스터 인수'},
  'chapter.backup': {en: 'Backup and restore', ko: '백업과 복원'},
  'chapter.runs': {en: 'Runs', ko: '실행'},
  'chapter.drills': {en: 'Tests and drills', ko: '테스트와 훈련'},
  posture: {en: 'Configuration weaknesses', ko: '구성상의 약점'},
  'posture.intro': {
    en: 'These settings and practices make a cluster less available than it appears. They are common in clusters that other tools set up.',
    ko: '다음 설정과 관행은 클러스터의 가용성을 겉보기보다 낮춥니다. 다른 도구로 구축한 클러스터에서 흔히 발견됩니다.',
  },
  'posture.head': {en: '| ID | Weakness | Findings | Fix |', ko: '| ID | 약점 | 진단 항목 | 해결 방법 |'},
  kind: {en: 'Kind', ko: '종류'},
  'kind.finding': {en: 'finding ({severities})', ko: '진단 항목({severities})'},
  'kind.refusal': {en: 'refusal; cannot be overridden', ko: '거부 사유, 강제 진행 불가'},
  'kind.overridable': {
    en: 'refusal; [can be overridden](#overrides), at a risk',
    ko: '거부 사유, 위험을 감수하고 [강제 진행 가능](#강제-진행)',
  },
  'kind.notice': {en: 'notice', ko: '안내'},
  'kind.drill': {en: 'drill result', ko: '훈련 결과'},
  rule: {en: 'Raised', ko: '발생 조건'},
  advice: {en: 'What to do', ko: '조치'},
  'severity.Critical': {en: 'critical', ko: '심각'},
  'severity.Warning': {en: 'warning', ko: '경고'},
  'severity.Unknown': {en: 'unknown', ko: '확인 불가'},
  'severity.Info': {en: 'info', ko: '정보'},
});
