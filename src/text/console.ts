// The words of the console itself in English and Korean. Findings have their own catalogue (findings.ts).

import {fill, type Language, type Message, type Params} from '../core/message.ts';
import {actionTexts, dialogTexts, drillTexts, runTexts} from './console/actions.ts';
import {keyTexts} from './console/keys.ts';
import {logTexts, moveTexts, overviewTexts, replayTexts} from './console/overview.ts';
import {factTexts, serviceTexts} from './console/services.ts';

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
};

export type UiTextId = keyof typeof uiTexts;

/** The text of that id with its `{holes}` filled. */
export function uiText(language: Language, id: UiTextId, params: Params = {}): string {
  return fill(uiTexts[id], language, params);
}

/** The text of an id that may not exist (a fact nobody named yet); undefined where there is none. */
export function uiTextIfAny(language: Language, id: string): string | undefined {
  const texts: Readonly<Record<string, Message>> = uiTexts;
  return texts[id]?.[language];
}
