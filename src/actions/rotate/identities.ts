// Rotates the keys by which users' browsers and ssh clients recognize the cluster.

import type {SecretRef} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {hostnames} from '../hostnames.ts';
import {presentsVipHostKey, vipHostKeyFile} from '../keepalived/deploy-ssh.ts';
import {stageFragment, unassignedStage} from '../plan-fragment.ts';
import {vipHostKey, webAcmeKey, webCa, webCaCertificate} from '../secret-refs.ts';
import {check} from '../step.ts';
import {acmeSteps, certificateFiles, fingerprintSteps, installCertificateStep} from '../web/deploy-certificate.ts';
import {type Rotation, writeNewValues} from './rotation.ts';

function webCaSecrets({web}: ClusterConfig): readonly SecretRef[] {
  return [webCa, webCaCertificate, ...(web.tls.mode === 'acme' ? [webAcmeKey] : [])];
}

export const webCaRotation: Rotation = {
  secrets: (config) => (controllersWith(config, 'web').length === 0 ? [] : webCaSecrets(config)),
  services: ['web'],
  interruption: () =>
    t("If the portal's certificate comes from the cluster's CA, browsers warn until they trust the new CA."),
  stages: ({config}) =>
    stageFragment(
      'rotate-web-ca',
      t('issue a certificate from the new CA'),
      [
        ...hostnames(controllersWith(config, 'web')).flatMap((on) => [
          ...writeNewValues(on, certificateFiles(config), webCaSecrets(config)),
          {...installCertificateStep(unassignedStage, on), after: [check('web-front-answers')]},
          ...acmeSteps(unassignedStage, on, config),
        ]),
        ...fingerprintSteps(unassignedStage, config),
      ],
      {mode: 'rolling'},
    ),
};

export const vipSshRotation: Rotation = {
  secrets: (config) => (config.network.vip_ssh_port === undefined ? [] : [vipHostKey]),
  services: ['keepalived'],
  interruption: () => t('ssh clients refuse the VIP until their known_hosts has the new key. Open sessions continue.'),
  stages: ({config}) =>
    stageFragment(
      'rotate-vip-ssh',
      t('replace the SSH host key of the VIP'),
      hostnames(controllersWith(config, 'keepalived'))
        .flatMap((on) => writeNewValues(on, [vipHostKeyFile], [vipHostKey]))
        .map((write) => ({...write, after: [presentsVipHostKey()]})),
    ),
};
