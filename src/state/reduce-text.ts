// Everything that is typed: into a confirmation, a field of an action, a command after `:` and a filter after `/`.

import type {CommandId} from '../core/command.ts';
import type {Text} from '../core/message.ts';
import {type ConsoleState, type Reduction, settled, topLayer, withEffect} from './console-state.ts';
import {type Layer, replaceTop} from './layers.ts';
import {filterTerms, withFilterTerms} from './reduce-logs.ts';
import {withField} from './reduce-plan.ts';

// The line at the bottom in which something is typed: a command after `:`, a filter after `/`. The page above stays.

export type Prompt =
  | {
      readonly kind: 'command';
      readonly text: string;
      /** Place in the history, newest is 0; -1 is what is being typed. */
      readonly past: number;
      /** What was typed before the history was leafed through. */
      readonly draft: string;
      /** What Tab found, where it found several. */
      readonly candidates: readonly string[];
      /** Why the last Enter was not taken. */
      readonly fault: Text | null;
    }
  | {readonly kind: 'filter'; readonly text: string; readonly before: string};

export type CommandPrompt = Extract<Prompt, {kind: 'command'}>;

/** Lines of the command history that are kept. */
export const historyLimit = 200;

export function openCommandPrompt(state: ConsoleState, text = ''): ConsoleState {
  return {...state, prompt: {kind: 'command', text, past: -1, draft: '', candidates: [], fault: null}};
}

export function openFilterPrompt(state: ConsoleState): ConsoleState {
  const {filter} = topLayer(state).cursor;
  return {...state, prompt: {kind: 'filter', text: filter, before: filter}};
}

/** Esc: a command is forgotten, a filter is as it was before. */
export function closePrompt(state: ConsoleState): ConsoleState {
  const {prompt} = state;
  const closed: ConsoleState = {...state, prompt: null};
  return prompt?.kind === 'filter' ? withFilter(closed, prompt.before) : closed;
}

/** Enter: the line is read, or the filter stays. An empty command is only a closed prompt. */
export function acceptPrompt(state: ConsoleState): Reduction {
  const {prompt} = state;
  if (prompt === null) return settled(state);
  if (prompt.kind === 'filter') return settled({...state, prompt: null});
  const line = prompt.text.trim();
  if (line === '') return settled(closePrompt(state));
  return withEffect(state, {type: 'read-line', line});
}

/** Tab in a command: asks what could follow. */
export function completePrompt(state: ConsoleState): Reduction {
  const {prompt} = state;
  return prompt?.kind === 'command' ? withEffect(state, {type: 'complete-line', line: prompt.text}) : settled(state);
}

/** The line that can follow, and what there is to choose from where that is not one thing. */
export function completed(state: ConsoleState, text: string, candidates: readonly string[]): ConsoleState {
  const {prompt} = state;
  return prompt?.kind === 'command'
    ? {...state, prompt: {...prompt, text, candidates, fault: null}, afterCaret: 0}
    : state;
}

export function withPromptText(state: ConsoleState, text: string): ConsoleState {
  const {prompt} = state;
  if (prompt === null) return state;
  if (prompt.kind === 'filter') return withFilter({...state, prompt: {...prompt, text}}, text);
  return {...state, prompt: {...prompt, text, past: -1, candidates: [], fault: null}};
}

/** Up and down in a command: older and newer lines; what was being typed comes back at the end. */
export function leafHistory(state: ConsoleState, step: 1 | -1): ConsoleState {
  const {prompt, history} = state;
  if (prompt?.kind !== 'command') return state;
  const past = Math.max(-1, Math.min(prompt.past + step, history.length - 1));
  const draft = prompt.past === -1 ? prompt.text : prompt.draft;
  const text = past === -1 ? draft : (history[past] ?? '');
  return {...state, prompt: {...prompt, text, past, draft, candidates: [], fault: null}, afterCaret: 0};
}

/** Newest first, each line once. */
export function remembered(history: readonly string[], line: string): readonly string[] {
  return [line, ...history.filter((one) => one !== line)].slice(0, historyLimit);
}

/** Filters the list on top; the cursor goes to its beginning, for its item may be gone. */
export function withFilter(state: ConsoleState, filter: string): ConsoleState {
  const layer = topLayer(state);
  return replaceTop(state, {...layer, cursor: {...layer.cursor, filter, item: null, line: 0}});
}

/** The scope in which a key is pressed: a prompt's before the page's. */
export function scopeOf(state: ConsoleState): Layer['kind'] | Prompt['kind'] {
  return state.prompt?.kind ?? topLayer(state).kind;
}

const longestText = 200;
const segmenter = new Intl.Segmenter(undefined, {granularity: 'grapheme'});

type CaretMove = 'caret-left' | 'caret-right' | 'caret-start' | 'caret-end';

