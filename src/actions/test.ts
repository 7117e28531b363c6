// Plans `test`: end-to-end scenarios across the controllers, which remove their test data afterwards.

import type {Finding} from '../base/core/finding.ts';
import type {Plan, PlanResult} from '../base/core/plan.ts';
import {type ProbeId, readingOf} from '../base/core/snapshot.ts';
import {testNames} from '../base/text/actions/testing.ts';
import {t} from '../base/text/phrases.ts';
import {controllersWith} from '../engine/config/hosts.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import type {ActionContext} from './action.ts';
import {operatedServices} from './services.ts';
import {backupScenario} from './test/backup.ts';
import type {Scenario, TestName} from './test/scenario.ts';

/** `all`, or one of `testNames`. */
export type TestInput = {
  readonly test: 'all' | TestName;
  /** The Unix account that the web test uses. By default, a temporary one is created. */
  readonly webUser?: string;
  /** The tests that `all` omits. */
  readonly skip?: readonly TestName[];
};

export const testNeeds: readonly ProbeId[] = ['reach', 'keepalived'];

/**
 * Refuses if a controller is unreachable, because a test without it would prove less than it appears to. Also refuses
 * if none of the chosen services is enabled.
 */
export function planTest({snapshot, config, input}: ActionContext<TestInput>): PlanResult {
  const chosen = input.test === 'all' ? testNames.filter((name) => input.skip?.includes(name) !== true) : [input.test];
  const unreachable = config.nodes.controllers
    .map(({hostname}) => hostname)
    .filter((host) => readingOf(snapshot, 'reach', host).kind !== 'seen')
    .map((host): Finding => unreachableController(host, readingOf(snapshot, 'reach', host)));
  if (unreachable.length > 0) return {kind: 'refusal', findings: unreachable};
  const parts = chosen.map((name) =>
    name === 'backup' ? backupScenario(config) : operatedServices[name].test(config, snapshot, input.webUser ?? null),
  );
  const notRun = chosen.filter((_name, index) => parts[index]?.steps.length === 0).map(notEnabled);
  // A run without steps would succeed, and look like a passed test.
  if (parts.every(({steps}) => steps.length === 0)) return {kind: 'refusal', findings: notRun};
  return {kind: 'plan', plan: buildPlan(config, input, parts, notRun)};
}

function buildPlan(
  config: ClusterConfig,
  {test, webUser, skip = []}: TestInput,
  parts: readonly Scenario[],
  notRun: readonly Finding[],
): Plan {
  const interrupted = parts.map(({interrupts}) => interrupts).find((host) => host !== null) ?? null;
  const used = new Set(parts.flatMap(({steps}) => steps.map(({stage}) => stage)));
  return {
    action: 'test',
    title: t('test {cluster}: {test}', {test, cluster: config.cluster.name}),
    danger: interrupted === null ? 'safe' : 'disruptive',
    target: interrupted ?? config.cluster.name,
    stages: parts.flatMap(({stages}) => stages).filter(({id}) => used.has(id)),
    steps: parts.flatMap(({steps}) => steps),
    mayLose:
      interrupted === null
        ? t('Nothing. The test creates its own files, rows, keys, jobs and users, and removes them afterwards.')
        : t(
            'Connections to the VIP. It moves to another controller and back, with less than a second of downtime each time.',
          ),
    notes: [...parts.flatMap(({notes}) => notes), ...notRun],
    decidedBy: {
      test,
      ...(webUser === undefined ? {} : {webUser}),
      ...(skip.length === 0 ? {} : {skip: skip.join(' ')}),
      owner: interrupted ?? '',
      hosts: controllersWith(config, 'keepalived')
        .map(({hostname}) => hostname)
        .join(' '),
    },
  };
}

function notEnabled(name: TestName): Finding {
  return {code: 'TestNotEnabled', level: 'info', where: 'cluster', params: {test: name}};
}

function unreachableController(host: string, reading: ReturnType<typeof readingOf<'reach'>>): Finding {
  const why = reading.kind === 'lost' ? reading.error.what : t('the host was not probed');
  return {code: 'ControllerUnseen', level: 'critical', where: host, service: 'host', params: {why}};
}
