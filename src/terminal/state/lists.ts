// The findings that each page lists, with stable keys.

import type {Finding} from '../../base/core/finding.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {consequencesOf, headlines} from '../../engine/incidents/summary.ts';
import {type ConsoleState, topLayer} from './console-state.ts';
import {currentSortOrder, matchesFilter} from './list-order.ts';

/** A finding with a stable key, so that the cursor and an open details page stay on it across refreshes. */
export type KeyedFinding = {readonly key: string; readonly finding: Finding};

/** Findings with the same code and location, such as two bricks of one host, are distinguished by their order. */
export function keyFindings(findings: readonly Finding[]): readonly KeyedFinding[] {
  const seen = new Map<string, number>();
  return findings.map((finding) => {
    const base = `finding:${finding.code}@${finding.where}`;
    const count = seen.get(base) ?? 0;
    seen.set(base, count + 1);
    return {key: count === 0 ? base : `${base}#${count}`, finding};
  });
}

/** Finds the same finding in a newer list, by code and location. */
export function findSameFinding(findings: readonly Finding[], matching: Finding): Finding | undefined {
  const same = findings.filter((finding) => finding.code === matching.code && finding.where === matching.where);
  return same.find((finding) => JSON.stringify(finding.params) === JSON.stringify(matching.params)) ?? same[0];
}

/**
 * The findings of the top page, filtered and sorted. Keys are assigned first, so that a filter does not change them.
 */
export function listedFindings(state: ConsoleState): readonly KeyedFinding[] {
  const layer = topLayer(state);
  const {filter} = layer.cursor;
  const all = keyFindings(findingsOnTop(state));
  const matching =
    filter === '' ? all : all.filter(({finding}) => matchesFilter(filter, searchableText(finding, state)));
  const order = currentSortOrder(layer);
  const by = (name: (finding: Finding) => string): readonly KeyedFinding[] =>
    [...matching].sort((a, b) => name(a.finding).localeCompare(name(b.finding)));
  if (order === 'place') return by(({where}) => where);
  return order === 'service' ? by(({service}) => service ?? '') : matching;
}

function searchableText(finding: Finding, {language}: ConsoleState): string {
  return `${finding.code} ${finding.where} ${finding.service ?? ''} ${finding.level} ${findingText(finding, language)}`;
}

/** Finds a finding by key among those that the top layer lists. */
export function findingByKey(state: ConsoleState, key: string): Finding | undefined {
  return keyFindings(findingsOnTop(state)).find((keyed) => keyed.key === key)?.finding;
}

/** The findings that the top layer lists. Views use the same list and the same keys. */
export function findingsOnTop(state: ConsoleState): readonly Finding[] {
  const layer = topLayer(state);
  if (layer.kind === 'run') return state.run?.notes ?? [];
  if (layer.kind === 'plan') {
    if (layer.status.kind !== 'planned' && layer.status.kind !== 'starting') return [];
    const {result} = layer.status.plan;
    return result.kind === 'refusal' ? result.findings : result.plan.notes;
  }
  const findings = state.judgement?.findings ?? [];
  if (layer.kind === 'incident')
    return [...findings.filter(({heads}) => heads === layer.id), ...consequencesOf(layer.id, {findings})];
  // A filter also searches the consequences that the overview normally folds under their cause.
  if (layer.kind === 'overview' && layer.cursor.filter === '' && state.judgement !== null)
    return headlines(state.judgement);
  if (layer.kind === 'controller') return findings.filter((finding) => finding.where === layer.host);
  return layer.kind === 'service' ? findings.filter((finding) => finding.service === layer.service) : findings;
}
