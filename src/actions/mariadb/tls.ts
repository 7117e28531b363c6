// The certificates and options with which Galera's members authenticate each other (docs/database-tls.md).

import type {GaleraTlsMode} from '../../base/core/facts/galera.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Step} from '../../base/core/plan.ts';
import {generatedSecretPath} from '../../base/core/secret.ts';
import {galeraTlsDirectory} from '../../base/core/written-files.ts';
import {t} from '../../base/text/phrases.ts';
import {type GaleraEvidence, isPrimary} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {galeraFinding} from '../../engine/cluster/galera-bootstrap/findings.ts';
import {lacksOptionalTls, runningTlsMode} from '../../engine/cluster/galera-tls.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ControllerConfig} from '../../engine/config/schema.ts';
import {directoryStep, filesStep} from '../file-steps.ts';
import {type HostCertificate, issueHostCertificate} from '../issue-certificate.ts';
import {galeraCa} from '../secret-refs.ts';
import {step} from '../step.ts';

export type WantedTlsMode = Exclude<GaleraTlsMode, 'off'>;

/** garbd runs as `nobody` on most distributions, whose group other programs share. */
export const arbitratorGroup = 'hpcha-garb';

export function certificateOf(member: ControllerConfig): HostCertificate {
  const group = member.services.mariadb ? 'mysql' : arbitratorGroup;
  return {directory: galeraTlsDirectory, address: replicationAddress(member), group};
}

/** `marks` are the restarts that become pending if the certificate is new. */
export function certificateSteps(stage: string, member: ControllerConfig, marks: readonly string[]): readonly Step[] {
  const on = member.hostname;
  const path = generatedSecretPath(galeraCa.secret);
  return [
    // A secret is generated only if a step refers to its value.
    filesStep(stage, on, t('store the CA of Galera'), [{path, content: [galeraCa], mode: '0600', marks: []}]),
    directoryStep(stage, on, galeraTlsDirectory, '0755'),
    step({
      stage,
      on,
      title: t('issue the certificate for Galera'),
      operation: {...issueHostCertificate(certificateOf(member), path), marks},
    }),
  ];
}

export function tlsOptions(mode: WantedTlsMode): readonly string[] {
  return [
    'socket.ssl=YES',
    `socket.ssl_ca=${galeraTlsDirectory}/ca.crt`,
    `socket.ssl_cert=${galeraTlsDirectory}/host.crt`,
    `socket.ssl_key=${galeraTlsDirectory}/host.key`,
    // garbd 26.4.9 has no default for this option. It applies only below TLS 1.3.
    'socket.ssl_cipher=ECDHE-ECDSA-AES128-GCM-SHA256',
    ...(mode === 'optional' ? ['socket.dynamic=YES'] : []),
  ];
}

/**
 * A member that requires TLS cannot talk to one without it. While such a server runs, all members are therefore first
 * restarted with optional TLS. The arbitrator is restarted before the servers, so it is never the last one without TLS.
 */
export function firstTlsMode(evidence: readonly GaleraEvidence[]): WantedTlsMode {
  return evidence.length > 1 && plaintextServers(evidence).length > 0 ? 'optional' : 'required';
}

/** An unknown provider option would keep the first restarted server from starting. */
export function oldProviderBlockers(evidence: readonly GaleraEvidence[]): readonly Finding[] {
  return plaintextServers(evidence).flatMap(({host, facts}) => {
    const version = facts.status?.['wsrep_provider_version'] ?? '';
    return lacksOptionalTls(version) ? [galeraFinding('GaleraTooOldForTls', host, {version})] : [];
  });
}

function plaintextServers(evidence: readonly GaleraEvidence[]) {
  return evidence
    .filter((node) => node.kind === 'seen')
    .filter(({facts}) => isPrimary(facts) && runningTlsMode(facts) === 'off');
}
