// Phase 6 deploys the web services behind nginx on every controller. They all run from the hpcha-tui executable.

import type {Stage, Step} from '../../base/core/plan.ts';
import {serviceTable} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {withheldAppFindings} from '../../base/core/web/app-isolation.ts';
import {sessionPackages} from '../../base/core/web/apps.ts';
import {webServices} from '../../base/core/web/services.ts';
import {word} from '../../base/text/cells.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith, observersOf} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {waitOnly} from '../command-operations.ts';
import {filesStep, writeStep} from '../file-steps.ts';
import {packageStep} from '../package-step.ts';
import {portalUserSteps} from '../people/portal-users.ts';
import type {Phase, PhasePart} from '../phase.ts';
import {distributionOn} from '../platform.ts';
import {unreadableFiles} from '../site-files.ts';
import {check, step} from '../step.ts';
import {appStages, appSteps} from './deploy-apps.ts';
import {acmeSteps, certificateFiles, certificateSteps, fingerprintSteps} from './deploy-certificate.ts';
import {baseFiles, baseSteps} from './deploy-files.ts';
import {deploysGrafana, grafanaNotes, grafanaSteps} from './deploy-grafana.ts';
import {pamPackages} from './deploy-pam.ts';
import {prometheusFiles, prometheusSteps} from './deploy-prometheus.ts';
import {nginxDefaultsSteps, proxyFiles, proxyRestarts, proxyStart} from './deploy-proxy.ts';
import {helperSteps, restartSteps, servicesRespond, startSteps, unitFiles} from './deploy-units.ts';
import {administratorSteps} from './first-administrator.ts';
import {inServiceMarker} from './paths.ts';

const stages: readonly Stage[] = [
  {id: 'web-files', title: t('Web: install packages, executable, files and certificate'), mode: 'parallel'},
  {id: 'web-administrator', title: t('Web: create the first administrator'), mode: 'parallel'},
  {id: 'web-start', title: t('Web: start the services'), mode: 'parallel'},
  {id: 'web-restart', title: t('Web: restart the services if their files changed'), mode: 'rolling'},
  {id: 'web-proxy', title: t('Web: start nginx'), mode: 'parallel'},
  {id: 'web-proxy-reload', title: t('Web: reload nginx if its files changed'), mode: 'rolling'},
  {id: 'web-authority', title: t('Web: obtain the ACME certificate'), mode: 'rolling'},
  {id: 'web-ready', title: t('Web: wait for all services'), mode: 'parallel'},
  {id: 'web-users', title: t('Web: portal users'), mode: 'parallel'},
];

export const webPhase: Phase = {
  number: serviceTable.web.phase,
  name: 'web',
  title: word('phase.web'),
  plan: planWeb,
};

function planWeb(snapshot: Snapshot, config: ClusterConfig): PhasePart {
  const controllers = controllersWith(config, 'web');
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
      ...observers.flatMap((each) => [...helperSteps('web-start', config, each), ...startSteps('web-start', each)]),
      ...observers.flatMap((each) => restartSteps('web-restart', each)),
      ...hosts.flatMap((on) => proxyStart('web-proxy', on)),
      ...hosts.flatMap((on) => proxyRestarts('web-proxy-reload', on)),
      ...hosts.flatMap((on) => acmeSteps('web-authority', on, config)),
      ...hosts.flatMap((on) => readySteps('web-ready', on)),
      ...fingerprintSteps('web-ready', config),
      ...portalUserSteps('web-users', config),
      ...appSteps(snapshot, config),
    ],
    notes: [...grafanaNotes(snapshot, config), ...withheldAppFindings(config.web.apps)],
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
  const common = [...baseFiles(config, controller), ...unitFiles(config, controller)];
  if (!controller.services.web)
    return [
      packageStep(stage, on, ['curl', 'iputils-ping']),
      ...baseSteps(stage, on, config),
      filesStep(stage, on, title, common),
    ];
  const withGrafana = deploysGrafana(snapshot, config, on);
  const packages = [
    ...(sets?.web ?? []),
    ...(config.web.apps ? sessionPackages : []),
    ...(config.web.pam ? pamPackages : []),
    ...(config.web.tls.mode === 'acme' ? (sets?.acme ?? []) : []),
    ...(prometheusSteps(stage, on, config).length > 0 ? (sets?.history ?? []) : []),
    ...(withGrafana ? (sets?.grafana ?? []) : []),
  ];
  return [
    packageStep(stage, on, packages),
    ...baseSteps(stage, on, config),
    filesStep(stage, on, title, [
      ...common,
      ...certificateFiles(config),
      ...proxyFiles(config, controller, snapshot, withGrafana),
      ...prometheusFiles(on, config),
    ]),
    ...certificateSteps(stage, on, config),
    ...nginxDefaultsSteps(stage, on),
    ...prometheusSteps(stage, on, config),
    ...(withGrafana ? grafanaSteps(stage, on, config) : []),
  ];
}

/** The in-service marker is written last. From then on, keepalived's health check requires nginx to respond. */
function readySteps(stage: string, on: string): readonly Step[] {
  return [
    step({
      stage,
      on,
      title: t('wait until all services respond'),
      operation: waitOnly,
      after: [servicesRespond(webServices.map(({name}) => name)), check('web-front-answers')],
      timeoutMs: 90_000,
    }),
    writeStep(stage, on, inServiceMarker, ['The web services are part of what this controller offers.\n']),
  ];
}
