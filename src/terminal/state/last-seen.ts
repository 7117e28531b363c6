// The last known label of each matrix cell, and the age to display beside it.

import type {Message} from '../../base/core/message.ts';
import {formatAge} from '../../base/core/quantity.ts';
import type {Instant} from '../../base/core/reading.ts';
import {type HostName, type ServiceId, services} from '../../base/core/service.ts';
import type {Cell, Judgement} from '../../base/core/verdict.ts';

export function cellKey(service: ServiceId, host: HostName): string {
  return `${service}@${host}`;
}

/** Updates the last known labels from the cells that were read successfully. */
export function rememberCells(
  labels: Readonly<Record<string, Message>>,
  judgement: Judgement,
): Readonly<Record<string, Message>> {
  const seen = services.flatMap((service) =>
    Object.entries(judgement.services[service].controllers).flatMap(([host, cell]): readonly [string, Message][] =>
      cell.reading === 'seen' ? [[cellKey(service, host), cell.word]] : [],
    ),
  );
  return {...labels, ...Object.fromEntries(seen)};
}

/** Three times the longest probe interval. An older reading is stale. */
export const staleMs = 30_000;

/**
 * The age to display, or null if the cell is fresh or was never probed. Fresh cells show no age, so that the screen of
 * a quiet cluster stays still.
 */
export function displayedAge(cell: Cell, now: Instant): string | null {
  if (cell.at === null || cell.reading === 'none') return null;
  const age = now - cell.at;
  return cell.reading === 'lost' || age >= staleMs ? formatAge(age) : null;
}
