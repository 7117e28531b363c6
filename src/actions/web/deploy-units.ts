// The systemd units of the web services and their helpers on one controller, and the steps that start and restart them.

import type {Check} from '../../base/core/check.ts';
import {executablePath} from '../../base/core/executable-path.ts';
import type {Step} from '../../base/core/plan.ts';
import {type CredentialName, type WebServiceName, webServices} from '../../base/core/web/services.ts';
import {t} from '../../base/text/phrases.ts';
import {otherPortalMounts, portalMount} from '../../engine/config/portal-storage.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {isWithin, siteMounts} from '../../engine/config/storage.ts';
import type {RootFile} from '../file-steps.ts';
import {render} from '../render.ts';
import {check, step} from '../step.ts';
import {alertSecrets, servicesMark} from './deploy-files.ts';
import {offersPam, pamFiles} from './deploy-pam.ts';
import {
  type HelperName,
  helpersTarget,
  peerPort,
  secretsDirectory,
  systemdDirectory,
  unitOf,
  webTarget,
} from './paths.ts';

/** Each service gets only its own secrets. Only Auth has the private key of the tokens and the database password. */
const credentials: Readonly<Record<WebServiceName, readonly CredentialName[]>> = {
  auth: ['jwt_seed', 'session_key', 'second_factor_key', 'db_auth', 'db_ca', 'redis'],
  jobs: ['redis'],
  files: ['redis'],
  metrics: ['redis', 'cluster_key'],
  realtime: ['redis', 'cluster_key'],
  dashboard: [],
  monitoring: [],
  admin: [],
};

/**
 * `as` serves Jobs and Files, `act` and `peer` serve Metrics, and `look` serves the live view
 * (docs/development/web-services.md).
 */
export const helpers: readonly HelperName[] = ['act', 'as', 'look', 'peer'];

/** The helper `pam` serves Auth, and is installed only where it is needed. */
function socketsOn(config: ClusterConfig, controller: ControllerConfig): readonly HelperName[] {
  return offersPam(config, controller) ? [...helpers, 'pam'] : helpers;
}

/** A witness runs only the service that monitors the cluster and sends alerts. */
function servicesOn({services}: ControllerConfig): readonly WebServiceName[] {
  return services.web ? webServices.map(({name}) => name) : ['realtime'];
}

/**
 * Makes glibc return freed memory, which saves about 4 MiB in each process that runs permanently. The threshold is
 * glibc's default, but setting it keeps it from growing. Child processes inherit this, so it is not for units that
 * start jobs or slurmctld.
 */
const mallocSettings = 'Environment=MALLOC_ARENA_MAX=1 MALLOC_MMAP_THRESHOLD_=131072';

/** Marks a pending restart of the helper sockets. */
const helpersMark = 'hpcha-helpers';

export function unitFiles(config: ClusterConfig, controller: ControllerConfig): readonly RootFile[] {
  const oidc: readonly CredentialName[] = config.web.oidc?.client_secret === undefined ? [] : ['oidc_secret'];
  const saml: readonly CredentialName[] = config.web.saml?.encryption_key === undefined ? [] : ['saml_key'];
  const proxy: readonly CredentialName[] = config.web.proxy === undefined ? [] : ['proxy'];
  const credentialsOf = (name: WebServiceName) => [
    'internal_tls',
    ...credentials[name],
    ...(name === 'auth' ? [...oidc, ...saml] : []),
    ...(webServices.some((each) => each.name === name && each.kind !== 'pages') ? proxy : []),
    ...(name === 'jobs' && config.web.apps?.domain !== undefined ? (['app_key'] as const) : []),
    ...(name === 'realtime' ? alertSecrets(config).map(([each]) => each) : []),
  ];
  const names = servicesOn(controller);
  const unit = (name: string, template: string, data: object, marks: readonly string[]): RootFile => ({
    ...{path: `${systemdDirectory}/${name}`, content: render(template, data), mode: '0644', marks},
  });
  const sockets = socketsOn(config, controller);
  const storage = {
    mounts: [portalMount(config), ...otherPortalMounts(config)],
    // ProtectHome= would hide such a mount from a helper, or make it appear to be read-only.
    mountsHome: [portalMount(config), ...siteMounts(config).map(({path}) => path)].some((path) =>
      isWithin(path, '/home'),
    ),
  };
  return [
    unit('hpcha-web@.service', 'web/service.service', {program: executablePath, mallocSettings}, [servicesMark]),
    ...names
      .filter((name) => credentialsOf(name).length > 0)
      .map((name) => {
        const data = {credentials: credentialsOf(name), secrets: secretsDirectory};
        return unit(`${unitOf(name)}.d/credentials.conf`, 'web/service-credentials.conf', data, [servicesMark]);
      }),
    unit(webTarget, 'web/web.target', {services: names}, [servicesMark]),
    ...sockets.map((name) => unit(socketUnit(name), 'web/helper.socket', socketOf(name, controller), [helpersMark])),
    unit(helpersTarget, 'web/helpers.target', {helpers: sockets}, [helpersMark]),
    // Each connection starts a new helper process, so a changed unit needs no restart.
    ...helpers.map((name) =>
      unit(
        `hpcha-${name}@.service`,
        'web/helper.service',
        {name, program: executablePath, mallocSettings, ...storage},
        [],
      ),
    ),
    ...(offersPam(config, controller) ? pamFiles() : []),
  ];
}

