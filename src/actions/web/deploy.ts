// Phase 6: the web services behind nginx on every controller, from the same program.

import {controllersOf, observersOf} from '../../config/order.ts';
import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Check} from '../../core/operation.ts';
import type {Stage, Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {type CredentialName, sessionPackages, type WebServiceName, webServices} from '../../core/web/services.ts';
import {word} from '../../text/cells.ts';
import {t} from '../../text/phrases.ts';
import type {Phase, PhasePart} from '../action.ts';
import {distributionOn, unreadableFiles} from '../platform.ts';
import {render} from '../render.ts';
import {check, packageStep, step} from '../step.ts';
import {
  alertSecrets,
  appStages,
  appSteps,
  fileStep,
  filesStep,
  groundFiles,
  groundSteps,
  type RootFile,
  servicesMark,
} from './deploy-files.ts';
import {deploysGrafana, grafanaNotes, grafanaSteps, historyFiles, historySteps} from './deploy-monitoring.ts';
import {
  authoritySteps,
  certificateFiles,
  certificateSteps,
  proxyFiles,
  proxyGroundSteps,
  proxyRestarts,
  proxyStart,
} from './deploy-proxy.ts';
import {
  type HelperName,
  helpersTarget,
  inService,
  peerPort,
  program,
  secrets,
  system,
  unitOf,
  webTarget,
} from './paths.ts';

// The units of the web services and their helpers on one controller, and the steps that start and restart them.

/** Each service is given its own secrets only; only Auth has the private key of the tokens and the database. */
const credentials: Readonly<Record<WebServiceName, readonly CredentialName[]>> = {
  auth: ['jwt_seed', 'session_key', 'db_auth', 'redis'],
  jobs: ['redis'],
  files: ['redis'],
  metrics: ['redis', 'cluster_key'],
  realtime: ['redis', 'cluster_key'],
  dashboard: [],
  monitoring: [],
  admin: [],
};

/** `as` acts for Jobs and Files, `act` and `peer` for Metrics, `look` for the live view (docs/architecture.md#web-services). */
export const helpers: readonly HelperName[] = ['act', 'as', 'look', 'peer'];

/** A witness only watches, and tells. */
function servicesOn({services}: ControllerConfig): readonly WebServiceName[] {
  return services.web ? webServices.map(({name}) => name) : ['realtime'];
}

/** Pending restart of the helpers' sockets. */
const helpersMark = 'hpcha-helpers';

export function unitFiles(config: ClusterConfig, controller: ControllerConfig): readonly RootFile[] {
  const oidc: readonly CredentialName[] = config.web.oidc?.client_secret === undefined ? [] : ['oidc_secret'];
  const given = (name: WebServiceName) => [
    ...credentials[name],
    ...(name === 'auth' ? oidc : []),
    ...(name === 'realtime' ? alertSecrets(config).map(([each]) => each) : []),
  ];
  const names = servicesOn(controller);
  const unit = (name: string, template: string, data: object, marks: readonly string[]): RootFile => ({
    ...{path: `${system}/${name}`, content: render(template, data), mode: '0644', marks},
  });
  const mount = config.storage.gluster.mount_point;
  return [
    unit('hpcha-web@.service', 'web/service.service', {program}, [servicesMark]),
    ...names
      .filter((name) => given(name).length > 0)
      .map((name) => {
        const data = {credentials: given(name), secrets};
        return unit(`${unitOf(name)}.d/credentials.conf`, 'web/service-credentials.conf', data, [servicesMark]);
      }),
    unit(webTarget, 'web/web.target', {services: names}, [servicesMark]),
    ...helpers.map((name) => unit(socketUnit(name), 'web/helper.socket', socketOf(name, controller), [helpersMark])),
    unit(helpersTarget, 'web/helpers.target', {helpers}, [helpersMark]),
    // Every connection starts a helper anew: it is the one that is written now.
    ...helpers.map((name) => unit(`hpcha-${name}@.service`, 'web/helper.service', {name, program, mount}, [])),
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

/** Sockets of the helpers: listening from now on, and after each boot. */
export function helperSteps(stage: string, on: HostName): readonly Step[] {
  const unit = helpersTarget;
  const members = helpers.map(socketUnit);
  return [
    step({
      stage,
      on,
      title: t('start the helper sockets'),
      operation: {kind: 'unit', unit, members, state: 'started', enabled: true, clears: [helpersMark]},
    }),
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
 * The target starts all of them at once, also one that was stopped by hand beside a running target. Whether they answer is not asked yet:
 * one whose restart is still due may be unable to (Redis has moved), and its restart comes after this.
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

/** One controller at a time, and the next only when all services of this one answer: peers serve meanwhile. */
export function restartSteps(stage: string, controller: ControllerConfig): readonly Step[] {
  const [on, names] = [controller.hostname, servicesOn(controller)];
  return [
    step({
      stage,
      on,
      title: t('restart the web services if their files changed'),
      operation: {kind: 'restart', unit: webTarget, members: names.map(unitOf), mark: servicesMark, how: 'restart'},
      after: [answers(names)],
      timeoutMs: 120_000,
    }),
  ];
}

/** The services answer at their own ports on that controller, and call themselves healthy. */
export function answers(services: readonly WebServiceName[]): Check {
  const ports = webServices.filter(({name}) => services.includes(name)).map(({name, port}) => `${name}:${port}`);
  return check('web-answers', {services: ports});
}

// The first administrator of the web services: made once, on one controller, with a password that only the operator sees.

/** The one-time password, which is never kept: it is made by whoever starts the run, who shows it when the step has changed something. */
export const firstPassword = 'once.web_administrator';
export const administratorStep = t('create the first administrator');

/** The program itself makes the tables of auth_db and, where there is no administrator yet, the first one. */
export function administratorSteps(stage: string, config: ClusterConfig): readonly Step[] {
  const host = controllersOf(config, 'web').find(({services}) => services.mariadb) ?? controllersOf(config, 'web')[0];
  if (host === undefined) return [];
  return [
    step({
      stage,
      on: host.hostname,
      title: administratorStep,
      operation: {
        kind: 'exec',
        argv: [program, 'administrator', 'first'],
        stdin: [{secret: firstPassword}],
        unless: {argv: [program, 'administrator', 'exists'], expect: {kind: 'exit', codes: [0]}},
      },
    }),
  ];
}

const stages: readonly Stage[] = [
  {id: 'web-files', title: t('Web: install packages, executable, files and certificate'), mode: 'parallel'},
  {id: 'web-administrator', title: t('Web: create the first administrator'), mode: 'parallel'},
  {id: 'web-start', title: t('Web: start the services'), mode: 'parallel'},
  {id: 'web-restart', title: t('Web: restart the services if their files changed'), mode: 'rolling'},
  {id: 'web-proxy', title: t('Web: start nginx'), mode: 'parallel'},
  {id: 'web-proxy-reload', title: t('Web: reload nginx if its files changed'), mode: 'rolling'},
  {id: 'web-authority', title: t('Web: obtain the ACME certificate'), mode: 'rolling'},
  {id: 'web-ready', title: t('Web: wait for all services'), mode: 'parallel'},
];

export const webPhase: Phase = {
  number: 6,
  name: 'web',
  title: word('phase.web'),
  plan: planWeb,
};

function planWeb(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const controllers = controllersOf(config, 'web');
  const hosts = controllers.map(({hostname}) => hostname);
  const unreadable = unreadableFiles(snapshot, [config.web.nginx_include]);
  if (unreadable.length > 0) return {kind: 'refusal', findings: unreadable};
  const observers = observersOf(config);
  return {
    kind: 'part',
    stages: [...stages, ...appStages(config)],
    steps: [
      ...observers.flatMap((controller) => fileSteps(snapshot, config, controller)),
      ...administratorSteps('web-administrator', config),
      ...observers.flatMap((each) => [...helperSteps('web-start', each.hostname), ...startSteps('web-start', each)]),
      ...observers.flatMap((each) => restartSteps('web-restart', each)),
      ...hosts.flatMap((on) => proxyStart('web-proxy', on)),
      ...hosts.flatMap((on) => proxyRestarts('web-proxy-reload', on)),
      ...hosts.flatMap((on) => authoritySteps('web-authority', on, config)),
      ...hosts.flatMap((on) => readySteps('web-ready', on)),
      ...appSteps(snapshot, config),
    ],
    notes: grafanaNotes(snapshot, config),
    decidedBy: {services: webServices.map(({name}) => name).join(' ')},
  };
}

function fileSteps(
  snapshot: Snapshot,
  config: ClusterConfig,
  controller: ClusterConfig['nodes']['controllers'][number],
): readonly Step[] {
  const stage = 'web-files';
  const on = controller.hostname;
  const sets = distributionOn(snapshot, on)?.packages;
  const title = t('write the settings, secrets and units of the web services');
  const common = [...groundFiles(config, controller), ...unitFiles(config, controller)];
  if (!controller.services.web)
    return [
      packageStep(stage, on, ['curl', 'iputils-ping']),
      ...groundSteps(stage, on, config),
      filesStep(stage, on, title, common),
    ];
  const withGrafana = deploysGrafana(snapshot, config, on);
  const packages = [
    ...(sets?.web ?? []),
    ...(config.web.apps ? sessionPackages : []),
    ...(config.web.tls.mode === 'acme' ? (sets?.acme ?? []) : []),
    ...(historySteps(stage, on, config).length > 0 ? (sets?.history ?? []) : []),
    ...(withGrafana ? (sets?.grafana ?? []) : []),
  ];
  return [
    packageStep(stage, on, packages),
    ...groundSteps(stage, on, config),
    filesStep(stage, on, title, [
      ...common,
      ...certificateFiles(config),
      ...proxyFiles(config, controller, snapshot, withGrafana),
      ...historyFiles(on, config),
    ]),
    ...certificateSteps(stage, on, config),
    ...proxyGroundSteps(stage, on),
    ...historySteps(stage, on, config),
    ...(withGrafana ? grafanaSteps(stage, on, config) : []),
  ];
}

/** Last of all: from now on the address goes where nginx answers (keepalived's check looks at the mark). */
function readySteps(stage: string, on: string): readonly Step[] {
  return [
    step({
      stage,
      on,
      title: t('wait until all services respond'),
      operation: {kind: 'verify', act: {via: 'exec', argv: ['true']}},
      after: [answers(webServices.map(({name}) => name)), check('web-front-answers')],
      timeoutMs: 90_000,
    }),
    fileStep(stage, on, inService, ['The web services are part of what this controller offers.\n'], '0644', []),
  ];
}
