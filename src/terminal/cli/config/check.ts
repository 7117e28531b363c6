// `config check`: validates the configuration file without contacting any host.

import type {Language, Text} from '../../../base/core/message.ts';
import {concat, translate} from '../../../base/core/message.ts';
import {oldFileText} from '../../../base/text/commands.ts';
import {t} from '../../../base/text/phrases.ts';
import {findConfig} from '../../../engine/config/find-config.ts';
import {groupMessages} from '../../../engine/config/group-messages.ts';
import {slurmNodes} from '../../../engine/config/hosts.ts';
import type {Fate} from '../../../engine/config/legacy/rules.ts';
import type {Translation} from '../../../engine/config/legacy/translate.ts';
import {reviewFile} from '../../../engine/config/load.ts';
import type {ConfigMessage, Report} from '../../../engine/config/message.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import type {CliIo} from '../io.ts';
import {languageOf} from '../language.ts';
import {printWarnings} from '../loaded-config.ts';

/**
 * Prints warnings to stderr and the result to stdout, and rejects with `config` on errors. With `all`, similar messages
 * are not grouped, and every key of a legacy file is listed.
 */
export async function runConfigCheck(
  io: CliIo,
  options: {
    readonly config?: string;
    readonly json: boolean;
    readonly all?: boolean;
    readonly lang?: Language | undefined;
  },
): Promise<number> {
  const path = findConfig(options.config, io.env, io.cwd);
  const all = options.all ?? false;
  const {config, messages, source, translation} = await reviewFile(path, io.env, {
    all,
    mustBeDeployable: true,
    alsoCheck: checkApps,
  });
  if (options.json) {
    const keys = translation === undefined ? {} : {keys: Object.fromEntries(translation.fates)};
    io.stdout(`${JSON.stringify({schema: 1, path, valid: true, warnings: messages, ...keys})}\n`);
    return 0;
  }
  const language = languageOf(options, io.env);
  const shown = (some: readonly ConfigMessage[]): readonly ConfigMessage[] =>
    all ? some : groupMessages(some, source);
  const decisions = translation?.messages ?? [];
  if (translation !== undefined) {
    const openDecisions = shown(decisions);
    const report = translationReport(translation.fates, openDecisions.length, language, all);
    io.stdout(`${path}: ${report.join('\n')}\n`);
    for (const message of openDecisions) io.stdout(`${translate(formatDecision(message), language)}\n`);
  }
  printWarnings(io, shown(messages.filter((message) => !decisions.includes(message))), language);
  const [controllers, nodes] = [config.nodes.controllers.length, slurmNodes(config).length];
  const success = t('{path}: valid. {cluster}: {controllers}, {nodes}, VIP {vip}', {
    path,
    cluster: config.cluster.name,
    controllers: controllers === 1 ? t('1 controller') : t('{count} controllers', {count: controllers}),
    nodes: nodes === 1 ? t('1 compute node') : t('{count} compute nodes', {count: nodes}),
    vip: config.network.vip,
  });
  io.stdout(`${translate(success, language)}\n`);
  if (translation !== undefined) io.stdout(`${oldFileText(language, 'next')}\n`);
  return 0;
}

async function checkApps(config: ClusterConfig, report: Report): Promise<void> {
  if (config.web.apps !== undefined)
    (await import('../../../portal/apps/check-own-apps.ts')).checkOwnApps(config, report);
}

/** The file name is omitted, because the report's first line has it. */
function formatDecision({line, key, what, hint}: ConfigMessage): Text {
  const decision = concat`    ${t('line {line}, {key}: {what}', {line, key, what})}`;
  return hint === undefined ? decision : concat`${decision}\n      ${t('do: {hint}', {hint})}`;
}

/** Summarises what happened to the keys of a legacy file. With `all`, each key is listed by name. */
function translationReport(
  fates: Translation['fates'],
  decisions: number,
  language: Language,
  all: boolean,
): readonly string[] {
  const keysWithFate = (fate: Fate): readonly string[] =>
    [...fates].filter(([, each]) => each === fate).map(([key]) => key);
  const keyLines = (keys: readonly string[]): readonly string[] => (all ? keys.map((key) => `      ${key}`) : []);
  const reasons = (['unread', 'fixed', 'seen', 'site', 'own-words'] as const)
    .map((fate) => ({fate, keys: keysWithFate(fate)}))
    .filter(({keys}) => keys.length > 0)
    .toSorted((a, b) => b.keys.length - a.keys.length);
  const count = (list: readonly {readonly keys: readonly string[]}[]): number =>
    list.reduce((sum, {keys}) => sum + keys.length, 0);

  const [taken, translated, unknown] = [keysWithFate('taken'), keysWithFate('translated'), keysWithFate('unknown')];

  return [
    oldFileText(language, 'head', {keys: fates.size}),
    `  ${oldFileText(language, 'used', {used: taken.length + translated.length, translated: translated.length})}`,
    ...keyLines([...taken, ...translated]),
    ...(reasons.length === 0 ? [] : [`  ${oldFileText(language, 'without', {count: count(reasons)})}`]),
    ...reasons.flatMap(({fate, keys}) => [
      `    ${oldFileText(language, fate, {count: keys.length})}`,
      ...keyLines(keys),
    ]),

    ...(unknown.length === 0
      ? []
      : [`  ${oldFileText(language, 'unknown', {count: unknown.length})}`, ...keyLines(unknown)]),
    ...(decisions === 0 ? [] : [`  ${oldFileText(language, 'decisions', {count: decisions})}:`]),
  ];
}
