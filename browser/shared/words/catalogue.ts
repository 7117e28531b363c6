// The portal's message catalog. It extends the console's, so that both use the same terms.

import {fillPlaceholders, type Language, type Messages, type Params} from '../../../src/base/core/message.ts';
import {uiTexts} from '../../../src/base/text/console.ts';
import {adminTexts} from './admin.ts';
import {appTexts} from './apps.ts';
import {chartTexts} from './charts.ts';
import {fileTexts} from './files.ts';
import {findingPageTexts} from './findings.ts';
import {frameTexts} from './frame.ts';
import {inputTexts} from './inputs.ts';
import {jobTexts} from './jobs.ts';
import {monitoringTexts} from './monitoring.ts';
import {myOverviewTexts} from './my-overview.ts';
import {glanceTexts} from './overview.ts';
import {reportPageTexts} from './report.ts';
import {secondFactorTexts} from './second-factor.ts';
import {sessionTexts} from './session.ts';

export const pageTexts = {
  ...frameTexts,
  ...sessionTexts,
  ...secondFactorTexts,
  ...glanceTexts,
  ...myOverviewTexts,
  ...findingPageTexts,
  ...monitoringTexts,
  ...jobTexts,
  ...appTexts,
  ...fileTexts,
  ...inputTexts,
  ...adminTexts,
  ...chartTexts,
  ...reportPageTexts,
} as const;

const texts = {...uiTexts, ...pageTexts};

export type TextId = keyof typeof texts;

export function isTextId(id: string): id is TextId {
  return Object.hasOwn(texts, id);
}

export function textOf(language: Language, id: TextId, params: Params = {}): string {
  return fillPlaceholders(texts[id], language, params);
}

/** Looks up an ID that may not exist, such as that of a new state or fact. Returns undefined if it does not. */
export function textIfAny(language: Language, id: string): string | undefined {
  const all: Messages = texts;
  return all[id]?.[language];
}
