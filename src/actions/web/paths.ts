// The paths, units and ports of the web services on a controller (docs/development/web-services.md).

import type {WebServiceName} from '../../base/core/web/services.ts';

export const scriptsDirectory = '/usr/local/lib/hpcha';
export const settingsDirectory = '/etc/hpcha/web';
export const secretsDirectory = `${settingsDirectory}/secrets`;
export const tls = `${settingsDirectory}/tls`;
/** The certificate that nginx expects from the services of other controllers. */
export const internalCertificate = `${tls}/internal.crt`;
export const acme = {
  root: '/var/lib/hpcha/acme',
  config: '/etc/hpcha/web/acme',
  logs: '/var/log/hpcha/certbot',
} as const;
export const systemdDirectory = '/etc/systemd/system';
export const account = 'hpcha-web';
export const proxyUnit = 'nginx.service';
export const webTarget = 'hpcha-web.target';
export const helpersTarget = 'hpcha-helpers.target';
/**
 * While this file exists, keepalived's health check includes the web services. Stopping them on every controller
 * removes it.
 */
export const inServiceMarker = `${settingsDirectory}/in-service`;
/** Each controller has its own Prometheus, which listens on localhost only. */
export const prometheus = {
  address: '127.0.0.1:9095',
  unit: 'hpcha-prometheus.service',
  data: '/var/lib/hpcha/prometheus',
};
/** Each controller has its own Grafana, if the package sources offer it. */
export const grafana = {
  port: 3000,
  path: '/grafana',
  unit: 'grafana-server.service',
  group: 'grafana',
  files: `${settingsDirectory}/grafana`,
  provisioning: '/etc/grafana/provisioning',
} as const;
/** The port on which the helpers of different controllers talk to each other. */
export const peerPort = 5011;

export type HelperName = 'act' | 'as' | 'look' | 'peer' | 'pam';

export function unitOf(name: WebServiceName): string {
  return `hpcha-web@${name}.service`;
}
