// A table of texts whose holes the compiler checks: English and Korean have the same ones, and every call fills them.

import type {FindingParams} from '../core/finding.ts';
import type {Language, Message, Messages} from '../core/message.ts';
import {fillTemplate} from '../core/message.ts';

type Holes<S> = S extends `${string}{${infer Hole}}${infer Rest}` ? Hole | Holes<Rest> : never;
type SameHoles<M extends Message> = [Holes<M['en']>, Holes<M['ko']>] extends [Holes<M['ko']>, Holes<M['en']>]
  ? M
  : never;
/** The rest of a call's arguments: a value for each hole of either language. */
export type ParamsOf<M extends Message> = [Holes<M['en'] | M['ko']>] extends [never]
  ? [FindingParams?]
  : [FindingParams & Readonly<Record<Holes<M['en'] | M['ko']>, FindingParams[string]>>];

export function defineTexts<const Table extends Messages>(
  table: Table & {readonly [Id in keyof Table]: SameHoles<Table[Id]>},
) {
  return <Id extends keyof Table & string>(language: Language, id: Id, ...[params]: ParamsOf<Table[Id]>): string => {
    const messages: Messages = table;
    return fillTemplate(messages[id]?.[language] ?? id, params ?? {});
  };
}
