// Steps that turn Gluster's TLS on or off. If `storage.gluster.tls` is not set, TLS is left as it is.

import type {Finding} from '../../base/core/finding.ts';
import type {Step} from '../../base/core/plan.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {SecretRef} from '../../base/core/secret.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ComputeNodeConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {directoryStep, writeStep} from '../file-steps.ts';
import {issueHostCertificate} from '../issue-certificate.ts';
import {packageStep} from '../package-step.ts';
import {glusterCa} from '../secret-refs.ts';
import {step} from '../step.ts';
import {finding} from './deploy-refusals.ts';

const glusterTlsDirectory = '/etc/hpcha-gluster';
const caPath = `${glusterTlsDirectory}/authority.pem`;

export function tlsOptions(config: ClusterConfig): readonly (readonly [string, string])[] {
  const {tls} = config.storage.gluster;
  return tls === undefined ? [] : ['client.ssl', 'server.ssl'].map((name) => [name, tls ? 'on' : 'off']);
}

/** Bricks and mounts choose between TLS and plain text when they start, and cannot talk to the other kind. */
export function tlsRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const {tls} = config.storage.gluster;
  const volume = readingValue(snapshot.shared.glusterVolume)?.volume;
  if (tls === undefined || volume?.started !== true || tls === (volume.options['server.ssl'] === 'on')) return [];
  return [{...finding('GlusterTlsNeedsStop', 'cluster', {}), remedy: 'stop'}];
}

/**
 * Each host issues its own certificate, so each has the CA's key. That gives its root nothing more, because Gluster
 * grants every valid certificate the same access.
 */
export function certificateSteps(
  stage: string,
  host: ControllerConfig | ComputeNodeConfig,
  authority: SecretRef,
): readonly Step[] {
  const on = host.hostname;
  const certificate = {directory: glusterTlsDirectory, address: replicationAddress(host), group: 'root'};
  return [
    packageStep(stage, on, ['openssl']),
    directoryStep(stage, on, glusterTlsDirectory, '0700'),
    writeStep(stage, on, caPath, [authority, '\n'], [], '0600'),
    step({stage, on, title: t("issue Gluster's certificate"), operation: issueHostCertificate(certificate, caPath)}),
  ];
}

export function tlsSteps(
  stage: string,
  host: ControllerConfig | ComputeNodeConfig,
  config: ClusterConfig,
): readonly Step[] {
  const {tls, mount_point} = config.storage.gluster;
  if (tls === undefined) return [];
  const on = host.hostname;
  return [
    ...(tls ? certificateSteps(stage, host, glusterCa) : []),
    step({
      stage,
      on,
      title: tls ? t("turn Gluster's TLS on") : t("turn Gluster's TLS off"),
      operation: idempotentProgram(
        'glusterfs/switch-tls',
        'apply',
        tls ? 'on' : 'off',
        glusterTlsDirectory,
        mount_point,
      ),
    }),
  ];
}
