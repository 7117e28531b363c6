// What lies on a controller before any web service starts: account, places, program, settings, secrets.

import {programText} from '../../assets.ts';
import {controllersOf} from '../../config/order.ts';
import {publicConfigPath, publicConfigText} from '../../config/public-config.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Text} from '../../core/message.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {Content, SecretRef} from '../../core/secret.ts';
import type {HostName} from '../../core/service.ts';
import {foldHosts} from '../../core/slurm-conf.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {appFolders, appPackages, type CredentialName, sessionPackages} from '../../core/web/services.ts';
import {t} from '../../text/phrases.ts';
import {plannedComputeNodes} from '../platform.ts';
import {programStep} from '../program-step.ts';
import {authPassword, redisPassword, render, sessionSecret, text, tokenSecret} from '../render.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {converge, packageStep, step} from '../step.ts';
import {account, folder, prometheus, scripts, secrets, system, tls} from './paths.ts';

// The settings file of the web services on one controller: what they may know, and no secret (src/web/settings.ts has its shape).

const bytesPerGb = 1024 ** 3;
/** Stands where the public key will be; nothing else in the file can look like it. */
const keyHole = '@token-key@';

/** The text of web.json; the public key of the tokens is derived from a secret, so only the Runner can write it. */
export function settingsText(config: ClusterConfig, controller: ControllerConfig): Content {
  const [before = '', after = ''] = `${JSON.stringify(settingsOf(config, controller), null, 2)}\n`.split(keyHole);
  return text`${before}${tokenSecret(config, `token-key/${config.cluster.name}`)}${after}`;
}

/** What the file says, with `@token-key@` for the key; a test holds it against the schema of the services. */
function settingsOf(config: ClusterConfig, controller: ControllerConfig): object {
  const {web, storage, network} = config;
  const members = controllersOf(config, 'web');
  const {oidc} = web;
  return {
    cluster: config.cluster.name,
    node: controller.hostname,
    controllers: members.map(({hostname, ip_address}) => ({hostname, address: ip_address})),
    listen: ['127.0.0.1', controller.ip_address],
    vip: network.vip,
    origins: [...siteNames(config), ...siteAddresses(config)].map((name) => `https://${name}`),
    tokenKey: keyHole,
    database: {host: databaseHost(config, controller), port: 3306, name: 'auth_db', user: 'auth'},
    redis: redisOf(config),
    files: {
      mount: storage.gluster.mount_point,
      roots: [...web.files.roots],
      maxUploadBytes: maxUploadBytes(config),
    },
    slurm: {
      enabled: controller.services.slurm,
      bin: config.slurm.prefix === undefined ? '/usr/bin' : slurmPaths(config).bin.replace(/\/$/, ''),
    },
    prometheus: web.metrics.prometheus ? {url: `http://${prometheus.address}`} : null,
    oidc:
      oidc === undefined
        ? null
        : {issuer: oidc.issuer, clientId: oidc.client_id, claim: oidc.claim, scopes: oidc.scopes},
    saml: web.saml,
    groups: web.groups,
    apps: web.apps && {...web.apps, nodes: foldHosts(config.nodes.compute_nodes.map(({hostname}) => hostname))},
  };
}

/** Names that the certificate and the site answer to: the domain first, it is what people type. */
export function siteNames(config: ClusterConfig): readonly string[] {
  const hosts = controllersOf(config, 'web').map(({hostname}) => hostname);
  return [...new Set([...(config.web.domain === undefined ? [] : [config.web.domain]), ...hosts])];
}

export function siteAddresses(config: ClusterConfig): readonly string[] {
  return [
    ...new Set([
      config.network.vip,
      ...(config.web.public_addresses ?? []),
      ...controllersOf(config, 'web').map(({ip_address}) => ip_address),
    ]),
  ];
}

export function maxUploadBytes(config: ClusterConfig): number {
  return Math.round(config.web.files.max_upload_gb * bytesPerGb);
}

/** Its own server where it has one: no other one's loss then touches it. */
function databaseHost(config: ClusterConfig, controller: ControllerConfig): string {
  if (controller.services.mariadb) return '127.0.0.1';
  return controllersOf(config, 'mariadb')[0]?.ip_address ?? config.network.vip;
}

function redisOf(config: ClusterConfig): object {
  const {mode, sentinel} = config.redis;
  const ports = mode === 'sentinel' ? [26379] : [6379, 6380];
  const nodes = controllersOf(config, 'redis').flatMap(({ip_address}) =>
    ports.map((port) => ({host: ip_address, port})),
  );
  return {mode, masterName: sentinel.master_name, nodes};
}

/** Pending restart of all web services of a controller. */
export const servicesMark = 'hpcha-web';

/** A file of root on a controller, with the pending restarts that a change of it leaves. */
export type RootFile = {
  readonly path: string;
  readonly content: Content;
  readonly mode: string;
  readonly marks: readonly string[];
};

