// The hints line at the bottom of the screen, which lists the keys that currently work.

import type {Scope} from '../base/core/command.ts';
import type {Finding} from '../base/core/finding.ts';
import {type CommandEntry, commandsIn} from '../terminal/keys/command-table.ts';
import {keyName} from '../terminal/keys/key-press.ts';
import {keyTextId} from '../terminal/keys/key-text.ts';
import {type ConsoleState, topLayer} from '../terminal/state/console-state.ts';
import {fieldOffers} from '../terminal/state/field-offers.ts';
import type {Layer, PlanLayer} from '../terminal/state/layers.ts';
import {findingsOnTop} from '../terminal/state/lists.ts';
import {planOf} from '../terminal/state/reduce-plan.ts';
import {isInProgress} from '../terminal/state/run-view.ts';
import {type Row, rowWidth, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {promptRow} from './prompt-line.ts';

export function hintsRow(state: ConsoleState, style: Style, width: number): Row {
  if (state.prompt !== null) return promptRow(state.prompt, state.afterCaret, style, width);
  const scope = topLayer(state).kind;
  const entries = commandsIn(scope)
    .filter((entry) => entry.hint !== undefined && isUseful(entry, state))
    .sort((a, b) => rankOf(a, scope) - rankOf(b, scope));
  // Help and quit are always shown. The other hints are dropped from the right when space runs out.
  const last = entries.filter((entry) => (entry.hint ?? 0) >= 30).map((entry) => hint(entry, scope, style));
  const first = entries.filter((entry) => (entry.hint ?? 0) < 30).map((entry) => hint(entry, scope, style));
  let room = width - 1 - last.reduce((sum, row) => sum + rowWidth(row), 0);
  const shown: Row[] = [];
  for (const row of first) {
    room -= rowWidth(row);
    if (room < 0) break;
    shown.push(row);
  }
  return [span(' '), ...shown.flat(), ...last.flat()];
}

/** The pages for jobs and nodes have many keys of their own, which matter more than the global ones. */
function rankOf({hint = 0, scopes, id}: CommandEntry, scope: Scope): number {
  if (scope !== 'jobs' && scope !== 'job' && scope !== 'nodes') return hint;
  if (id === 'filter') return 2;
  return scopes.includes(scope) ? hint : hint + 20;
}

function isRunPage(kind: string): boolean {
  return ['run', 'step', 'drill', 'commands', 'logs'].includes(kind);
}

function hint(entry: CommandEntry, scope: Scope, style: Style): Row {
  const key = entry.id === 'service-1' ? '1-7' : keyName(entry.keys[0] ?? '', style.glyphs.name);
  return [span(key, 'strong'), span(` ${style.text(keyTextId('hint', entry.id, scope))}  `, 'dim')];
}

/** Hides the hints for keys that would do nothing in this state. */
function isUseful(entry: CommandEntry, state: ConsoleState): boolean {
  const layer = topLayer(state);
  if (entry.id.startsWith('replay-')) return state.replay !== null;
  if (state.replay !== null && (entry.id === 'operate' || entry.id === 'phases')) return false;
  if (entry.id === 'jobs' || entry.id === 'nodes')
    return state.replay === null && !isDialog(layer.kind) && layer.kind !== entry.id && !isRunPage(layer.kind);
  if (entry.id === 'next-offer') return layer.kind === 'field' && fieldOffers(state, layer).length > 0;
  if (entry.id === 'down') return isScrolledText(layer.kind);
  if (entry.id === 'drill') return layer.kind !== 'drill' && state.run?.drill != null;
  if (entry.id === 'sites') return state.sites.length > 1;
  if (entry.id === 'back') return layer.kind !== 'overview' || state.sites.length > 1;
  if (entry.id === 'show-same') return isPlan(layer);
  if (entry.id === 'operate') return state.mode.kind === 'operate' || !state.mode.locked;
  if (entry.id === 'cancel-run') return state.mode.kind === 'operate' && state.run !== null && isInProgress(state.run);
  if (entry.id === 'override') return isRefused(layer, (finding) => finding.overridable === true);
  if (entry.id === 'remedy') return hasRemedy(state, layer);
  if (layer.kind === 'plan' && entry.id === 'open') return isPlanned(layer);
  if (layer.kind === 'plan' && (entry.id === 'yes' || entry.id === 'no')) {
    return state.mode.kind === 'operate' && isPlanned(layer);
  }
  if (entry.id === 'actions' || entry.id === 'phases' || entry.id === 'runs' || entry.id === 'service-1')
    return !isDialog(layer.kind);
  return true;
}

/** The dialog shows a plan, as opposed to a progress message or a refusal. */
function isPlanned({status}: PlanLayer): boolean {
  return status.kind === 'planned' && planOf(status.plan.result) !== null;
}

function isRefused(layer: Layer, some: (finding: Finding) => boolean): boolean {
  if (layer.kind !== 'plan' || layer.status.kind !== 'planned') return false;
  const {result} = layer.status.plan;
  return result.kind === 'refusal' && result.findings.some(some);
}

function hasRemedy(state: ConsoleState, layer: Layer): boolean {
  const some = (finding: Finding): boolean => finding.remedy !== undefined;
  if (layer.kind === 'evidence') return some(layer.finding);
  if (layer.kind === 'plan') return false;
  return findingsOnTop(state).some(some);
}

function isPlan(layer: Layer): boolean {
  return layer.kind === 'plan' && isPlanned(layer);
}

/** Pages that scroll by lines and have no selectable items. */
function isScrolledText(kind: string): boolean {
  return ['evidence', 'reading', 'help', 'drill', 'step', 'plan-step'].includes(kind);
}

function isDialog(kind: string): boolean {
  return ['actions', 'choose', 'field', 'phases', 'plan', 'plan-step', 'confirm', 'operate', 'cancel', 'quit'].includes(
    kind,
  );
}
