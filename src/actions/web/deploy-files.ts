// What a controller needs before any web service starts: the account, directories, executable, settings and secrets.

import type {Step} from '../../base/core/plan.ts';
import type {SecretRef} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {type CredentialName, unsetCredential} from '../../base/core/web/services.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {deployedConfigText, publicConfigPath} from '../../engine/config/public-config.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import type {RootFile} from '../file-steps.ts';
import {directoryStep} from '../file-steps.ts';
import {programStep} from '../program-step.ts';
import {textWithSecrets} from '../render.ts';
import {
  authPassword,
  galeraCaCertificate,
  redisPassword,
  secondFactorKey,
  sessionSecret,
  tokenSecret,
  webClusterKey,
  webInternalTls,
  webPeerKey,
} from '../secret-refs.ts';
import {step} from '../step.ts';
import {account, secretsDirectory, settingsDirectory, tls} from './paths.ts';
import {settingsText} from './settings-file.ts';

/** Marks a pending restart of all web services on a controller. */
export const servicesMark = 'hpcha-web';

export function baseSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  return [
    step({
      stage,
      on,
      title: t('create the account {account}', {account}),
      operation: {
        ...{kind: 'user', name: account, group: account, home: '/nonexistent', system: true},
        shell: '/usr/sbin/nologin',
      },
    }),
    directoryStep(stage, on, settingsDirectory, '0755'),
    directoryStep(stage, on, secretsDirectory, '0700'),
    directoryStep(stage, on, tls, '0755'),
    programStep(stage, on, config),
  ];
}

export function baseFiles(config: ClusterConfig, controller: ControllerConfig): readonly RootFile[] {
  const marks = [servicesMark];
  return [
    {path: `${settingsDirectory}/web.json`, content: settingsText(config, controller), mode: '0644', marks},
    {path: publicConfigPath, content: [deployedConfigText(config)], mode: '0644', marks},
    ...secretFiles(config),
    ...unsetWebhookFiles(config),
  ];
}

export function alertSecrets({alerts}: ClusterConfig): readonly (readonly [CredentialName, SecretRef])[] {
  const ofChannels = (alerts?.channels ?? []).flatMap((channel, index) => {
    const hasUrlOrPassword = channel.type === 'email' ? channel.user !== undefined : channel.type !== 'command';
    return [
      ...(hasUrlOrPassword ? [[`alert_${index}`, {secret: `alerts.${index}`}] as const] : []),
      ...(['headers', 'body'] as const)
        .filter((key) => channel[key] !== undefined)
        .map((key) => [`alert_${index}_${key}`, {secret: `alerts.${index}.${key}`}] as const),
    ];
  });
  if (alerts?.heartbeat_url === undefined) return ofChannels;
  return [...ofChannels, ['alert_heartbeat', {secret: 'alerts.heartbeat_url'}]];
}

/** `test-alerts` reads the directory itself, and would otherwise send the token of a channel that was removed. */
function unsetWebhookFiles({alerts}: ClusterConfig): readonly RootFile[] {
  return (alerts?.channels ?? []).flatMap((channel, index) =>
    (['headers', 'body'] as const)
      .filter((key) => channel.type === 'webhook' && channel[key] === undefined)
      .map((key) => ({
        path: `${secretsDirectory}/alert_${index}_${key}`,
        content: [unsetCredential],
        mode: '0600',
        marks: [],
      })),
  );
}

export function secretFiles(config: ClusterConfig): readonly RootFile[] {
  const redis = controllersWith(config, 'redis').length > 0;
  const all: readonly (readonly [CredentialName | 'peer_key', SecretRef])[] = [
    ['jwt_seed', tokenSecret(config, `token-seed/${config.cluster.name}`)],
    ['session_key', sessionSecret(config)],
    ['second_factor_key', secondFactorKey],
    ['db_auth', authPassword(config)],
    ['db_ca', galeraCaCertificate],
    ['cluster_key', webClusterKey],
    ['internal_tls', webInternalTls],
    ['peer_key', webPeerKey],
    // The suffix makes this key independent of the one that signs tokens.
    ...(config.web.apps?.domain === undefined
      ? []
      : ([['app_key', tokenSecret(config, `token-seed/${config.cluster.name}+apps`)]] as const)),
    ...alertSecrets(config),
    ...(config.web.proxy === undefined ? [] : ([['proxy', {secret: 'web.proxy'}]] as const)),
    ...(redis ? ([['redis', redisPassword(config)]] as const) : []),
    ...(config.web.oidc?.client_secret === undefined
      ? []
      : ([['oidc_secret', {secret: 'web.oidc.client_secret'}]] as const)),
    ...(config.web.saml?.encryption_key === undefined
      ? []
      : ([['saml_key', {secret: 'web.saml.encryption_key'}]] as const)),
  ];
  return all.map(([name, value]) => ({
    ...{path: `${secretsDirectory}/${name}`, content: textWithSecrets`${value}`, mode: '0600'},
    // A helper starts for each connection and reads the peer key then, so no restart is needed.
    marks: name === 'peer_key' ? [] : [servicesMark],
  }));
}
