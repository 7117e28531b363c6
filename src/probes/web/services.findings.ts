// The findings about the web services, nginx and its certificate.

import {defineFindings, withAdvice} from '../../base/core/finding-record.ts';

const renewCertificate = {
  check: {
    en: 'With `web.tls.mode: files`, replace the files; otherwise find out with `hpcha-tui logs --priority warning` why the renewal failed.',
    ko: '`web.tls.mode: files`이면 파일을 교체하고, 그 밖에는 `hpcha-tui logs --priority warning`으로 갱신 실패 원인을 확인하십시오.',
  },
  remedy: {en: 'Then run `hpcha-tui start --phase 6`.', ko: '그런 다음 `hpcha-tui start --phase 6`을 실행하십시오.'},
};

export const webRecords = defineFindings({
  WebServiceDown: {
    en: 'The web service {name} on {host} is {state}',
    ko: '{host}의 웹 서비스 {name}이(가) {state} 상태입니다',
    rule: {
      en: 'Warning if the unit of the service is not running.',
      ko: '경고: 서비스 유닛이 실행 중이 아닌 경우.',
    },
    advice: {
      check: {
        en: 'Read `journalctl -u hpcha-web@NAME` on the host.',
        ko: '해당 호스트에서 `journalctl -u hpcha-web@NAME`을 확인하십시오.',
      },
      remedy: {
        en: 'Then run `hpcha-tui start --phase 6`.',
        ko: '그런 다음 `hpcha-tui start --phase 6`을 실행하십시오.',
      },
    },
    incident: {cause: {of: 'web', rank: 2}, stopped: true},
  },
  WebServiceStarting: {
    en: 'The web service {name} on {host} is starting',
    ko: '{host}의 웹 서비스 {name}이(가) 시작 중입니다',
    rule: {en: 'Warning if the unit is activating.', ko: '경고: 유닛이 activating 상태인 경우.'},
    advice: {
      en: 'Wait. If it keeps restarting, read `journalctl -u hpcha-web@NAME` on the host.',
      ko: '기다리십시오. 재시작이 반복되면 해당 호스트에서 `journalctl -u hpcha-web@NAME`을 확인하십시오.',
    },
    incident: {follows: ['web']},
  },
  WebServiceSilent: {
    en: 'The web service {name} on {host} is running but does not respond: {why}',
    ko: '{host}의 웹 서비스 {name}이(가) 실행 중이지만 응답하지 않습니다: {why}',
    rule: {
      en: 'Warning if the unit is running and its health endpoint does not respond.',
      ko: '경고: 유닛은 실행 중이나 상태 엔드포인트가 응답하지 않는 경우.',
    },
    advice: {
      en: 'Read `journalctl -u hpcha-web@NAME` on the host, and restart that unit if it hangs.',
      ko: '해당 호스트에서 `journalctl -u hpcha-web@NAME`을 확인하고, 계속 응답하지 않으면 유닛을 재시작하십시오.',
    },
    incident: {follows: ['web'], followsMajorityLoss: true, graceSeconds: 15},
  },
  WebServiceFailed: {
    en: 'The web service {name} on {host} returns HTTP {http}; failed dependencies: {checks}',
    ko: '{host}의 웹 서비스 {name}이(가) HTTP {http}을(를) 반환합니다. 실패한 의존 서비스: {checks}',
    rule: {
      en: 'Warning if the health endpoint returns a status other than 200, or reports "failed".',
      ko: '경고: 상태 엔드포인트가 200 이외의 코드를 반환하거나 failed를 보고하는 경우.',
    },
    advice: {
      en: 'Repair the listed dependencies; their own findings say how.',
      ko: '표시된 의존 서비스를 해당 진단 항목의 조치에 따라 복구하십시오.',
    },
    incident: {
      follows: ['glusterfs', 'mariadb', 'redis', 'web'],
      followsChecks: ['store', 'database', 'redis'],
      followsMajorityLoss: true,
      graceSeconds: 15,
    },
  },
  WebServiceDegraded: {
    en: 'The web service {name} on {host} is degraded: {checks}',
    ko: '{host}의 웹 서비스 {name}이(가) 일부 기능 없이 동작합니다: {checks}',
    rule: {
      en: 'Warning if the health endpoint returns 200 and reports neither "ok" nor "failed".',
      ko: '경고: 상태 엔드포인트가 200을 반환하지만 ok도 failed도 아닌 상태를 보고하는 경우.',
    },
    advice: {
      en: 'Repair the listed dependencies. Until then some functions are unavailable.',
      ko: '표시된 의존 서비스를 복구하십시오. 그때까지 일부 기능을 쓸 수 없습니다.',
    },
    incident: {
      follows: ['glusterfs', 'mariadb', 'redis', 'web'],
      followsChecks: ['store', 'database', 'redis'],
      followsMajorityLoss: true,
      graceSeconds: 15,
    },
  },
  AlertChannelFailing: {
    en: 'Alerts are not being delivered through alerts.channels[{channels}]',
    ko: 'alerts.channels[{channels}] 채널로 알림이 전달되지 않습니다',
    rule: {
      en: 'Warning if an alert has been failing on a channel for five minutes, or if the mail server refused a recipient of the last mail. Channels are numbered from 0.',
      ko: '경고: 한 채널에서 알림 전송이 5분 동안 계속 실패하거나, 메일 서버가 마지막 메일의 수신자 일부를 거부한 경우. 채널 번호는 0부터 시작합니다.',
    },
    advice: {
      en: 'Run `hpcha-tui test-alerts` to see the error, and repair the channel. Waiting alerts are then sent automatically.',
      ko: '`hpcha-tui test-alerts`로 오류를 확인하고 채널을 복구하십시오. 대기 중인 알림은 그 뒤 자동으로 전송됩니다.',
    },
  },
  WebServiceNowhere: {
    en: 'The web service {name} is not available on any controller',
    ko: '웹 서비스 {name}이(가) 어느 컨트롤러에서도 동작하지 않습니다',
    rule: {
      en: 'Critical if the service, or nginx in front of it, works on no controller that was read. Warning while a controller is neither read nor confirmed down.',
      ko: '심각: 조회한 컨트롤러 중 서비스나 그 앞의 nginx가 동작하는 곳이 없는 경우. 경고: 조회하지 못했고 다운도 확인되지 않은 컨트롤러가 있는 경우.',
    },
    advice: {
      check: {en: 'Run `hpcha-tui health` to see what fails.', ko: '`hpcha-tui health`로 실패 항목을 확인하십시오.'},
      remedy: {
        en: 'Repair MariaDB, Redis and GlusterFS first, then run `hpcha-tui start --phase 6`.',
        ko: 'MariaDB, Redis, GlusterFS를 먼저 복구한 뒤 `hpcha-tui start --phase 6`을 실행하십시오.',
      },
    },
    incident: {outageOf: 'web', graceSeconds: 15},
  },
  WebProxyDown: {
    en: 'nginx on {host} is {state}, so the portal is unavailable on that host',
    ko: '{host}의 nginx가 {state} 상태라 브라우저가 접속할 수 없습니다',
    rule: {en: 'Warning if the nginx unit is not running.', ko: '경고: nginx 유닛이 실행 중이 아닌 경우.'},
    advice: {
      check: {en: 'Run `nginx -t` on the host.', ko: '해당 호스트에서 `nginx -t`로 설정을 확인하십시오.'},
      remedy: {
        en: 'Then run `hpcha-tui start --phase 6`.',
        ko: '그런 다음 `hpcha-tui start --phase 6`을 실행하십시오.',
      },
    },
    incident: {cause: {of: 'web', rank: 1}, stopped: true},
  },
  WebProxySilent: {
    en: 'nginx on {host} is running but fails its health check: {why}',
    ko: '{host}의 nginx가 실행 중이지만 상태 점검에 실패합니다: {why}',
    rule: {
      en: 'Warning if nginx is running and its own health endpoint does not return 200.',
      ko: '경고: nginx는 실행 중이나 자체 상태 엔드포인트가 200을 반환하지 않는 경우.',
    },
    advice: {
      check: {en: 'Read the nginx error log on the host.', ko: '해당 호스트의 nginx 오류 로그를 확인하십시오.'},
      remedy: {
        en: 'Then run `hpcha-tui start --phase 6`.',
        ko: '그런 다음 `hpcha-tui start --phase 6`을 실행하십시오.',
      },
    },
    incident: {follows: ['web']},
  },
  AppsNeedDomain: withAdvice({
    en: [
      'Users cannot start {apps}, because a browser separates the web pages of sessions reliably only by host name. Running sessions continue.',
      'Set web.apps.domain, or remove these apps from web.apps. If the site has no DNS, web.apps.accept_port_reuse: true offers them with weaker isolation. Then run hpcha-tui setup.',
    ],
    ko: [
      '브라우저는 호스트 이름으로만 세션의 웹 페이지를 확실히 분리하므로 사용자가 {apps} 앱을 시작할 수 없습니다. 실행 중인 세션은 유지됩니다.',
      'web.apps.domain을 지정하거나 web.apps에서 이 앱을 제거하십시오. DNS가 없는 사이트에서는 web.apps.accept_port_reuse: true로 더 약한 격리를 받아들이고 제공할 수 있습니다. 그런 다음 hpcha-tui setup을 실행하십시오.',
    ],
    rule: {
      en: 'Warning if web.apps has an app that serves web pages, and neither domain nor accept_port_reuse.',
      ko: '경고: web.apps에 웹 페이지를 제공하는 앱이 있는데 domain과 accept_port_reuse가 모두 없는 경우.',
    },
  }),
  WebCertificateMissing: {
    en: '{host} has no readable TLS certificate for the portal',
    ko: '{host}에 읽을 수 있는 포털 TLS 인증서가 없습니다',
    rule: {
      en: 'Warning if no certificate could be read from the path that nginx uses.',
      ko: '경고: nginx가 사용하는 경로에서 인증서를 읽지 못한 경우.',
    },
    advice: {
      check: {en: 'Check `web.tls`.', ko: '`web.tls`를 확인하십시오.'},
      remedy: {
        en: 'Then run `hpcha-tui start --phase 6`.',
        ko: '그런 다음 `hpcha-tui start --phase 6`을 실행하십시오.',
      },
    },
  },
  WebCertificateLacksName: withAdvice({
    en: [
      "The portal's certificate is not valid for {names}, so browsers reject it there.",
      "Run hpcha-tui start --phase 6. If this finding stays, the cluster's CA is constrained to other names: run hpcha-tui rotate web-ca, and have the users import the new CA.",
    ],
    ko: [
      '포털 인증서가 {names}에 유효하지 않아 브라우저가 해당 주소에서 거부합니다.',
      'hpcha-tui start --phase 6을 실행하십시오. 그래도 남아 있으면 클러스터 CA가 다른 이름으로 제한된 것이므로, hpcha-tui rotate web-ca를 실행하고 사용자에게 새 CA를 등록하도록 안내하십시오.',
    ],
    rule: {
      en: "Warning if a certificate from the cluster's CA lacks web.domain, the wildcard of web.apps.domain, a VIP or one of web.public_addresses.",
      ko: '경고: 클러스터 CA가 발급한 인증서에 web.domain, web.apps.domain의 와일드카드, VIP, web.public_addresses 중 빠진 것이 있는 경우.',
    },
  }),
  WebCertificateExpired: {
    en: 'The TLS certificate on {host} (issuer: {issuer}) expired on {until}; browsers reject it',
    ko: '{host}의 TLS 인증서({issuer} 발급)가 {until}에 만료되어 브라우저가 거부합니다',
    rule: {en: 'Critical if the certificate has expired.', ko: '심각: 인증서가 만료된 경우.'},
    advice: renewCertificate,
  },
  WebCertificateEnds: {
    en: 'The TLS certificate on {host} (issuer: {issuer}) expires in {days} days, on {until}, and has not been renewed',
    ko: '{host}의 TLS 인증서({issuer} 발급)가 {days}일 뒤({until}) 만료되지만 아직 갱신되지 않았습니다',
    rule: {
      en: 'Warning if the certificate expires within thresholds.certificate_warning_days. Critical within three days. For a short-lived certificate, the limits are the last 1/4 and the last 1/10 of its lifetime.',
      ko: '경고: thresholds.certificate_warning_days 안에 만료되는 경우. 심각: 3일 안에 만료되는 경우. 유효 기간이 짧은 인증서는 각각 기간의 마지막 1/4과 1/10이 기준입니다.',
    },
    advice: renewCertificate,
  },
  WebCertificateNotYet: {
    en: 'The TLS certificate on {host} is not valid before {from}',
    ko: '{host}의 TLS 인증서는 {from}부터 유효합니다',
    rule: {
      en: 'Warning if the validity period of the certificate has not started.',
      ko: '경고: 인증서의 유효 기간이 아직 시작되지 않은 경우.',
    },
    advice: {
      en: 'Check the clocks of the controller and of the host that issued the certificate.',
      ko: '컨트롤러와 인증서를 발급한 호스트의 시계를 확인하십시오.',
    },
  },
  WebVersionsDiffer: withAdvice({
    en: ['The web services run different builds ({versions}).', 'Run hpcha-tui start --phase 6.'],
    ko: ['웹 서비스의 빌드가 서로 다릅니다({versions}).', 'hpcha-tui start --phase 6을 실행하십시오.'],
    rule: {
      en: 'Warning if the services report different builds.',
      ko: '경고: 서비스마다 보고하는 빌드가 다른 경우.',
    },
    incident: {followsAnywhere: ['web']},
  }),
  WebControllerGone: {
    en: 'The web services on {host} are unavailable because the controller is down',
    ko: '{host} 장애로 웹 서비스가 중단되었습니다',
    rule: {
      en: 'Warning if the peers confirm that the controller is down.',
      ko: '경고: 다른 컨트롤러가 해당 컨트롤러의 다운을 확인한 경우.',
    },
    advice: {
      en: 'Bring the controller back online; see `ControllerLost`.',
      ko: '컨트롤러를 복구하십시오. `ControllerLost`를 참고하십시오.',
    },
    incident: {follows: ['web']},
  },
});
