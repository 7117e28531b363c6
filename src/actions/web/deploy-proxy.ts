// Deploys nginx as the reverse proxy for the web services of all controllers.

import type {Text} from '../../base/core/message.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {appPortRanges, formatPortRange} from '../../base/core/web/app-ports.ts';
import {internalTlsName, maxBodyBytesByService, relayAddress, webServices} from '../../base/core/web/services.ts';
import {nginxSiteFile} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import type {RootFile} from '../file-steps.ts';
import {allHostsSupport} from '../platform.ts';
import {render} from '../render.ts';
import {webInternalTls} from '../secret-refs.ts';
import {siteFileText} from '../site-files.ts';
import {check, step} from '../step.ts';
import {acme, grafana, internalCertificate, proxyUnit, systemdDirectory, tls} from './paths.ts';
import {maxUploadBytes} from './settings-file.ts';

export const includeFile = '/etc/nginx/hpcha-include.conf';
const siteMark = 'nginx-site';
const daemonMark = 'nginx';
export const distributionSite = '/etc/nginx/sites-enabled/default';

export const internalCertificateFile: RootFile = {
  path: internalCertificate,
  content: [{...webInternalTls, form: 'certificate'}],
  mode: '0600',
  marks: [siteMark],
};

export function proxyFiles(
  config: ClusterConfig,
  controller: ControllerConfig,
  snapshot: Snapshot,
  withGrafana: boolean,
): readonly RootFile[] {
  const on = controller.hostname;
  const siteInclude = config.web.nginx_include;
  const peers = controllersWith(config, 'web').filter(({hostname}) => hostname !== on);
  const site = render('web/nginx.conf', {
    host: on,
    tls,
    http2Directive: allHostsSupport(snapshot, [on], 'http2Directive'),
    include: siteInclude && includeFile,
    services: webServices,
    bodyBytes: maxBodyBytesByService(),
    peers: peers.map(({ip_address}) => ip_address),
    relay: relayAddress,
    internalTls: {certificate: internalCertificate, name: internalTlsName},
    limits: config.web.rate_limits,
    maxUploadBytes: maxUploadBytes(config),
    hsts: config.web.hsts,
    appPorts: config.web.apps ? appPortRanges(config.web.apps).map((range) => formatPortRange(range)) : [],
    acme: config.web.tls.mode === 'acme',
    acmeRoot: acme.root,
    grafana: withGrafana ? grafana : null,
  });
  return [
    ...(siteInclude === undefined
      ? []
      : [{path: includeFile, content: [siteFileText(snapshot, siteInclude)], mode: '0644', marks: [siteMark]}]),
    internalCertificateFile,
    {path: nginxSiteFile, content: site, mode: '0644', marks: [siteMark]},
    {
      path: `${systemdDirectory}/nginx.service.d/hpcha.conf`,
      ...{content: render('web/nginx-unit.conf', {}), mode: '0644', marks: [daemonMark]},
    },
  ];
}

/** Adjusts the distribution's default nginx configuration. */
export function nginxDefaultsSteps(stage: string, on: HostName): readonly Step[] {
  return [
    // The default site also listens on port 80. Only the symlink is removed; a regular file was written by the site,
    // and stays.
    step({
      stage,
      on,
      title: t('disable the default nginx site'),
      operation: {
        kind: 'exec',
        argv: ['rm', '-f', distributionSite],
        unless: {argv: ['readlink', distributionSite], expect: {kind: 'exit', codes: [1]}},
        marks: [siteMark],
      },
    }),
    // Each browser with a live view holds two connections, so the default of 768 per worker is too low.
    step({
      stage,
      on,
      title: t('raise worker_connections in nginx'),
      operation: {
        kind: 'line',
        path: '/etc/nginx/nginx.conf',
        match: '^\\s*worker_connections\\s',
        line: '\tworker_connections 8192;',
        append: false,
        marks: [siteMark],
      },
    }),
  ];
}

export function proxyStart(stage: string, on: HostName): readonly Step[] {
  return [
    step({
      stage,
      on,
      title: t('start nginx'),
      operation: {kind: 'unit', unit: proxyUnit, state: 'started', enabled: true, clears: [siteMark, daemonMark]},
      after: [check('web-front-answers')],
    }),
  ];
}

/** nginx must accept the new configuration first. A reload keeps open connections. */
export function proxyRestarts(stage: string, on: HostName): readonly Step[] {
  const restart = (title: Text, mark: string, how: 'reload' | 'restart'): Step =>
    step({
      stage,
      on,
      title,
      operation: {kind: 'restart', unit: proxyUnit, mark, how},
      before: [check('nginx-accepts')],
      after: [check('web-front-answers')],
    });
  return [
    restart(t('reload nginx if its configuration changed'), siteMark, 'reload'),
    restart(t('restart nginx if its unit changed'), daemonMark, 'restart'),
  ];
}
