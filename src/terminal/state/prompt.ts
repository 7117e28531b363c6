// The prompt on the bottom line, for a command after `:` or a filter after `/`. The page above it stays visible.

import {type ConsoleState, type Prompt, replaceTop, topLayer} from './console-state.ts';
import type {Layer} from './layers.ts';
import {type Reduction, withEffect, withoutEffects} from './reduction.ts';

export type CommandPrompt = Extract<Prompt, {kind: 'command'}>;

/** The number of command lines that are kept. */
export const historyLimit = 200;

export function openCommandPrompt(state: ConsoleState, text = ''): ConsoleState {
  return {...state, prompt: {kind: 'command', text, past: -1, draft: '', candidates: [], fault: null}};
}

export function openFilterPrompt(state: ConsoleState): ConsoleState {
  const {filter} = topLayer(state).cursor;
  return {...state, prompt: {kind: 'filter', text: filter, before: filter}};
}

/** Handles Esc: discards a command, or restores the previous filter. */
export function closePrompt(state: ConsoleState): ConsoleState {
  const {prompt} = state;
  const closed: ConsoleState = {...state, prompt: null};
  return prompt?.kind === 'filter' ? withFilter(closed, prompt.before) : closed;
}

/** Handles Enter: parses a command, or keeps the filter. An empty command only closes the prompt. */
export function acceptPrompt(state: ConsoleState): Reduction {
  const {prompt} = state;
  if (prompt === null) return withoutEffects(state);
  if (prompt.kind === 'filter') return withoutEffects({...state, prompt: null});
  const line = prompt.text.trim();
  if (line === '') return withoutEffects(closePrompt(state));
  return withEffect(state, {type: 'read-line', line});
}

/** Handles Tab by requesting the completions of a command. */
export function completePrompt(state: ConsoleState): Reduction {
  const {prompt} = state;
  return prompt?.kind === 'command'
    ? withEffect(state, {type: 'complete-line', line: prompt.text})
    : withoutEffects(state);
}

/** Applies the result of a Tab completion. */
export function applyCompletion(state: ConsoleState, text: string, candidates: readonly string[]): ConsoleState {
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

/** Handles Up and Down in the command prompt. Moving past the newest line restores the draft. */
export function browseHistory(state: ConsoleState, step: 1 | -1): ConsoleState {
  const {prompt, history} = state;
  if (prompt?.kind !== 'command') return state;
  const past = Math.max(-1, Math.min(prompt.past + step, history.length - 1));
  const draft = prompt.past === -1 ? prompt.text : prompt.draft;
  const text = past === -1 ? draft : (history[past] ?? '');
  return {...state, prompt: {...prompt, text, past, draft, candidates: [], fault: null}, afterCaret: 0};
}

/** Adds a line to the front of the history and removes its duplicates. */
export function addToHistory(history: readonly string[], line: string): readonly string[] {
  return [line, ...history.filter((one) => one !== line)].slice(0, historyLimit);
}

/** Filters the top list. The cursor returns to the start, because its item may now be hidden. */
export function withFilter(state: ConsoleState, filter: string): ConsoleState {
  const layer = topLayer(state);
  return replaceTop(state, {...layer, cursor: {...layer.cursor, filter, item: null, line: 0}});
}

/** The scope for key bindings: the prompt if one is open, otherwise the top layer. */
export function keyScope(state: ConsoleState): Layer['kind'] | Prompt['kind'] {
  return state.prompt?.kind ?? topLayer(state).kind;
}
