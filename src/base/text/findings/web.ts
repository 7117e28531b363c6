// Messages of the findings about the web services, nginx and its certificate, by code.

import {defineMessages} from '../../core/message-catalogue.ts';
import {withAdvice} from '../message-kinds.ts';

export const webMessages = defineMessages({
  WebServiceDown: {
    en: 'The web service {name} on {host} is {state}',
    ko: '{host}의 웹 서비스 {name}이(가) {state} 상태입니다',
  },
  WebServiceStarting: {
    en: 'The web service {name} on {host} is starting',
    ko: '{host}의 웹 서비스 {name}이(가) 시작 중입니다',
  },
  WebServiceSilent: {
    en: 'The web service {name} on {host} is running but does not respond: {why}',
    ko: '{host}의 웹 서비스 {name}이(가) 실행 중이지만 응답하지 않습니다: {why}',
  },
  WebServiceFailed: {
    en: 'The web service {name} on {host} returns HTTP {http}; failed dependencies: {checks}',
    ko: '{host}의 웹 서비스 {name}이(가) HTTP {http}을(를) 반환합니다. 실패한 의존 서비스: {checks}',
  },
  WebServiceDegraded: {
    en: 'The web service {name} on {host} is degraded: {checks}',
    ko: '{host}의 웹 서비스 {name}이(가) 일부 기능 없이 동작합니다: {checks}',
  },
  AlertChannelFailing: {
    en: 'Alerts are not being delivered through alerts.channels[{channels}]',
    ko: 'alerts.channels[{channels}] 채널로 알림이 전달되지 않습니다',
  },
  WebServiceNowhere: {
    en: 'The web service {name} is not available on any controller',
    ko: '웹 서비스 {name}이(가) 어느 컨트롤러에서도 동작하지 않습니다',
  },
  WebProxyDown: {
    en: 'nginx on {host} is {state}, so the portal is unavailable on that host',
    ko: '{host}의 nginx가 {state} 상태라 브라우저가 접속할 수 없습니다',
  },
  WebProxySilent: {
    en: 'nginx on {host} is running but fails its health check: {why}',
    ko: '{host}의 nginx가 실행 중이지만 상태 점검에 실패합니다: {why}',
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
  }),
  WebCertificateMissing: {
    en: '{host} has no readable TLS certificate for the portal',
    ko: '{host}에 읽을 수 있는 포털 TLS 인증서가 없습니다',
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
  }),
  WebCertificateExpired: {
    en: 'The TLS certificate on {host} (issuer: {issuer}) expired on {until}; browsers reject it',
    ko: '{host}의 TLS 인증서({issuer} 발급)가 {until}에 만료되어 브라우저가 거부합니다',
  },
  WebCertificateEnds: {
    en: 'The TLS certificate on {host} (issuer: {issuer}) expires in {days} days, on {until}, and has not been renewed',
    ko: '{host}의 TLS 인증서({issuer} 발급)가 {days}일 뒤({until}) 만료되지만 아직 갱신되지 않았습니다',
  },
  WebCertificateNotYet: {
    en: 'The TLS certificate on {host} is not valid before {from}',
    ko: '{host}의 TLS 인증서는 {from}부터 유효합니다',
  },
  WebVersionsDiffer: withAdvice({
    en: ['The web services run different builds ({versions}).', 'Run hpcha-tui start --phase 6.'],
    ko: ['웹 서비스의 빌드가 서로 다릅니다({versions}).', 'hpcha-tui start --phase 6을 실행하십시오.'],
  }),
  WebControllerGone: {
    en: 'The web services on {host} are unavailable because the controller is down',
    ko: '{host} 장애로 웹 서비스가 중단되었습니다',
  },
});
