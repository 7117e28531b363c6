// What `config check` says of a file of the replaced scripts: what became of its keys, and which need a decision.

import type {Fate} from '../config/legacy/rules.ts';
import type {Translation} from '../config/legacy/translate.ts';
import type {Language} from '../core/message.ts';
import {oldFileText} from '../text/commands.ts';

/** Lines of the report; those to decide follow it. `all`: with the name of every key. */
export function translationReport(
  fates: Translation['fates'],
  decisions: number,
  language: Language,
  all: boolean,
): readonly string[] {
  const keysOf = (fate: Fate): readonly string[] => [...fates].filter(([, each]) => each === fate).map(([key]) => key);
  const named = (keys: readonly string[]): readonly string[] => (all ? keys.map((key) => `      ${key}`) : []);
  const reasons = (['unread', 'fixed', 'seen', 'site', 'own-words'] as const)
    .map((fate) => ({fate, keys: keysOf(fate)}))
    .filter(({keys}) => keys.length > 0)
    .toSorted((a, b) => b.keys.length - a.keys.length);
  const count = (list: readonly {readonly keys: readonly string[]}[]): number =>
    list.reduce((sum, {keys}) => sum + keys.length, 0);

  const [taken, translated, unknown] = [keysOf('taken'), keysOf('translated'), keysOf('unknown')];

  return [
    oldFileText(language, 'head', {keys: fates.size}),
    `  ${oldFileText(language, 'used', {used: taken.length + translated.length, translated: translated.length})}`,
    ...named([...taken, ...translated]),
    ...(reasons.length === 0 ? [] : [`  ${oldFileText(language, 'without', {count: count(reasons)})}`]),
    ...reasons.flatMap(({fate, keys}) => [`    ${oldFileText(language, fate, {count: keys.length})}`, ...named(keys)]),

    ...(unknown.length === 0
      ? []
      : [`  ${oldFileText(language, 'unknown', {count: unknown.length})}`, ...named(unknown)]),
    ...(decisions === 0 ? [] : [`  ${oldFileText(language, 'decisions', {count: decisions})}:`]),
  ];
}
