// Deploys Grafana on controllers whose package sources offer it. It shows the local Prometheus data on a dashboard
// generated from the metrics table.

import type {Finding} from '../../base/core/finding.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {siteNames} from '../../engine/config/portal-names.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {exitsZero} from '../command-operations.ts';
import {directoryStep, filesStep, type RootFile, writeStep} from '../file-steps.ts';
import {surveyOf} from '../platform.ts';
import {render, textWithSecrets} from '../render.ts';
import {check, step} from '../step.ts';
import {startOrRestartSteps} from '../unit-steps.ts';
import {grafana, prometheus, scriptsDirectory, secretsDirectory, settingsDirectory, systemdDirectory} from './paths.ts';

const grafanaMark = 'hpcha-grafana';
const password = `${secretsDirectory}/grafana_password`;
const script = `${scriptsDirectory}/grafana-password`;

/** A Grafana that the site installed is never touched, because its URL and password would change for its users. */
export function deploysGrafana(snapshot: Snapshot, config: ClusterConfig, on: HostName): boolean {
  const presence = surveyOf(snapshot, on)?.grafana ?? null;
  return config.web.grafana_password !== undefined && (presence === 'ours' || presence === 'offered');
}

/** A note for each controller on which a Grafana password is configured, but Grafana cannot be deployed. */
export function grafanaNotes(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  if (config.web.grafana_password === undefined) return [];
  const codes = {
    foreign: 'GrafanaForeign',
    'not-offered': 'GrafanaNotOffered',
    unread: 'GrafanaSourcesUnread',
  } as const;
  return controllersWith(config, 'web').flatMap(({hostname: where}): readonly Finding[] => {
    const presence = surveyOf(snapshot, where)?.grafana ?? null;
    if (presence === null || presence === 'ours' || presence === 'offered') return [];
    return [{code: codes[presence], level: 'info', where, service: 'web', params: {}}];
  });
}

export function grafanaSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const {files, unit, group, provisioning} = grafana;
  const data = {
    ...grafana,
    ...{cluster: config.cluster.name, source: `http://${prometheus.address}`, password},
    root: `https://${siteNames(config)[0] ?? config.network.vip}${grafana.path}/`,
  };
  const file = (path: string, template: string): RootFile => ({
    ...{path, content: render(template, data), mode: '0644', marks: [grafanaMark]},
  });
  return [
    directoryStep(stage, on, settingsDirectory, '0755'),
    directoryStep(stage, on, files, '0755'),
    filesStep(stage, on, t('write the Grafana settings'), [
      {
        path: password,
        content: textWithSecrets`${{secret: 'web.grafana_password'}}`,
        mode: '0600',
        marks: [grafanaMark],
      },
      file(`${files}/hpcha-overview.json`, 'web/grafana-dashboard.json'),
      file(`${provisioning}/datasources/hpcha.yaml`, 'web/grafana-datasource.yml'),
      file(`${provisioning}/dashboards/hpcha.yaml`, 'web/grafana-dashboards.yml'),
      file(`${systemdDirectory}/${unit}.d/hpcha.conf`, 'web/grafana-unit.conf'),
    ]),
    writeStep(stage, on, script, render('web/grafana-password.sh', {...data, group}), [], '0755'),
    ...startOrRestartSteps(
      stage,
      on,
      {unit, mark: grafanaMark},
      {
        start: {title: t('start Grafana'), after: [check('unit-active', {unit})]},
        restart: {title: t('restart Grafana if its files changed'), after: [check('unit-active', {unit})]},
      },
    ),
    // The unit passes the password only to a new Grafana. One that already has a database keeps the password stored
    // there.
    step({
      stage,
      on,
      title: t('set the Grafana admin password'),
      operation: {
        kind: 'exec',
        argv: [script, 'set'],
        unless: exitsZero([script, 'check']),
      },
      timeoutMs: 120_000,
    }),
  ];
}
