// Executes a command that was typed after `:`. The commands are those of the CLI, and src/terminal/cli/console/command-line.ts
// parses them into a `LineMeaning`.

import type {LineMeaning} from './console-event.ts';
import {type ConsoleState, notify, openPage} from './console-state.ts';
import {atStart} from './layers.ts';
import {addToHistory, type CommandPrompt} from './prompt.ts';
import {beginAction} from './reduce-action.ts';
import {toggleOperate} from './reduce-mode.ts';
import {openPageByName, quit} from './reduce-pages.ts';
import {requestPlan} from './reduce-plan.ts';
import {openRun} from './reduce-run.ts';
import {runInTerminal} from './reduce-terminal.ts';
import {jobLayer} from './reduce-workload.ts';
import {type Reduction, withEffect, withoutEffects} from './reduction.ts';
import {layerOfTab} from './workload-tabs.ts';

/** Handles a parsed line. An invalid one stays in the prompt to be corrected, and any other closes the prompt. */
export function handleParsedLine(state: ConsoleState, line: string, meaning: LineMeaning): Reduction {
  const {prompt} = state;
  if (meaning.kind === 'wrong' && prompt?.kind === 'command') {
    const wrong: CommandPrompt = {...prompt, fault: meaning.what, candidates: []};
    return withoutEffects({...state, prompt: wrong});
  }
  const closed: ConsoleState = {...state, prompt: null, history: addToHistory(state.history, line)};
  const {state: next, effects} = executeLine(closed, meaning);
  return withEffect(next, {type: 'keep-line', line}, ...effects);
}

function executeLine(state: ConsoleState, meaning: LineMeaning): Reduction {
  switch (meaning.kind) {
    case 'page':
      return openPageByName(state, meaning.page);
    case 'service':
      return withoutEffects(openPage(state, {kind: 'service', cursor: atStart, service: meaning.service}));
    case 'controller':
      return withoutEffects(openPage(state, {kind: 'controller', cursor: atStart, host: meaning.host}));
    case 'plan':
      return requestPlan(withoutDialogs(state), meaning.request);
    case 'begin':
      return beginAction(withoutDialogs(state), meaning.action, {service: null, host: null});
    case 'run':
      return openRun(withoutDialogs(state), meaning.runId);
    case 'mode':
      return withoutEffects(changeMode(state, meaning.mode));
    case 'refresh':
      return withEffect(state, {type: 'refresh'});
    case 'quit':
      return quit(state);
    case 'workload': {
      const {tab, filter, days} = meaning;
      return withoutEffects(openPage(state, {...layerOfTab(tab), cursor: {...atStart, filter}, ...(days && {days})}));
    }
    case 'job':
      return withoutEffects(openPage(state, jobLayer(meaning.id)));
    case 'terminal':
      return runInTerminal(withoutDialogs(state), meaning.words, meaning.isReadOnly);
    case 'wrong':
      return withoutEffects(notify(state, 'notice.failed', {what: meaning.what}));
  }
}

/** A new command replaces an open dialog. The pages below it stay. */
function withoutDialogs(state: ConsoleState): ConsoleState {
  const dialogs = new Set([
    'actions',
    'choose',
    'field',
    'phases',
    'plan',
    'plan-step',
    'confirm',
    'operate',
    'cancel',
    'quit',
  ]);
  return {...state, layers: state.layers.filter(({kind}) => !dialogs.has(kind))};
}

/** Like the `o` key, the command asks for confirmation before it enters operate mode. */
function changeMode(state: ConsoleState, mode: 'watch' | 'operate'): ConsoleState {
  if (state.mode.kind === mode) return state;
  return toggleOperate(state);
}
