// Builds web.json, the settings of the web services on one controller. It contains no secret. Its schema is in
// src/portal/settings.ts.

import type {Content} from '../../base/core/secret.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {controllersWith, slurmNodes} from '../../engine/config/hosts.ts';
import {replicationAddress} from '../../engine/config/networks.ts';
import {siteAddresses, siteNames} from '../../engine/config/portal-names.ts';
import {appsParent, otherPortalMounts, portalMount, portalRoots} from '../../engine/config/portal-storage.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {textWithSecrets} from '../render.ts';
import {tokenSecret} from '../secret-refs.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {prometheus} from './paths.ts';

const bytesPerGb = 1024 ** 3;
/** A placeholder for the public key. Nothing else in the file can look like it. */
const keyPlaceholder = '@token-key@';

/**
 * The content of web.json. The public key of the tokens is derived from a secret, so only the Runner can fill it in.
 */
export function settingsText(config: ClusterConfig, controller: ControllerConfig): Content {
  const [before = '', after = ''] = `${JSON.stringify(settingsOf(config, controller), null, 2)}\n`.split(
    keyPlaceholder,
  );
  return textWithSecrets`${before}${tokenSecret(config, `token-key/${config.cluster.name}`)}${after}`;
}

/** The settings, with a placeholder for the key. A test validates them against the services' schema. */
function settingsOf(config: ClusterConfig, controller: ControllerConfig): object {
  const {web, network} = config;
  const members = controllersWith(config, 'web');
  const {oidc} = web;
  const mount = portalMount(config);
  const otherMounts = otherPortalMounts(config);
  return {
    cluster: config.cluster.name,
    node: controller.hostname,
    controllers: members.map(({hostname, ip_address}) => ({hostname, address: ip_address})),
    listen: ['127.0.0.1', controller.ip_address],
    vip: network.vip,
    origins: [...siteNames(config), ...siteAddresses(config)].map((name) => `https://${name}`),
    tokenKey: keyPlaceholder,
    database: {host: databaseHost(config, controller), port: 3306, name: 'auth_db', user: 'auth'},
    redis: redisOf(config),
    files: {
      mount,
      ...(otherMounts.length === 0 ? {} : {otherMounts}),
      ...(appsParent(config) === mount ? {} : {appsParent: appsParent(config)}),
      roots: portalRoots(config),
      maxUploadBytes: maxUploadBytes(config),
    },
    slurm: {
      enabled: controller.services.slurm,
      bin: config.slurm.prefix === undefined ? '/usr/bin' : slurmPaths(config).bin.replace(/\/$/, ''),
    },
    outgoing: {caFile: web.ca_file, hasProxy: web.proxy !== undefined, noProxy: web.no_proxy},
    prometheus: web.metrics.prometheus ? {url: `http://${prometheus.address}`} : null,
    oidc:
      oidc === undefined
        ? null
        : {
            issuer: oidc.issuer,
            clientId: oidc.client_id,
            claim: oidc.claim,
            scopes: oidc.scopes,
            clientAuth: oidc.client_auth,
            sessionHours: oidc.session_hours,
          },
    saml: web.saml && {...web.saml, encryption_key: undefined},
    groups: web.groups,
    pam: web.pam,
    secondFactor: web.second_factor,
    apps: appsOf(config),
  };
}

function appsOf(config: ClusterConfig): object | undefined {
  const {apps} = config.web;
  return apps && {...apps, nodes: compressHostlist(slurmNodes(config).map(({hostname}) => hostname))};
}

export function maxUploadBytes(config: ClusterConfig): number {
  return Math.round(config.web.files.max_upload_gb * bytesPerGb);
}

/** Prefers the local database node, so that the failure of another controller does not affect this one. */
function databaseHost(config: ClusterConfig, controller: ControllerConfig): string {
  if (controller.services.mariadb) return '127.0.0.1';
  return controllersWith(config, 'mariadb')[0]?.ip_address ?? config.network.vip;
}

function redisOf(config: ClusterConfig): object {
  const {mode, sentinel} = config.redis;
  const ports = mode === 'sentinel' ? [26379] : [6379, 6380];
  const nodes = controllersWith(config, 'redis').flatMap((controller) =>
    ports.map((port) => ({host: replicationAddress(controller), port})),
  );
  return {mode, masterName: sentinel.master_name, nodes};
}
