// Builders for messages that say both what happened and what to do. The program prints the two parts as one text.
// The findings reference prints them separately, so the advice is written only once.

import type {Language, Message} from '../core/message.ts';

type Parts = readonly [what: string, advice: string];

export type FindingMessage = Message & {
  /**
   * A refusal stops an operation before it changes anything, a notice accompanies a plan or a run, and a drill result
   * appears in a drill report. A message without a kind is a finding of `status`, whose severity is in its rule.
   */
  readonly kind?: 'refusal' | 'notice' | 'drill';
  /** Without parts, the advice is in `advice/`. */
  readonly parts?: Readonly<Record<Language, Parts>>;
};

type Advised<En extends Parts, Ko extends Parts> = {
  readonly en: `${En[0]} ${En[1]}`;
  readonly ko: `${Ko[0]} ${Ko[1]}`;
  readonly parts: Readonly<Record<Language, Parts>>;
};

/** The result keeps the literal types of the texts, from which the compiler reads their placeholders. */
export function withAdvice<const En extends Parts, const Ko extends Parts>(parts: {en: En; ko: Ko}): Advised<En, Ko> {
  return {en: joinParts(parts.en), ko: joinParts(parts.ko), parts};
}

export function refusal<const En extends Parts, const Ko extends Parts>(parts: {
  en: En;
  ko: Ko;
}): Advised<En, Ko> & {readonly kind: 'refusal'} {
  return {kind: 'refusal', ...withAdvice(parts)};
}

export function notice<const En extends Parts, const Ko extends Parts>(parts: {
  en: En;
  ko: Ko;
}): Advised<En, Ko> & {readonly kind: 'notice'} {
  return {kind: 'notice', ...withAdvice(parts)};
}

function joinParts<Given extends Parts>(parts: Given): `${Given[0]} ${Given[1]}` {
  return `${parts[0]} ${parts[1]}`;
}
