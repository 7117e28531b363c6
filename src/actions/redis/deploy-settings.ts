// Steps that apply settings to running Redis and Sentinel processes, and restart those whose unit changed.

import type {ClusterConfig, ControllerConfig} from '../../config/schema.ts';
import type {Check} from '../../core/operation.ts';
import type {Step} from '../../core/plan.ts';
import {t} from '../../text/phrases.ts';
import {step} from '../step.ts';
import type {Instance} from './instances.ts';
import {instanceSettings, memoryBytes, type Setting, sentinelQuorum, sentinelSettings, setting} from './settings.ts';

/** CONFIG SET and CONFIG REWRITE for each setting that CONFIG GET reports differently. */
export function convergeInstance(
  stage: string,
  config: ClusterConfig,
  controller: ControllerConfig,
  instance: Instance,
  controllers: number,
): readonly Step[] {
  // The site's own only by protocol: an unknown one is then an error of this step, not a file with which Redis does not start.
  const own = Object.entries(config.redis.options ?? {}).map(([name, value]) =>
    setting(name.toLowerCase(), value, memoryBytes(String(value)) || value),
  );
  const ours = instanceSettings(config, controllers).filter(({name}) => !own.some((each) => each.name === name));
  return [...ours, ...own].map((setting) =>
    step({
      stage,
      on: controller.hostname,
      title: t('set {name} of {instance}', {name: setting.name, instance: `redis:${instance.port}`}),
      operation: {
        kind: 'redis',
        port: instance.port,
        look: {command: ['CONFIG', 'GET', setting.name], matches: reports(setting)},
        commands: [
          ['CONFIG', 'SET', setting.name, setting.value],
          ['CONFIG', 'REWRITE'],
        ],
      },
    }),
  );
}

/** SENTINEL SET for each setting that SENTINEL MASTER reports differently. */
export function convergeSentinel(
  stage: string,
  config: ClusterConfig,
  controller: ControllerConfig,
  sentinels: number,
): readonly Step[] {
  const name = config.redis.sentinel.master_name;
  const quorum = String(sentinelQuorum(config, sentinels));
  return [...sentinelSettings(config), {name: 'quorum', value: quorum, reported: quorum}].map((setting) =>
    step({
      stage,
      on: controller.hostname,
      title: t('set {name} of the sentinel', {name: setting.name}),
      operation: {
        kind: 'redis',
        port: 26379,
        look: {command: ['SENTINEL', 'MASTER', name], matches: reports(setting)},
        commands: [['SENTINEL', 'SET', name, setting.name, setting.value]],
      },
    }),
  );
}

/** A reply of name and value, one after the other, whatever white space stands between them. */
function reports(setting: Setting): string {
  return `(^|\\s)${escaped(setting.name)}\\s+${escaped(setting.reported)}(\\s|$)`;
}

function escaped(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');
}

/** A restart where a mark is pending, behind a gate that must hold before the next controller is touched. */
export function restartStep(
  stage: string,
  on: string,
  unit: {readonly unit: string; readonly mark: string},
  after: readonly Check[],
): Step {
  return step({
    stage,
    on,
    title: t('restart {unit} if its unit has changed', {unit: unit.mark}),
    operation: {kind: 'restart', unit: unit.unit, mark: unit.mark, how: 'restart'},
    after,
  });
}
