// nginx in front of the web services of all controllers, and the certificate that it shows.

import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Text} from '../../core/message.ts';
import type {Step} from '../../core/plan.ts';
import {quote} from '../../core/quoting.ts';
import type {Content} from '../../core/secret.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {bodyBytesByName, webServices} from '../../core/web/services.ts';
import {nginxSiteFile} from '../../core/written-files.ts';
import {t} from '../../text/phrases.ts';
import {allCan, siteText} from '../platform.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {directory, maxUploadBytes, type RootFile, siteAddresses, siteNames} from './deploy-files.ts';
import {acme, grafana, proxyUnit, scripts, system, tls} from './paths.ts';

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

// The certificate that nginx shows: the script that makes, takes or fetches it, and the timer that keeps it from ending.

const script = `${scripts}/web-certificate`;
const timer = 'hpcha-web-certificate.timer';
/** An authority answers within seconds, or not at all. */
const acmeTimeoutMs = 180_000;

export function certificateFiles(config: ClusterConfig): readonly RootFile[] {
  const file = (path: string, content: Content, mode: string): RootFile => ({path, content, mode, marks: []});
  return [
    file(script, certificateScript(config), '0755'),
    // Made once for the cluster: a browser that trusts it trusts every controller.
    file(`${tls}/ca.pem`, [{secret: 'generated.web_ca'}, '\n'], '0600'),
    file(`${system}/hpcha-web-certificate.service`, render('web/certificate.service', {scripts}), '0644'),
    file(`${system}/${timer}`, render('web/certificate.timer', {}), '0644'),
  ];
}

/** A certificate that nginx can start with; with an authority that is one of our own at first. */
export function certificateSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const byAcme = config.web.tls.mode === 'acme';
  return [
    ...(byAcme ? [acme.root, acme.config, '/var/lib/hpcha/certbot', '/var/log/hpcha/certbot'] : []).map((path) =>
      directory(stage, on, path, path === acme.root ? '0755' : '0700'),
    ),
    step({
      stage,
      on,
      title: t('install the TLS certificate'),
      operation: {
        kind: 'exec',
        argv: [script, 'make-startable'],
        unless: {argv: [script, 'startable'], expect: {kind: 'exit', codes: [0]}},
      },
    }),
    step({
      stage,
      on,
      title: t('enable the certificate renewal timer'),
      operation: {kind: 'unit', unit: timer, state: 'started', enabled: true},
      after: [check('unit-active', {unit: timer})],
    }),
  ];
}

/** Once nginx answers on every controller: the authority looks at whichever has the address. */
export function authoritySteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  if (config.web.tls.mode !== 'acme') return [];
  return [
    step({
      stage,
      on,
      title: t('request the certificate from the ACME server'),
      operation: {
        kind: 'exec',
        argv: [script, 'renew'],
        unless: {argv: [script, 'check'], expect: {kind: 'exit', codes: [0]}},
      },
      timeoutMs: acmeTimeoutMs,
    }),
  ];
}

function certificateScript(config: ClusterConfig): Content {
  const {mode, cert_file, key_file, acme: authority} = config.web.tls;
  const names = siteNames(config);
  const subjects = [...names.map((name) => `DNS:${name}`), ...siteAddresses(config).map((each) => `IP:${each}`)];
  return render('web/certificate.sh', {
    tls,
    mode,
    names: subjects.join(','),
    common: names[0] ?? config.network.vip,
    certFile: cert_file ?? '',
    keyFile: key_file ?? '',
    acmeDir: acme.config,
    acmeRoot: acme.root,
    acmeServer: authority.directory,
    acmeAccount:
      authority.email === undefined
        ? '--register-unsafely-without-email'
        : `--email ${quote.shellQuoted(authority.email)}`,
    caFile: authority.ca_file ?? '',
  });
}
