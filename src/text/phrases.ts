// Our words where they are data: titles and losses of plans, what a run saw, errors. They are made in one process and read in
// another, so each carries both languages (docs/decisions/0025-plans-in-two-languages.md).

import {fill, type Params, type ParamsOf, Phrase} from '../core/message.ts';
import {cellTexts, conditionTexts, unseenTexts} from './phrases/cells.ts';
import {checkTexts} from './phrases/checks.ts';
import {configurationFileTexts, configurationTexts} from './phrases/configuration.ts';
import {errorTexts, loginTexts, oldLineTexts} from './phrases/errors.ts';
import {adoptTexts, lifecycleTexts} from './phrases/lifecycle.ts';
import {backupTexts, lossTexts, operationTexts} from './phrases/operations.ts';
import {groundTexts, serviceTitleTexts} from './phrases/phases.ts';
import {drillTexts, recordTexts, runTexts} from './phrases/runs.ts';
import {packageTexts, siteTexts} from './phrases/site.ts';

export const phrases = {
  ...errorTexts,
  ...checkTexts,
  ...groundTexts,
  ...serviceTitleTexts,
  ...operationTexts,
  ...lossTexts,
  ...drillTexts,
  ...cellTexts,
  ...conditionTexts,
  ...unseenTexts,
  ...runTexts,
  ...recordTexts,
  ...configurationTexts,
  ...configurationFileTexts,
  ...backupTexts,
  ...oldLineTexts,
  ...loginTexts,
  ...adoptTexts,
  ...siteTexts,
  ...lifecycleTexts,
  ...packageTexts,
};

export type PhraseId = keyof typeof phrases;

const korean: Readonly<Record<string, string>> = phrases;

/** `t('stop {unit}', {unit})`. The compiler refuses a sentence that has no Korean, and a hole without a value. */
export function t<Id extends PhraseId>(id: Id, ...[params]: ParamsOf<Id>): Phrase {
  return phraseOf(id, params);
}

/** For an id that came back as a string, as from a schema of zod. One that no catalogue has is the same in both languages. */
export function phraseOf(id: string, params?: Params): Phrase {
  const message = {en: id, ko: Object.hasOwn(korean, id) ? (korean[id] ?? id) : id};
  return new Phrase(params === undefined ? id : fill(message, 'en', params), () => fill(message, 'ko', params));
}

/** `server1 and server2`. */
export function allOf(names: readonly string[]): Phrase {
  return new Phrase(names.join(' and '), names.join(', '));
}