export function groundSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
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
    directory(stage, on, folder, '0755'),
    directory(stage, on, secrets, '0700'),
    directory(stage, on, tls, '0755'),
    programStep(stage, on, config),
  ];
}

export function groundFiles(config: ClusterConfig, controller: ControllerConfig): readonly RootFile[] {
  const marks = [servicesMark];
  return [
    {path: `${folder}/web.json`, content: settingsText(config, controller), mode: '0644', marks},
    {path: publicConfigPath, content: [publicConfigText(config)], mode: '0644', marks},
    ...secretFiles(config),
  ];
}

export function alertSecrets({alerts}: ClusterConfig): readonly (readonly [CredentialName, SecretRef])[] {
  return (alerts?.channels ?? []).flatMap(({type, user}, index) =>
    type === 'email' && user === undefined ? [] : [[`alert_${index}`, {secret: `alerts.${index}`}] as const],
  );
}

function secretFiles(config: ClusterConfig): readonly RootFile[] {
  const redis = controllersOf(config, 'redis').length > 0;
  const all: readonly (readonly [CredentialName | 'peer_key', SecretRef])[] = [
    ['jwt_seed', tokenSecret(config, `token-seed/${config.cluster.name}`)],
    ['session_key', sessionSecret(config)],
    ['db_auth', authPassword(config)],
    ['cluster_key', {secret: 'generated.web_cluster'}],
    ['peer_key', {secret: 'generated.web_peer'}],
    ...alertSecrets(config),
    ...(redis ? ([['redis', redisPassword(config)]] as const) : []),
    ...(config.web.oidc?.client_secret === undefined
      ? []
      : ([['oidc_secret', {secret: 'web.oidc.client_secret'}]] as const)),
  ];
  return all.map(([name, value]) => ({
    ...{path: `${secrets}/${name}`, content: text`${value}`, mode: '0600'},
    // Helpers read the peers' key when they start, and one starts with each connection.
    marks: name === 'peer_key' ? [] : [servicesMark],
  }));
}

export function directory(stage: string, on: HostName, path: string, mode: string, owner = 'root'): Step {
  return step({
    stage,
    on,
    title: t('create the directory {path}', {path}),
    operation: {kind: 'directory', path, mode, owner, group: owner},
  });
}

export function fileStep(
  stage: string,
  on: HostName,
  path: string,
  content: Content,
  mode: string,
  marks: readonly string[],
): Step {
  return step({
    stage,
    on,
    title: t('write {path}', {path}),
    operation: {kind: 'file', path, content, mode, owner: 'root', group: 'root', marks},
  });
}

/** One step for all of them: what a busy machine is short of is the starting of programs. */
export function filesStep(stage: string, on: HostName, title: Text, files: readonly RootFile[]): Step {
  const operation = {kind: 'files', files: files.map((file) => ({...file, owner: 'root', group: 'root'}))} as const;
  return step({stage, on, title, operation});
}

// What apps in the browser need outside of the web services: their folders on the volume, packages, and each node's inventory.

const [folders, nodes] = ['web-app-folders', 'web-app-nodes'];
const timer = 'hpcha-inventory.timer';

export function appStages({web}: ClusterConfig): readonly Stage[] {
  if (web.apps === undefined) return [];
  return [
    {id: folders, title: t('Web: create the directories for apps and templates'), mode: 'parallel'},
    {id: nodes, title: t('Web: prepare the compute nodes for apps'), mode: 'parallel'},
  ];
}

export function appSteps(snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const {apps} = config.web;
  const first = controllersOf(config, 'web')[0]?.hostname;
  if (apps === undefined || first === undefined) return [];
  const paths = appFolders(config.storage.gluster.mount_point);
  const script = `${scripts}/inventory`;
  const file = (path: string, content: Content): RootFile => ({path, content, mode: '0644', marks: []});
  return [
    ...Object.values(paths).map((path) => directory(folders, first, path, path === paths.templates ? '1777' : '0755')),
    ...plannedComputeNodes(snapshot, config).flatMap(({hostname: on, node_type}) => {
      const args = [paths.nodes, on, apps.images];
      const installed = apps.install && node_type === 'viz' ? apps.built_in : [];
      return [
        packageStep(nodes, on, [...sessionPackages, ...installed.flatMap((name) => appPackages[name])]),
        directory(nodes, on, scripts, '0755'),
        filesStep(nodes, on, t('write the software inventory script and units'), [
          file(script, [programText('apps/inventory.sh'), '\n']),
          file(
            `${system}/hpcha-inventory.service`,
            render('web/inventory.service', {words: [script, 'write', ...args]}),
          ),
          file(`${system}/${timer}`, render('web/inventory.timer', {})),
        ]),
        step({
          stage: nodes,
          on,
          title: t('list the installed programs and images'),
          operation: converge('apps/inventory', 'write', ...args),
        }),
        step({
          stage: nodes,
          on,
          title: t('enable the software inventory timer'),
          operation: {kind: 'unit', unit: timer, state: 'started', enabled: true},
        }),
      ];
    }),
  ];
}
