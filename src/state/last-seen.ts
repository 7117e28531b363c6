// What a cell said when it was last seen, and how old that is.

import type {Message} from '../core/message.ts';
import {formatAge} from '../core/quantity.ts';
import type {Instant} from '../core/reading.ts';
import {type HostName, type ServiceId, services} from '../core/service.ts';
import type {Cell, Judgement} from '../core/verdict.ts';

export function wordKey(service: ServiceId, host: HostName): string {
  return `${service}@${host}`;
}

/** The words so far with those of the cells that are seen now. */
export function rememberCells(
  words: Readonly<Record<string, Message>>,
  judgement: Judgement,
): Readonly<Record<string, Message>> {
  const seen = services.flatMap((service) =>
    Object.entries(judgement.services[service].controllers).flatMap(([host, cell]): readonly [string, Message][] =>
      cell.reading === 'seen' ? [[wordKey(service, host), cell.word]] : [],
    ),
  );
  return {...words, ...Object.fromEntries(seen)};
}

// How old a reading is, where an operator should know: fresh answers show no age, so that a quiet screen stays still.

/** Three times the slowest interval of a probe: older than this, an answer is not of now any more. */
export const staleMs = 30_000;

/** null: fresh, or never asked. */
export function selectAge(cell: Cell, now: Instant): string | null {
  if (cell.at === null || cell.reading === 'none') return null;
  const age = now - cell.at;
  return cell.reading === 'lost' || age >= staleMs ? formatAge(age) : null;
}
