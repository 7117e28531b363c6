// Text editing, for confirmations, action options, comments, the log filter and the prompt.

import type {CommandId} from '../../base/core/command.ts';
import {type ConsoleState, replaceTop, topLayer} from './console-state.ts';
import {acceptPrompt, browseHistory, closePrompt, completePrompt, withPromptText} from './prompt.ts';
import {withField} from './reduce-confirmation.ts';
import {filterTerms, withFilterTerms} from './reduce-logs.ts';
import {type Reduction, withEffect, withoutEffects} from './reduction.ts';

const maxTextLength = 200;
const segmenter = new Intl.Segmenter(undefined, {granularity: 'grapheme'});

type CaretMove = 'caret-left' | 'caret-right' | 'caret-start' | 'caret-end';

/** Splits the text at the caret, counting in graphemes. */
export function aroundCaret(text: string, afterCaret: number): {readonly left: string; readonly right: string} {
  const graphemes = graphemesOf(text);
  const index = Math.max(0, graphemes.length - afterCaret);
  return {left: graphemes.slice(0, index).join(''), right: graphemes.slice(index).join('')};
}

export function typeText(state: ConsoleState, text: string): ConsoleState {
  const now = focusedText(state);
  if (now === null) return state;
  const {left, right} = aroundCaret(now, state.afterCaret);
  // A full field rejects further input instead of losing its end.
  return withText(state, `${left}${text.slice(0, Math.max(0, maxTextLength - now.length))}${right}`, state.afterCaret);
}

/**
 * Pasted text only fills a text field and is never interpreted as keys. The confirmation dialog ignores it, so that the
 * operator has to type the name and the reason deliberately.
 */
export function pasteText(state: ConsoleState, text: string): ConsoleState {
  if (state.prompt === null && topLayer(state).kind === 'confirm') return state;
  return typeText(state, text.replace(/[\x00-\x1f\x7f-\x9f]+/g, ' '));
}

/** Deletes the character or the word before the caret, or the whole text. */
function eraseText(state: ConsoleState, how: 'erase' | 'erase-word' | 'erase-all'): ConsoleState {
  const now = focusedText(state);
  if (now === null) return state;
  if (how === 'erase-all') return withText(state, '', 0);
  const {left, right} = aroundCaret(now, state.afterCaret);
  const rest = how === 'erase-word' ? left.trimEnd().replace(/\S+$/, '') : graphemesOf(left).slice(0, -1).join('');
  return withText(state, `${rest}${right}`, state.afterCaret);
}

function moveCaret(state: ConsoleState, move: CaretMove): ConsoleState {
  const now = focusedText(state);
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

/** Applies an editing command. Returns undefined for any other command. */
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

/** Moves the caret to the end when the focus moves to another field. */
export function resetCaretOnFocusChange(before: ConsoleState, after: ConsoleState): ConsoleState {
  return after.afterCaret === 0 || focusedFieldId(before) === focusedFieldId(after) ? after : {...after, afterCaret: 0};
}

/** A string that identifies the focused field. */
function focusedFieldId(state: ConsoleState): string {
  const layer = topLayer(state);
  return [
    state.prompt?.kind ?? '',
    state.layers.length,
    layer.kind,
    layer.kind === 'confirm' ? layer.field : '',
  ].join();
}

/** The text of the focused field, or null if there is none. */
function focusedText(state: ConsoleState): string | null {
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

/** While the prompt is open, all keys go to it and none to the page. */
export function reducePrompt(state: ConsoleState, id: CommandId): Reduction {
  switch (id) {
    case 'accept':
      return acceptPrompt(state);
    case 'back':
      return withoutEffects(closePrompt(state));
    case 'complete':
      return completePrompt(state);
    case 'older':
      return withoutEffects(browseHistory(state, 1));
    case 'newer':
      return withoutEffects(browseHistory(state, -1));
    case 'redraw':
      return withEffect({...state, drawing: state.drawing + 1}, {type: 'redraw'});
    case 'quit':
      return withoutEffects(closePrompt(state));
    default:
      return withoutEffects(editText(state, id) ?? state);
  }
}
