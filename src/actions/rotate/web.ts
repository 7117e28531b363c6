// Rotates the portal's own keys, and gives the web services a new password of another service.

import type {SecretRef} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {observersOf} from '../../engine/config/hosts.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {type HostStep, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {sessionSecret, tokenSecret, webClusterKey, webInternalTls, webPeerKey} from '../secret-refs.ts';
import {secretFiles, servicesMark} from '../web/deploy-files.ts';
import {internalCertificateFile, proxyRestarts} from '../web/deploy-proxy.ts';
import {restartSteps} from '../web/deploy-units.ts';
import {settingsDirectory} from '../web/paths.ts';
import {newValue, type Rotation, replaceLine, writeNewValues} from './rotation.ts';

/** Empty for a controller without web services. */
export function switchWebServices(
  config: ClusterConfig,
  controller: ControllerConfig,
  secrets: readonly SecretRef[],
): readonly HostStep[] {
  if (!observersOf(config).includes(controller)) return [];
  return [
    ...writeNewValues(controller.hostname, secretFiles(config), secrets),
    ...restartSteps(unassignedStage, controller),
  ];
}

function switchProxy(on: HostName): readonly HostStep[] {
  return [...writeNewValues(on, [internalCertificateFile], [webInternalTls]), ...proxyRestarts(unassignedStage, on)];
}

function publicTokenKey(config: ClusterConfig): SecretRef {
  return tokenSecret(config, `token-key/${config.cluster.name}`);
}

function webKeys(config: ClusterConfig): readonly SecretRef[] {
  if (observersOf(config).length === 0) return [];
  return [publicTokenKey(config), sessionSecret(config), webClusterKey, webPeerKey, webInternalTls];
}

export const webRotation: Rotation = {
  secrets: webKeys,
  services: ['web'],
  interruption: () =>
    t(
      'Every portal user must sign in again, and requests can fail until the last controller has been restarted. Jobs and app sessions keep running.',
    ),
  stages: ({config}) =>
    stageFragment(
      'rotate-web',
      t('restart the web services with the new values'),
      observersOf(config).flatMap((controller) => [
        ...replaceLine(controller.hostname, 'token-key', {
          prefix: '  "tokenKey": "',
          rest: [newValue(publicTokenKey(config)), '",'],
          paths: [`${settingsDirectory}/web.json`],
          mark: servicesMark,
        }),
        ...switchWebServices(config, controller, webKeys(config)),
        ...(controller.services.web ? switchProxy(controller.hostname) : []),
      ]),
      {mode: 'rolling'},
    ),
};
