// Prometheus sends its alerts to the configured Alertmanagers, with labels that let them merge the controllers' copies.

import {expect, it} from 'vitest';
import {parse} from 'yaml';
import {prometheusFiles} from '../../../src/actions/web/deploy-prometheus.ts';
import {maskContent} from '../../../src/base/core/secret.ts';
import {yamlProblems} from '../../docs/support/yaml-examples.ts';
import {configOf} from '../support/cluster.ts';

function filesFor(metrics: object) {
  const [main, rules] = prometheusFiles('server1', configOf(3, {web: {metrics}}));
  return {main: parse(maskContent(main?.content ?? [])), rules: parse(maskContent(rules?.content ?? []))};
}

it('has no alerting section without an Alertmanager', () => {
  expect(filesFor({}).main).not.toHaveProperty('alerting');
});

it('names each Alertmanager with its scheme, path and port', () => {
  const alertmanagers = ['http://10.0.0.5:9093', 'https://am.example.org/prefix/'];
  expect(filesFor({alertmanagers}).main.alerting.alertmanagers).toEqual([
    {scheme: 'http', path_prefix: '/', static_configs: [{targets: ['10.0.0.5:9093']}]},
    {scheme: 'https', path_prefix: '/prefix/', static_configs: [{targets: ['am.example.org:443']}]},
  ]);
});

it('keeps the label controller only on the alerts that are about one controller', () => {
  const {main, rules} = filesFor({alertmanagers: ['http://10.0.0.5:9093']});
  const [relabel] = main.alerting.alert_relabel_configs;
  expect(relabel).toMatchObject({source_labels: ['alertname'], target_label: 'controller', replacement: ''});
  const names: string[] = rules.groups[0].rules.map(({alert}: {alert: string}) => alert);
  expect(names.filter((name) => !new RegExp(`^(?:${relabel.regex})$`).test(name))).toEqual([
    'HpchaMetricsAway',
    'HpchaBlind',
    'HpchaControllerUnreached',
    'HpchaDiskFillsUp',
  ]);
});

it.each(['am:9093', 'http://user:password@am:9093', 'http://am:9093/?a=b'])('rejects the Alertmanager %s', (url) => {
  expect(yamlProblems(`web: {metrics: {alertmanagers: ['${url}']}}`).join()).toMatch(/alertmanagers.*URL/);
});
