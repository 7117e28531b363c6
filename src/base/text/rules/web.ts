// When each finding about the web services, nginx and its certificate is raised, and with which severity.

import type {MessagesByCode} from '../findings.ts';

export const webRules = {
  WebServiceDown: {
    en: 'Warning if the unit of the service is not running.',
    ko: '경고: 서비스 유닛이 실행 중이 아닌 경우.',
  },
  WebServiceStarting: {en: 'Warning if the unit is activating.', ko: '경고: 유닛이 activating 상태인 경우.'},
  WebServiceSilent: {
    en: 'Warning if the unit is running and its health endpoint does not respond.',
    ko: '경고: 유닛은 실행 중이나 상태 엔드포인트가 응답하지 않는 경우.',
  },
  WebServiceFailed: {
    en: 'Warning if the health endpoint returns a status other than 200, or reports "failed".',
    ko: '경고: 상태 엔드포인트가 200 이외의 코드를 반환하거나 failed를 보고하는 경우.',
  },
  WebServiceDegraded: {
    en: 'Warning if the health endpoint returns 200 and reports neither "ok" nor "failed".',
    ko: '경고: 상태 엔드포인트가 200을 반환하지만 ok도 failed도 아닌 상태를 보고하는 경우.',
  },
  AlertChannelFailing: {
    en: 'Warning if an alert has been failing on a channel for five minutes, or if the mail server refused a recipient of the last mail. Channels are numbered from 0.',
    ko: '경고: 한 채널에서 알림 전송이 5분 동안 계속 실패하거나, 메일 서버가 마지막 메일의 수신자 일부를 거부한 경우. 채널 번호는 0부터 시작합니다.',
  },
  WebServiceNowhere: {
    en: 'Critical if the service, or nginx in front of it, works on no controller that was read. Warning while a controller is neither read nor confirmed down.',
    ko: '심각: 조회한 컨트롤러 중 서비스나 그 앞의 nginx가 동작하는 곳이 없는 경우. 경고: 조회하지 못했고 다운도 확인되지 않은 컨트롤러가 있는 경우.',
  },
  WebProxyDown: {en: 'Warning if the nginx unit is not running.', ko: '경고: nginx 유닛이 실행 중이 아닌 경우.'},
  WebProxySilent: {
    en: 'Warning if nginx is running and its own health endpoint does not return 200.',
    ko: '경고: nginx는 실행 중이나 자체 상태 엔드포인트가 200을 반환하지 않는 경우.',
  },
  AppsNeedDomain: {
    en: 'Warning if web.apps has an app that serves web pages, and neither domain nor accept_port_reuse.',
    ko: '경고: web.apps에 웹 페이지를 제공하는 앱이 있는데 domain과 accept_port_reuse가 모두 없는 경우.',
  },
  WebCertificateMissing: {
    en: 'Warning if no certificate could be read from the path that nginx uses.',
    ko: '경고: nginx가 사용하는 경로에서 인증서를 읽지 못한 경우.',
  },
  WebCertificateLacksName: {
    en: "Warning if a certificate from the cluster's CA lacks web.domain, the wildcard of web.apps.domain, a VIP or one of web.public_addresses.",
    ko: '경고: 클러스터 CA가 발급한 인증서에 web.domain, web.apps.domain의 와일드카드, VIP, web.public_addresses 중 빠진 것이 있는 경우.',
  },
  WebCertificateExpired: {en: 'Critical if the certificate has expired.', ko: '심각: 인증서가 만료된 경우.'},
  WebCertificateEnds: {
    en: 'Warning if the certificate expires within thresholds.certificate_warning_days. Critical within three days. For a short-lived certificate, the limits are the last 1/4 and the last 1/10 of its lifetime.',
    ko: '경고: thresholds.certificate_warning_days 안에 만료되는 경우. 심각: 3일 안에 만료되는 경우. 유효 기간이 짧은 인증서는 각각 기간의 마지막 1/4과 1/10이 기준입니다.',
  },
  WebCertificateNotYet: {
    en: 'Warning if the validity period of the certificate has not started.',
    ko: '경고: 인증서의 유효 기간이 아직 시작되지 않은 경우.',
  },
  WebVersionsDiffer: {
    en: 'Warning if the services report different builds.',
    ko: '경고: 서비스마다 보고하는 빌드가 다른 경우.',
  },
  WebControllerGone: {
    en: 'Warning if the peers confirm that the controller is down.',
    ko: '경고: 다른 컨트롤러가 해당 컨트롤러의 다운을 확인한 경우.',
  },
} satisfies MessagesByCode;
