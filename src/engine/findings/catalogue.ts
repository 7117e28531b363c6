// The records of all findings by code. Turns a finding's code and parameters into text, in English or Korean.

import type {Finding, FindingCode} from '../../base/core/finding.ts';
import type {FindingRecord, Relations} from '../../base/core/finding-record.ts';
import {fillPlaceholders, type Language, type Params, Phrase} from '../../base/core/message.ts';
import type {JudgeInput} from '../../probes/judge-types.ts';
import {chapters} from './chapters.ts';

type Intersection<Union> = (Union extends unknown ? (each: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;
type AllChapters = Intersection<(typeof chapters)[keyof typeof chapters]>;
export type FindingRecords = {readonly [Code in keyof AllChapters]: AllChapters[Code]};

const records: FindingRecords = Object.assign({}, ...Object.values(chapters));

/** Indexed by any string, because a stored finding may have a code that this version no longer raises. */
export const catalogue: Readonly<Record<string, FindingRecord<FindingCode, JudgeInput>>> = records;

/** The page of the manual that lists every code. `scripts/findings-page.ts` generates it. */
export const findingsPage = 'docs/reference/findings.md';

export function relationsOf(code: string): Relations<FindingCode> {
  return catalogue[code]?.incident ?? {};
}

/** The message of a finding. A code without a message prints its code and parameters. */
export function findingText(
  finding: {readonly code: string; readonly where: string; readonly params: Params},
  language: Language = 'en',
): string {
  const message = catalogue[finding.code];
  if (message === undefined) return `${finding.code} ${JSON.stringify(finding.params)}`;
  return fillPlaceholders(message, language, {host: finding.where, ...message.defaults, ...finding.params});
}

/** The message of a finding in both languages, for use inside another text. */
export function findingPhrase(finding: Finding): Phrase {
  return new Phrase(findingText(finding), () => findingText(finding, 'ko'));
}
