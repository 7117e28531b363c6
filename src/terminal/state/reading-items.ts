// Maps a table row, a matrix cell or a finding to the reading that it is based on.

import type {Finding} from '../../base/core/finding.ts';
import {type HostName, type ServiceId, services, serviceTable} from '../../base/core/service.ts';
import type {Cell} from '../../base/core/verdict.ts';
import {type ConsoleState, topLayer} from './console-state.ts';
import type {ReadingRef} from './layers.ts';

/**
 * In a row key, this stands for the controller of the selected column, or for the least healthy one if no column is
 * selected.
 */
export const anyHost = '*';

/** The key of a row that shows data from that reading. `row` distinguishes rows of the same reading. */
export function readingItem(service: ServiceId, host: HostName | 'cluster' | typeof anyHost, row: string): string {
  return `ask:${service}@${host}#${row}`;
}

/** Parses a row key. Returns undefined if the item does not refer to a reading. */
export function readingOfItem(state: ConsoleState, item: string): ReadingRef | undefined {
  const [, name, location] = /^ask:(\w+)@([^#]+)#/.exec(item) ?? /^service:(\w+)()$/.exec(item) ?? [];
  const service = services.find((one) => one === name);
  if (service === undefined || location === undefined) return undefined;
  if (location === 'cluster') return {service, host: 'cluster', probe: serviceTable[service].clusterProbe ?? service};
  const layer = topLayer(state);
  const here = layer.kind === 'controller' ? layer.host : undefined;
  const host = location !== anyHost && location !== '' ? location : (here ?? chosenHost(state, service));
  return host === undefined ? undefined : {service, host, probe: service};
}

/** Returns undefined if the finding is based on the readings of several controllers. */
export function readingOfFinding({service, where}: Finding): ReadingRef | undefined {
  if (service === undefined) return undefined;
  const shared = serviceTable[service].clusterProbe;
  if (where !== 'cluster') return {service, host: where, probe: service};
  return shared === undefined ? undefined : {service, host: 'cluster', probe: shared};
}

/** The controller of the selected column, or else the first one with the most severe level. */
function chosenHost(state: ConsoleState, service: ServiceId): HostName | undefined {
  const {controllers} = state.summary;
  const {column} = topLayer(state).cursor;
  if (column > 0) return controllers[column - 1];
  const cells = state.judgement?.services[service].controllers;
  const rank = ({level}: Cell): number => ['critical', 'unknown', 'warning', 'ok', 'none'].indexOf(level);
  return [...controllers].sort((a, b) => rankOf(cells?.[a], rank) - rankOf(cells?.[b], rank))[0];
}

function rankOf(cell: Cell | undefined, rank: (cell: Cell) => number): number {
  return cell === undefined ? 9 : rank(cell);
}
