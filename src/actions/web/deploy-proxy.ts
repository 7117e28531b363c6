// nginx in front of the web services of all controllers, and the certificate that it shows.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Text} from '../../core/message.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {bodyBytesByName, webServices} from '../../core/web/services.ts';
import {nginxSiteFile} from '../../core/written-files.ts';
import {t} from '../../text/phrases.ts';
import type {RootFile} from '../file-steps.ts';
import {allCan} from '../platform.ts';
import {render} from '../render.ts';
import {siteText} from '../site-files.ts';
import {check, step} from '../step.ts';
import {acme, grafana, proxyUnit, system, tls} from './paths.ts';
import {maxUploadBytes} from './settings-file.ts';

const includeFile = '/etc/nginx/hpcha-include.conf';
const siteMark = 'nginx-site';
const daemonMark = 'nginx';
const distributionSite = '/etc/nginx/sites-enabled/default';

export function proxyFiles(
  config: ClusterConfig,
  controller: ControllerConfig,
  snapshot: Snapshot,
  withGrafana: boolean,
): readonly RootFile[] {
  const on = controller.hostname;
  const own = config.web.nginx_include;
  const peers = controllersOf(config, 'web').filter(({hostname}) => hostname !== on);
  const site = render('web/nginx.conf', {
    host: on,
    tls,
    http2Directive: allCan(snapshot, [on], 'http2Directive'),
    include: own && includeFile,
    services: webServices,
    bodyBytes: bodyBytesByName(),
    peers: peers.map(({ip_address}) => ip_address),
    limits: config.web.rate_limits,
    maxUploadBytes: maxUploadBytes(config),
    hsts: config.web.hsts,
    appsPort: config.web.apps?.port ?? null,
    acme: config.web.tls.mode === 'acme',
    acmeRoot: acme.root,
    grafana: withGrafana ? grafana : null,
  });
  return [
    ...(own === undefined
      ? []
      : [{path: includeFile, content: [siteText(snapshot, own)], mode: '0644', marks: [siteMark]}]),
    {path: nginxSiteFile, content: site, mode: '0644', marks: [siteMark]},
    {
      path: `${system}/nginx.service.d/hpcha.conf`,
      ...{content: render('web/nginx-unit.conf', {}), mode: '0644', marks: [daemonMark]},
    },
  ];
}

/** What of the distribution's own nginx has to change. */
export function proxyGroundSteps(stage: string, on: HostName): readonly Step[] {
  return [
    // The distribution's page answers on port 80 as well; a site that somebody wrote there is a file, and stays.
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
    // Each browser with a live view holds two connections; the distribution's 768 a worker are few.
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

/** Reloaded only with a configuration that nginx itself accepts; connections that are open stay. */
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