function socketOf(name: HelperName, {ip_address}: ControllerConfig): object {
  const local = name !== 'peer';
  const listen = local ? `/run/hpcha/${name}.sock` : `${ip_address}:${peerPort}`;
  return {name, local, listen, connections: name === 'as' ? 256 : 64};
}

function socketUnit(name: HelperName): string {
  return `hpcha-${name}.socket`;
}

export function startHelpersStep(stage: string, config: ClusterConfig, controller: ControllerConfig): Step {
  const members = socketsOn(config, controller).map(socketUnit);
  return step({
    stage,
    on: controller.hostname,
    title: t('start the helper sockets'),
    operation: {kind: 'unit', unit: helpersTarget, members, state: 'started', enabled: true, clears: [helpersMark]},
  });
}

/** Starts and enables the helper sockets. */
export function helperSteps(stage: string, config: ClusterConfig, controller: ControllerConfig): readonly Step[] {
  const [on, unit] = [controller.hostname, helpersTarget];
  const members = socketsOn(config, controller).map(socketUnit);
  return [
    startHelpersStep(stage, config, controller),
    step({
      stage,
      on,
      title: t('restart the helper sockets if their units changed'),
      operation: {kind: 'restart', unit, members, mark: helpersMark, how: 'restart'},
      after: members.map((each) => check('unit-active', {unit: each})),
    }),
  ];
}

/**
 * The target starts all services, including one that was stopped manually while the target kept running. There is no
 * health check yet, because a service with a pending restart may be unable to respond (for example, if Redis has
 * moved).
 */
export function startSteps(stage: string, controller: ControllerConfig): readonly Step[] {
  const [on, names] = [controller.hostname, servicesOn(controller)];
  const members = names.map(unitOf);
  return [
    step({
      stage,
      on,
      title: t('start the web services'),
      operation: {kind: 'unit', unit: webTarget, members, state: 'started', enabled: true, clears: [servicesMark]},
    }),
  ];
}

/**
 * Restarts one controller at a time, and waits until all its services respond. The other controllers serve meanwhile.
 */
export function restartSteps(stage: string, controller: ControllerConfig): readonly Step[] {
  const [on, names] = [controller.hostname, servicesOn(controller)];
  return [
    step({
      stage,
      on,
      title: t('restart the web services if their files changed'),
      operation: {kind: 'restart', unit: webTarget, members: names.map(unitOf), mark: servicesMark, how: 'restart'},
      after: [servicesRespond(names)],
      timeoutMs: 120_000,
    }),
  ];
}

/** Checks that the services respond on their own ports on that controller, and report that they are healthy. */
export function servicesRespond(services: readonly WebServiceName[]): Check {
  const ports = webServices.filter(({name}) => services.includes(name)).map(({name, port}) => `${name}:${port}`);
  return check('web-answers', {services: ports});
}
