// The refusals and notices about the web services, Grafana and alerts (phase 6).

import {defineFindings, notice, refusal} from '../../base/core/finding-record.ts';

export const webOperationRecords = defineFindings({
  GrafanaNotOffered: notice({
    en: [
      'A Grafana password is configured, but the package sources of {host} have no grafana package, so it is not deployed there. Metrics are still recorded and shown on the Monitoring page.',
      'Add Grafana’s repository or a mirror, then run hpcha-tui start --phase 6.',
    ],
    ko: [
      'Grafana 비밀번호가 설정되어 있지만 {host}의 패키지 저장소에 grafana 패키지가 없어 설치하지 않습니다. 메트릭은 계속 기록되며 모니터링 페이지에 표시됩니다.',
      'Grafana 저장소나 미러를 추가한 뒤 hpcha-tui start --phase 6을 실행하십시오.',
    ],
  }),
  GrafanaSourcesUnread: notice({
    en: [
      'A Grafana password is configured, but {host} has no package lists yet, so it is unknown whether Grafana is available.',
      'Run hpcha-tui start --phase 6 again after this run.',
    ],
    ko: [
      'Grafana 비밀번호가 설정되어 있지만 {host}에 아직 패키지 목록이 없어 Grafana를 설치할 수 있는지 알 수 없습니다.',
      '이 실행이 끝난 뒤 hpcha-tui start --phase 6을 한 번 더 실행하십시오.',
    ],
  }),
  GrafanaForeign: notice({
    en: [
      '{host} already runs a Grafana that hpcha-tui did not deploy. It is left unchanged.',
      'To use it, add the Prometheus at 127.0.0.1:9095 as a data source with the uid hpcha. The dashboard is templates/web/grafana-dashboard.json.eta.',
    ],
    ko: [
      '{host}에서 hpcha-tui가 설치하지 않은 Grafana가 이미 실행 중이므로 그대로 둡니다.',
      '사용하려면 127.0.0.1:9095의 Prometheus를 uid가 hpcha인 데이터 소스로 추가하십시오. 대시보드는 templates/web/grafana-dashboard.json.eta입니다.',
    ],
  }),
  WebNotEnabled: notice({
    en: [
      'The web services are not enabled on any controller.',
      'To use the portal, set services.web: true and run hpcha-tui start --phase 6.',
    ],
    ko: [
      '설정에서 웹 서비스를 사용하는 컨트롤러가 없습니다.',
      '포털을 사용하려면 services.web: true로 설정하고 hpcha-tui start --phase 6을 실행하십시오.',
    ],
  }),
  WebPasswordNowhere: refusal({
    en: [
      'No reachable controller has the web services, so the password of {user} cannot be reset.',
      'Set them up or start them with hpcha-tui start --phase 6.',
    ],
    ko: [
      '웹 서비스가 있는 컨트롤러를 확인하지 못해 {user}의 비밀번호를 다시 발급할 수 없습니다.',
      '먼저 hpcha-tui start --phase 6으로 구성하거나 시작하십시오.',
    ],
  }),
  AlertsNowhere: refusal({
    en: [
      'No reachable controller is configured to send alerts.',
      'Set alerts.channels, then run hpcha-tui start --phase 6.',
    ],
    ko: [
      '접속 가능한 컨트롤러 중 알림을 보내도록 설정된 것이 없습니다.',
      'alerts.channels를 설정하고 hpcha-tui start --phase 6을 실행하십시오.',
    ],
  }),
});
