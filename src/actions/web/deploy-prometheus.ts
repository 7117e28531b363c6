// Deploys Prometheus on a controller, to keep the history of that controller's metrics.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {webServices} from '../../base/core/web/services.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {directoryStep, type RootFile} from '../file-steps.ts';
import {render} from '../render.ts';
import {check} from '../step.ts';
import {startOrRestartSteps} from '../unit-steps.ts';
import {prometheus, settingsDirectory, systemdDirectory} from './paths.ts';

const mark = 'hpcha-prometheus';

export function prometheusFiles(on: HostName, config: ClusterConfig): readonly RootFile[] {
  if (!config.web.metrics.prometheus) return [];
  const metrics = webServices.find(({name}) => name === 'metrics');
  const {retention_days, retention_gb} = config.web.metrics;
  const data = {
    cluster: config.cluster.name,
    host: on,
    target: `127.0.0.1:${metrics?.port ?? 0}`,
    path: `${metrics?.path ?? ''}/metrics`,
    config: `${settingsDirectory}/prometheus`,
    ...prometheus,
    days: retention_days,
    gigabytes: retention_gb,
    alertmanagers: (config.web.metrics.alertmanagers ?? []).map(alertmanagerOf),
  };
  const file = (path: string, template: string): RootFile => ({
    ...{path, content: render(template, data), mode: '0644', marks: [mark]},
  });
  return [
    file(`${settingsDirectory}/prometheus/prometheus.yml`, 'web/prometheus.yml'),
    file(`${settingsDirectory}/prometheus/rules.yml`, 'web/prometheus-rules.yml'),
    file(`${systemdDirectory}/${prometheus.unit}`, 'web/prometheus.service'),
  ];
}

function alertmanagerOf(url: string): object {
  const {protocol, hostname, port, pathname} = new URL(url);
  const defaultPort = protocol === 'https:' ? 443 : 80;
  return {scheme: protocol.slice(0, -1), target: `${hostname}:${port || defaultPort}`, path: pathname};
}

export function prometheusSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  if (!config.web.metrics.prometheus) return [];
  const {unit} = prometheus;
  return [
    directoryStep(stage, on, `${settingsDirectory}/prometheus`, '0755'),
    directoryStep(stage, on, prometheus.data, '0750', 'prometheus'),
    ...startOrRestartSteps(
      stage,
      on,
      {unit, mark},
      {
        start: {title: t('start Prometheus'), after: [check('unit-active', {unit})]},
        restart: {title: t('restart Prometheus if its files changed'), after: [check('unit-active', {unit})]},
      },
    ),
  ];
}
