// The findings about pending security updates and reboots. Each covers all hosts, so a cluster has at most three.

import {defineFindings} from '../../base/core/finding-record.ts';

const upgradeAdvice = {
  check: {
    en: 'Check `apt list --upgradable` on those hosts.',
    ko: '해당 호스트에서 `apt list --upgradable`을 확인하십시오.',
  },
  remedy: {
    en: '`hpcha-tui updates` lists the hosts. Run `hpcha-tui upgrade --reboot --if-needed`.',
    ko: '`hpcha-tui updates`로 호스트별 내용을 확인하고 `hpcha-tui upgrade --reboot --if-needed`를 실행하십시오.',
  },
};

export const updateRecords = defineFindings({
  SecurityUpdatesPending: {
    en: 'Security updates are pending on {hosts} (oldest: {days} d): {names}',
    ko: '{hosts}에 적용하지 않은 보안 업데이트가 있습니다(최장 {days}일): {names}',
    rule: {
      en: 'Info if a security suite offers a newer version of an installed package. Warning after 14 days.',
      ko: '정보: 보안 저장소에 설치된 패키지의 새 버전이 있는 경우. 경고: 14일이 지난 경우.',
    },
    advice: upgradeAdvice,
  },
  RebootNeeded: {
    en: 'A reboot is needed on {hosts} (oldest: {days} d): {names}',
    ko: '{hosts}에 재부팅이 필요합니다(최장 {days}일): {names}',
    rule: {
      en: 'Info if a kernel was installed after the boot, /run/reboot-required exists, or a service runs a replaced program or library. Warning after 14 days.',
      ko: '정보: 부팅 후 커널이 설치되었거나, /run/reboot-required가 있거나, 서비스가 교체된 프로그램이나 라이브러리로 실행 중인 경우. 경고: 14일이 지난 경우.',
    },
    advice: upgradeAdvice,
  },
  UpdatesUnknown: {
    en: 'It is unknown whether security updates are pending on {hosts}: {why}',
    ko: '{hosts}에 적용할 보안 업데이트가 있는지 알 수 없습니다: {why}',
    rule: {
      en: 'Info if apt fails on a host, if its list of security updates is 14 days old, or if it has not reported for hours.',
      ko: '정보: 호스트에서 apt가 실패하거나, 보안 업데이트 목록이 14일 이상 지났거나, 몇 시간째 보고가 없는 경우.',
    },
    advice: {
      en: 'Run `apt-get update` and `systemctl status hpcha-updates` on the host. A node reports through the shared file system.',
      ko: '해당 호스트에서 `apt-get update`와 `systemctl status hpcha-updates`를 실행하십시오. 노드는 공유 파일 시스템을 통해 보고합니다.',
    },
  },
});
