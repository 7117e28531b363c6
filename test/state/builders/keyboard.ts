// A console that is driven by key names, through the real key table, pages and reducer.

import {terminalForms} from '../../../src/base/text/terminal-forms.ts';
import {readLine} from '../../../src/terminal/cli/console/command-line.ts';
import type {ConsoleEvent} from '../../../src/terminal/state/console-event.ts';
import {reduce} from '../../../src/terminal/state/reduce.ts';
import type {Effect} from '../../../src/terminal/state/reduction.ts';
import {eventOfPress} from '../../../src/views/key-event.ts';
import {makeStyle} from '../../../src/views/kit/style.ts';
import {screenText} from '../../../src/views/screen-text.ts';
import {startOfTest} from './judgement.ts';
import {buildState, type StateOptions} from './state.ts';

export function openKeyboard(options: StateOptions = {}) {
  const initial = buildState(options);
  const actions = [...initial.summary.actions, ...terminalForms(['munge'])];
  const style = makeStyle({theme: 'mono', glyphs: 'unicode', language: initial.language});
  const console = {
    state: {...initial, summary: {...initial.summary, actions}} as typeof initial,
    effects: [] as Effect[],
    /** A string is a key, and anything else an event. */
    send(...inputs: readonly (string | ConsoleEvent)[]) {
      for (const input of inputs) {
        const press = {name: String(input), text: String(input).length === 1 ? String(input) : '', alone: true};
        const event = typeof input === 'string' ? eventOfPress(console.state, press, style, startOfTest) : input;
        if (event === null) throw new Error(`the key ${input} has no meaning here`);
        const {state, effects} = reduce(console.state, event);
        console.state = state;
        console.effects.push(...effects);
      }
      return console;
    },
    type: (text: string) => console.send({type: 'typed', text, at: startOfTest}, 'enter'),
    line: (line: string) => console.send({type: 'line-read', line, meaning: readLine(line, console.state.summary)}),
    screen: () => screenText(console.state, style),
    effectsOf: <Type extends Effect['type']>(type: Type) =>
      console.effects.filter((effect): effect is Extract<Effect, {type: Type}> => effect.type === type),
  };
  return console;
}
