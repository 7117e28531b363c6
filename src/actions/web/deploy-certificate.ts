// Deploys the TLS certificate of nginx: the script that creates, copies or requests it, and the timer that renews it.

import type {Step} from '../../base/core/plan.ts';
import {quote} from '../../base/core/quoting.ts';
import type {Content} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {certificateNames} from '../../engine/config/portal-names.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {exitsZero, verifyCommand} from '../command-operations.ts';
import {directoryStep, type RootFile} from '../file-steps.ts';
import {render} from '../render.ts';
import {webAcmeKey, webCa, webCaCertificate} from '../secret-refs.ts';
import {check, step} from '../step.ts';
import {acme, scriptsDirectory, systemdDirectory, tls} from './paths.ts';

const script = `${scriptsDirectory}/web-certificate`;
const timer = 'hpcha-web-certificate.timer';
/** An ACME server responds within seconds, or not at all. */
const acmeTimeoutMs = 180_000;

export function certificateFiles(config: ClusterConfig): readonly RootFile[] {
  const file = (path: string, content: Content, mode: string): RootFile => ({path, content, mode, marks: []});
  return [
    file(script, certificateScript(config), '0755'),
    // The cluster has one CA, so a browser that trusts it trusts every controller. openssl uses the first
    // certificate in the file, which is the constrained one.
    file(`${tls}/ca.pem`, [webCaCertificate, '\n', webCa, '\n'], '0600'),
    ...(config.web.tls.mode === 'acme' ? [file(`${tls}/acme.key`, [webAcmeKey, '\n'], '0600')] : []),
    file(
      `${systemdDirectory}/hpcha-web-certificate.service`,
      render('web/certificate.service', {scripts: scriptsDirectory}),
      '0644',
    ),
    file(`${systemdDirectory}/${timer}`, render('web/certificate.timer', {}), '0644'),
  ];
}

export function installCertificateStep(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('install the TLS certificate'),
    operation: {
      kind: 'exec',
      argv: [script, 'make-startable'],
      unless: exitsZero([script, 'startable']),
      tells: true,
    },
  });
}

/** The CA is downloaded over plain HTTP, so users need its fingerprint from the administrator. */
export function fingerprintSteps(stage: string, config: ClusterConfig): readonly Step[] {
  const on = controllersWith(config, 'web')[0]?.hostname;
  if (on === undefined || config.web.tls.mode !== 'self-signed') return [];
  const title = t("print the fingerprint of the portal's CA, for users to compare");
  return [step({stage, on, title, operation: verifyCommand([script, 'fingerprint'])})];
}

/** Installs a certificate with which nginx can start. In ACME mode, the first one comes from our own CA. */
export function certificateSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const usesAcme = config.web.tls.mode === 'acme';
  return [
    ...(usesAcme ? [acme.root, acme.config, '/var/lib/hpcha/certbot', acme.logs] : []).map((path) =>
      directoryStep(stage, on, path, path === acme.root ? '0755' : '0700'),
    ),
    installCertificateStep(stage, on),
    step({
      stage,
      on,
      title: t('enable the certificate renewal timer'),
      operation: {kind: 'unit', unit: timer, state: 'started', enabled: true},
      after: [check('unit-active', {unit: timer})],
    }),
  ];
}

/**
 * This runs after nginx responds on every controller, because the ACME server validates against whichever holds the
 * VIP. It runs on one controller at a time, so that only the first one makes a request.
 */
export function acmeSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  if (config.web.tls.mode !== 'acme') return [];
  return [
    step({
      stage,
      on,
      title: t('request the certificate from the ACME server'),
      operation: {
        kind: 'exec',
        argv: [script, 'renew'],
        unless: exitsZero([script, 'check']),
      },
      timeoutMs: acmeTimeoutMs,
    }),
  ];
}

function certificateScript(config: ClusterConfig): Content {
  const {mode, cert_file, key_file, acme: acmeSettings} = config.web.tls;
  const {hostNames, addresses} = certificateNames(config);
  const subjects = [...hostNames.map((name) => `DNS:${name}`), ...addresses.map((each) => `IP:${each}`)];
  return render('web/certificate.sh', {
    tls,
    mode,
    names: subjects.join(','),
    common: hostNames[0] ?? config.network.vip,
    controllers: controllersWith(config, 'web').map(({ip_address}) => ip_address),
    certFile: cert_file ?? '',
    keyFile: key_file ?? '',
    acmeDir: acme.config,
    acmeRoot: acme.root,
    acmeLogs: acme.logs,
    acmeServer: acmeSettings.directory,
    acmeAccount:
      acmeSettings.email === undefined
        ? '--register-unsafely-without-email'
        : `--email ${quote.shellQuoted(acmeSettings.email)}`,
    caFile: acmeSettings.ca_file ?? '',
  });
}
