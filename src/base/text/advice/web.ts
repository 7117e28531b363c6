// What to do about each code concerning the web services, nginx and its certificate, where the message itself does not
// say so. In Markdown.

import type {Advice, AdviceByCode} from '../findings.ts';

const renewCertificate: Advice = {
  check: {
    en: 'With `web.tls.mode: files`, replace the files; otherwise find out with `hpcha-tui logs --priority warning` why the renewal failed.',
    ko: '`web.tls.mode: files`이면 파일을 교체하고, 그 밖에는 `hpcha-tui logs --priority warning`으로 갱신 실패 원인을 확인하십시오.',
  },
  remedy: {en: 'Then run `hpcha-tui start --phase 6`.', ko: '그런 다음 `hpcha-tui start --phase 6`을 실행하십시오.'},
};

export const webAdvice = {
  WebServiceDown: {
    check: {
      en: 'Read `journalctl -u hpcha-web@NAME` on the host.',
      ko: '해당 호스트에서 `journalctl -u hpcha-web@NAME`을 확인하십시오.',
    },
    remedy: {en: 'Then run `hpcha-tui start --phase 6`.', ko: '그런 다음 `hpcha-tui start --phase 6`을 실행하십시오.'},
  },
  WebServiceStarting: {
    en: 'Wait. If it keeps restarting, read `journalctl -u hpcha-web@NAME` on the host.',
    ko: '기다리십시오. 재시작이 반복되면 해당 호스트에서 `journalctl -u hpcha-web@NAME`을 확인하십시오.',
  },
  WebServiceSilent: {
    en: 'Read `journalctl -u hpcha-web@NAME` on the host, and restart that unit if it hangs.',
    ko: '해당 호스트에서 `journalctl -u hpcha-web@NAME`을 확인하고, 계속 응답하지 않으면 유닛을 재시작하십시오.',
  },
  WebServiceFailed: {
    en: 'Repair the listed dependencies; their own findings say how.',
    ko: '표시된 의존 서비스를 해당 진단 항목의 조치에 따라 복구하십시오.',
  },
  WebServiceDegraded: {
    en: 'Repair the listed dependencies. Until then some functions are unavailable.',
    ko: '표시된 의존 서비스를 복구하십시오. 그때까지 일부 기능을 쓸 수 없습니다.',
  },
  AlertChannelFailing: {
    en: 'Run `hpcha-tui test-alerts` to see the error, and repair the channel. Waiting alerts are then sent automatically.',
    ko: '`hpcha-tui test-alerts`로 오류를 확인하고 채널을 복구하십시오. 대기 중인 알림은 그 뒤 자동으로 전송됩니다.',
  },
  WebServiceNowhere: {
    check: {en: 'Run `hpcha-tui health` to see what fails.', ko: '`hpcha-tui health`로 실패 항목을 확인하십시오.'},
    remedy: {
      en: 'Repair MariaDB, Redis and GlusterFS first, then run `hpcha-tui start --phase 6`.',
      ko: 'MariaDB, Redis, GlusterFS를 먼저 복구한 뒤 `hpcha-tui start --phase 6`을 실행하십시오.',
    },
  },
  WebProxyDown: {
    check: {en: 'Run `nginx -t` on the host.', ko: '해당 호스트에서 `nginx -t`로 설정을 확인하십시오.'},
    remedy: {en: 'Then run `hpcha-tui start --phase 6`.', ko: '그런 다음 `hpcha-tui start --phase 6`을 실행하십시오.'},
  },
  WebProxySilent: {
    check: {en: 'Read the nginx error log on the host.', ko: '해당 호스트의 nginx 오류 로그를 확인하십시오.'},
    remedy: {en: 'Then run `hpcha-tui start --phase 6`.', ko: '그런 다음 `hpcha-tui start --phase 6`을 실행하십시오.'},
  },
  WebCertificateMissing: {
    check: {en: 'Check `web.tls`.', ko: '`web.tls`를 확인하십시오.'},
    remedy: {en: 'Then run `hpcha-tui start --phase 6`.', ko: '그런 다음 `hpcha-tui start --phase 6`을 실행하십시오.'},
  },
  WebCertificateExpired: renewCertificate,
  WebCertificateEnds: renewCertificate,
  WebCertificateNotYet: {
    en: 'Check the clocks of the controller and of the host that issued the certificate.',
    ko: '컨트롤러와 인증서를 발급한 호스트의 시계를 확인하십시오.',
  },
  WebControllerGone: {
    en: 'Bring the controller back online; see `ControllerLost`.',
    ko: '컨트롤러를 복구하십시오. `ControllerLost`를 참고하십시오.',
  },
} satisfies AdviceByCode;
