// Checks the web services: the services that they depend on, and the keys that each TLS mode requires.

import {t} from '../../base/text/phrases.ts';
import {checkAppOrigins} from './check-apps.ts';
import {controllersWith} from './hosts.ts';
import type {Locations, Report} from './message.ts';
import type {ClusterConfig} from './schema.ts';

export function checkWeb(config: ClusterConfig, locations: Locations, report: Report): void {
  const members = controllersWith(config, 'web');
  if (members.length === 0) return;
  for (const service of ['mariadb', 'redis'] as const) {
    if (controllersWith(config, service).length > 0) continue;
    report(
      'error',
      ['nodes', 'controllers'],
      t('the web services store users and sessions in MariaDB and Redis, but no controller has {service} enabled', {
        service,
      }),
      t('enable {service} on a controller, or set web: false on every controller', {service}),
    );
  }
  checkVipHostsServeWeb(config, locations, report);
  checkTls(config, report);
  checkAppOrigins(config, report);
}

/** Any controller with keepalived can hold the VIP. If it has no nginx, browsers get no response while it does. */
function checkVipHostsServeWeb({nodes}: ClusterConfig, locations: Locations, report: Report): void {
  for (const {hostname, services} of nodes.controllers) {
    if (services.web || !services.keepalived) continue;
    const what = t(
      '{host} can hold the VIP but runs no web services, so the portal is unreachable while it holds the VIP',
      {host: hostname},
    );
    const hint = t(
      'set web: true or keepalived: false for {host}, or accept the risk and give it the lowest priority',
      {
        host: hostname,
      },
    );
    report('warning', [...locations.controller(hostname), 'services', 'web'], what, hint);
  }
}

function checkTls(config: ClusterConfig, report: Report): void {
  const {tls, domain} = config.web;
  if (tls.mode === 'files') {
    for (const key of ['cert_file', 'key_file'] as const) {
      if (tls[key] !== undefined) continue;
      const hint = t('set {key} to the path of the file, which must exist on every controller with web enabled', {
        key: `web.tls.${key}`,
      });
      report('error', ['web', 'tls', 'mode'], t('TLS mode files requires {key}', {key: `web.tls.${key}`}), hint);
    }
  }
  if (tls.mode === 'acme' && domain?.includes('.') !== true) {
    const what = t('TLS mode acme requires web.domain, a name that the CA can resolve');
    report('error', ['web', 'tls', 'mode'], what, t('set web.domain, or use mode self-signed or files'));
  }
}
