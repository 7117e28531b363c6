// Opens the console on a terminal and says when it has closed. The only file that calls Ink's render.

import {render, useInput, usePaste} from 'ink';
import {type ReactNode, useState, useSyncExternalStore} from 'react';
import type {ThemeName} from '../core/command.ts';
import type {Language} from '../core/message.ts';
import type {Instant} from '../core/reading.ts';
import {findCommand, takesText} from '../keys/command-table.ts';
import {isUnmarkedPaste, type KeyPress, readKeys} from '../keys/key-press.ts';
import type {ConsoleEvent, ConsoleState, Extent} from '../state/console-state.ts';
import {scopeOf} from '../state/reduce-text.ts';
import type {Store} from '../state/store.ts';
import {bodyPage} from './body-page.ts';
import {type GlyphSetName, makeStyle, type Style} from './kit/style.ts';
import {screenLayout} from './page.ts';
import {Screen} from './screen.tsx';
import {screenText, stablePicture} from './screen-text.ts';

// The console as a component: the screen of the store's state, one keyboard listener, one paste listener.

export type ConsoleAppProps = {readonly store: Store; readonly style: Style; readonly now: () => Instant};

export function ConsoleApp({store, style, now}: ConsoleAppProps): ReactNode {
  const [read] = useState(() => stablePicture(style));
  const state = useSyncExternalStore(store.subscribe, () => read(store.shown()));
  useInput((input, key) => {
    if (isUnmarkedPaste(input)) {
      store.dispatch({type: 'pasted', text: input, at: now()});
      return;
    }
    for (const press of readKeys(input, key)) {
      // Each press meets the state that the one before it left, however many come in one packet.
      const event = eventOfPress(store.current(), press, style, now());
      if (event !== null) store.dispatch(event);
    }
  });
  // Pasted text must never fire a key binding, so paste is always listened to.
  usePaste((text) => store.dispatch({type: 'pasted', text, at: now()}));
  return <Screen state={state} style={style} />;
}

export type OpenConsoleOptions = {
  readonly store: Store;
  readonly now: () => Instant;
  readonly theme: ThemeName;
  readonly glyphs: GlyphSetName;
  readonly language: Language;
  readonly stdin: NodeJS.ReadStream;
  readonly stdout: NodeJS.WriteStream;
  readonly stderr: NodeJS.WriteStream;
};

export type OpenConsole = {
  /** Resolves when the console has closed and the terminal is restored; rejects with what a component threw. */
  readonly closed: Promise<unknown>;
  close(): void;
  /** What is on the screen, as plain lines. */
  text(): string;
  /** Draws everything again, over whatever another program left on the screen. */
  redraw(): void;
};

/** Erase in display, whole; cursor to the first cell (ECMA-48). */
const eraseAll = '\x1b[2J\x1b[H';

/** Each of these options is there because its default was seen to fail. */
export function openConsole(options: OpenConsoleOptions): OpenConsole {
  const {store, stdin, stdout, stderr} = options;
  const style = makeStyle(options);
  const ui = render(<ConsoleApp store={store} style={style} now={options.now} />, {
    stdin,
    stdout,
    stderr,
    alternateScreen: true,
    incrementalRendering: true,
    // The store holds data back; a key that repeats is to be answered each time.
    maxFps: 60,
    concurrent: false,
    // Explicit: with CI=1 in the environment Ink would draw nothing until the end.
    interactive: stdout.isTTY === true,
    exitOnCtrlC: false,
    patchConsole: true,
  });
  return {
    closed: ui.waitUntilExit(),
    close: () => ui.unmount(),
    text: () => screenText(store.shown(), makeStyle({...options, theme: 'mono'})),
    redraw() {
      // Ink skips a frame that equals the last one, so damage from outside is healed by an empty frame in between.
      const whole = <ConsoleApp store={store} style={style} now={options.now} />;
      ui.rerender(null);
      void ui.waitUntilRenderFlush().then(() => {
        ui.clear();
        // Ink counts lines from where it believes the cursor to be; after a resize that may be anywhere.
        stdout.write(eraseAll);
        ui.rerender(whole);
      });
    },
  };
}

// From the terminal's input to events: splits chunks, finds the command on the top layer, says how far the cursor can go.

/** The event that this press is on the layer that is on top now; null where it means nothing. */
export function eventOfPress(state: ConsoleState, press: KeyPress, style: Style, at: Instant): ConsoleEvent | null {
  const scope = scopeOf(state);
  const entry = findCommand(scope, press);
  if (entry !== undefined) return {type: 'command', id: entry.id, at, extent: extentOf(state, style)};
  return takesText(scope) && press.text !== '' ? {type: 'typed', text: press.text, at} : null;
}

/** How far the cursor of the top layer can go. A page that cannot be drawn has nowhere to go. */
function extentOf(state: ConsoleState, style: Style): Extent {
  const layout = screenLayout(state.size.columns, state.size.rows);
  const nowhere = {items: null, last: 0, page: 1} as const;
  if (layout === null) return nowhere;
  try {
    const {items, last} = bodyPage({state, style, size: layout.body});
    return {items, last, page: Math.max(1, layout.body.height - 2)};
  } catch {
    // The pane shows its own error (PaneBoundary); keys that lead away must still work.
    return nowhere;
  }
}
