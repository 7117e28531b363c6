// The console's own texts in English and Korean. The messages of findings are in findings.ts.

import {fillPlaceholders, type Language, type Message, type Params} from '../core/message.ts';
import {actionTexts} from './console/actions.ts';
import {dialogTexts} from './console/dialogs.ts';
import {factTexts} from './console/facts.ts';
import {keyTexts} from './console/keys.ts';
import {logTexts} from './console/logs.ts';
import {moveTexts} from './console/navigation.ts';
import {overviewTexts, replayTexts} from './console/overview.ts';
import {drillTexts, runTexts} from './console/runs.ts';
import {serviceTexts} from './console/services.ts';
import {workloadTexts} from './console/workload.ts';
import {workloadKeyTexts} from './console/workload-keys.ts';

export const uiTexts = {
  ...overviewTexts,
  ...dialogTexts,
  ...actionTexts,
  ...moveTexts,
  ...runTexts,
  ...drillTexts,
  ...replayTexts,
  ...logTexts,
  ...keyTexts,
  ...factTexts,
  ...serviceTexts,
  ...workloadTexts,
  ...workloadKeyTexts,
};

export type UiTextId = keyof typeof uiTexts;

/** The text with its `{placeholders}` filled in. */
export function uiText(language: Language, id: UiTextId, params: Params = {}): string {
  return fillPlaceholders(uiTexts[id], language, params);
}

/** Looks up an ID that may not exist, such as the title of a fact. Returns undefined if there is none. */
export function uiTextIfAny(language: Language, id: string): string | undefined {
  const texts: Readonly<Record<string, Message>> = uiTexts;
  return texts[id]?.[language];
}