/** What stands before and after the caret; characters are what a reader counts as one. */
export function aroundCaret(text: string, afterCaret: number): {readonly left: string; readonly right: string} {
  const graphemes = graphemesOf(text);
  const index = Math.max(0, graphemes.length - afterCaret);
  return {left: graphemes.slice(0, index).join(''), right: graphemes.slice(index).join('')};
}

export function typeText(state: ConsoleState, text: string): ConsoleState {
  const now = textOf(state);
  if (now === null) return state;
  const {left, right} = aroundCaret(now, state.afterCaret);
  // A full field takes no more, rather than lose its end.
  return withText(state, `${left}${text.slice(0, Math.max(0, longestText - now.length))}${right}`, state.afterCaret);
}

/**
 * Pasted text only ever fills a field that is there to be filled; it never is a key. A confirmation is there to be thought
 * about: its name and its reason are typed.
 */
export function pasteText(state: ConsoleState, text: string): ConsoleState {
  if (state.prompt === null && topLayer(state).kind === 'confirm') return state;
  return typeText(state, text.replace(/[\x00-\x1f\x7f-\x9f]+/g, ' '));
}

/** One character or one word before the caret, or everything of what is being typed. */
function eraseText(state: ConsoleState, how: 'erase' | 'erase-word' | 'erase-all'): ConsoleState {
  const now = textOf(state);
  if (now === null) return state;
  if (how === 'erase-all') return withText(state, '', 0);
  const {left, right} = aroundCaret(now, state.afterCaret);
  const rest = how === 'erase-word' ? left.trimEnd().replace(/\S+$/, '') : graphemesOf(left).slice(0, -1).join('');
  return withText(state, `${rest}${right}`, state.afterCaret);
}

function moveCaret(state: ConsoleState, move: CaretMove): ConsoleState {
  const now = textOf(state);
  if (now === null) return state;
  const {length} = graphemesOf(now);
  const moves = {
    'caret-left': Math.min(length, state.afterCaret + 1),
    'caret-right': Math.max(0, state.afterCaret - 1),
    'caret-start': length,
    'caret-end': 0,
  } as const;
  return {...state, afterCaret: moves[move]};
}

/** What a key of text editing makes of the state; undefined for every other command. */
export function editText(state: ConsoleState, id: CommandId): ConsoleState | undefined {
  switch (id) {
    case 'erase':
    case 'erase-word':
    case 'erase-all':
      return eraseText(state, id);
    case 'caret-left':
    case 'caret-right':
    case 'caret-start':
    case 'caret-end':
      return moveCaret(state, id);
    default:
      return undefined;
  }
}

/** Another field is continued at its end, wherever the caret stood in the one before. */
export function settleCaret(before: ConsoleState, after: ConsoleState): ConsoleState {
  return after.afterCaret === 0 || fieldOf(before) === fieldOf(after) ? after : {...after, afterCaret: 0};
}

/** Names the field that is typed into. */
function fieldOf(state: ConsoleState): string {
  const layer = topLayer(state);
  return [
    state.prompt?.kind ?? '',
    state.layers.length,
    layer.kind,
    layer.kind === 'confirm' ? layer.field : '',
  ].join();
}

/** The text that is being typed; null where nothing is. */
function textOf(state: ConsoleState): string | null {
  if (state.prompt !== null) return state.prompt.text;
  const layer = topLayer(state);
  if (layer.kind === 'confirm') return layer[layer.field];
  return layer.kind === 'field' || layer.kind === 'acknowledge' ? layer.text : (filterTerms(state) ?? null);
}

function graphemesOf(text: string): readonly string[] {
  return [...segmenter.segment(text)].map(({segment}) => segment);
}

function withText(before: ConsoleState, text: string, afterCaret: number): ConsoleState {
  const state = {...before, afterCaret};
  if (state.prompt !== null) return withPromptText(state, text);
  const layer = topLayer(state);
  if (layer.kind === 'confirm') return replaceTop(state, withField(layer, text));
  if (layer.kind === 'field' || layer.kind === 'acknowledge') {
    return replaceTop(state, {...layer, text, fault: false});
  }
  return layer.kind === 'log-filter' ? withFilterTerms(state, text) : state;
}

// Keys while something is typed at the bottom: they are about that and about nothing else.

export function reducePrompt(state: ConsoleState, id: CommandId): Reduction {
  switch (id) {
    case 'accept':
      return acceptPrompt(state);
    case 'back':
      return settled(closePrompt(state));
    case 'complete':
      return completePrompt(state);
    case 'older':
      return settled(leafHistory(state, 1));
    case 'newer':
      return settled(leafHistory(state, -1));
    case 'redraw':
      return withEffect({...state, drawing: state.drawing + 1}, {type: 'redraw'});
    case 'quit':
      return settled(closePrompt(state));
    default:
      return settled(editText(state, id) ?? state);
  }
}
