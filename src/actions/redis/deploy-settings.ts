// Steps that apply settings to running Redis and Sentinel processes, and restart those whose unit changed.

import type {Check} from '../../base/core/check.ts';
import type {Step} from '../../base/core/plan.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {step} from '../step.ts';
import type {Instance} from './instances.ts';
import {instanceSettings, memoryBytes, type Setting, sentinelQuorum, sentinelSettings, setting} from './settings.ts';

/** CONFIG SET and CONFIG REWRITE for each setting that CONFIG GET reports differently. */
export function instanceSettingSteps(
  stage: string,
  config: ClusterConfig,
  controller: ControllerConfig,
  instance: Instance,
  controllers: number,
): readonly Step[] {
  // redis.options are applied only with CONFIG SET. An unknown option then fails this step, instead of producing a file
  // with which Redis cannot start.
  const siteOptions = Object.entries(config.redis.options ?? {}).map(([name, value]) =>
    setting(name.toLowerCase(), value, memoryBytes(String(value)) || value),
  );
  const defaults = instanceSettings(config, controllers).filter(
    ({name}) => !siteOptions.some((each) => each.name === name),
  );
  return [...defaults, ...siteOptions].map((setting) =>
    step({
      stage,
      on: controller.hostname,
      title: t('set {name} of {instance}', {name: setting.name, instance: `redis:${instance.port}`}),
      operation: {
        kind: 'redis',
        port: instance.port,
        look: {command: ['CONFIG', 'GET', setting.name], matches: replyPattern(setting)},
        commands: [
          ['CONFIG', 'SET', setting.name, setting.value],
          ['CONFIG', 'REWRITE'],
        ],
      },
    }),
  );
}

/** SENTINEL SET for each setting that SENTINEL MASTER reports differently. */
export function sentinelSettingSteps(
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
        look: {command: ['SENTINEL', 'MASTER', name], matches: replyPattern(setting)},
        commands: [['SENTINEL', 'SET', name, setting.name, setting.value]],
      },
    }),
  );
}

/** Matches a reply that has the setting's name followed by its value, separated by any white space. */
function replyPattern(setting: Setting): string {
  return `(^|\\s)${escapeRegExp(setting.name)}\\s+${escapeRegExp(setting.reported)}(\\s|$)`;
}

function escapeRegExp(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&');
}

/**
 * Restarts the unit if its restart marker is set. The `after` checks must hold before the next controller is changed.
 */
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
