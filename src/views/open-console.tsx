// Opens the console on a terminal and turns its input into events. This is the only file that calls Ink's render.

import {render, useApp, useInput, usePaste} from 'ink';
import {type ReactNode, useEffect, useState, useSyncExternalStore} from 'react';
import type {Language} from '../base/core/message.ts';
import type {Instant} from '../base/core/reading.ts';
import type {ThemeName} from '../base/core/theme-name.ts';
import {isUnmarkedPaste, readKeys} from '../terminal/keys/key-press.ts';
import type {Store} from '../terminal/state/store.ts';
import {eventOfPress} from './key-event.ts';
import type {GlyphSetName} from './kit/glyphs.ts';
import {makeStyle, type Style} from './kit/style.ts';
import {Screen} from './screen.tsx';
import {screenText, stablePicture} from './screen-text.ts';

type ReleaseTerminal = (work: () => Promise<void>) => Promise<void>;

export type ConsoleAppProps = {
  readonly store: Store;
  readonly style: Style;
  readonly now: () => Instant;
  /** Receives Ink's function for releasing the terminal, which only a component can obtain. */
  readonly onRelease?: (release: ReleaseTerminal) => void;
};

export function ConsoleApp({store, style, now, onRelease}: ConsoleAppProps): ReactNode {
  const {suspendTerminal} = useApp();
  useEffect(() => onRelease?.(suspendTerminal), [onRelease, suspendTerminal]);
  const [read] = useState(() => stablePicture(style));
  const state = useSyncExternalStore(store.subscribe, () => read(store.shown()));
  useInput((input, key) => {
    if (isUnmarkedPaste(input)) {
      store.dispatch({type: 'pasted', text: input, at: now()});
      return;
    }
    for (const press of readKeys(input, key)) {
      // Each key press sees the state left by the previous one, even if both arrived in one chunk.
      const event = eventOfPress(store.current(), press, style, now());
      if (event !== null) store.dispatch(event);
    }
  });
  // Pasted text must never trigger a key binding, so there is always a paste listener.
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
  /** Resolves when the console has closed and the terminal is restored. Rejects with an error thrown by a component. */
  readonly closed: Promise<unknown>;
  close(): void;
  /** What is on the screen, as plain lines. */
  text(): string;
  /** Redraws the whole screen, to remove whatever another program wrote to it. */
  redraw(): void;
  /** Restores the normal screen and the terminal's modes while `work` runs. */
  readonly releaseTerminal: ReleaseTerminal;
};

/** Erases the display and moves the cursor to the first cell (ECMA-48). */
const eraseAll = '\x1b[2J\x1b[H';

/** Each render option is set because its default was observed to fail. */
export function openConsole(options: OpenConsoleOptions): OpenConsole {
  const {store, stdin, stdout, stderr} = options;
  const style = makeStyle(options);
  let release: ReleaseTerminal | undefined;
  const onRelease = (given: ReleaseTerminal): void => {
    release = given;
  };
  const whole = <ConsoleApp store={store} style={style} now={options.now} onRelease={onRelease} />;
  const ui = render(whole, {
    stdin,
    stdout,
    stderr,
    alternateScreen: true,
    incrementalRendering: true,
    // The store already throttles data updates. Every repeat of a held key must be drawn.
    maxFps: 60,
    concurrent: false,
    // Without this, Ink would draw nothing until exit if CI=1 is set in the environment.
    interactive: stdout.isTTY === true,
    exitOnCtrlC: false,
    patchConsole: true,
  });
  return {
    closed: ui.waitUntilExit(),
    close: () => ui.unmount(),
    text: () => screenText(store.shown(), makeStyle({...options, theme: 'mono'})),
    releaseTerminal: async (work) => release?.(work),
    redraw() {
      // Ink skips a frame that equals the previous one, so an empty frame is rendered in between.
      ui.rerender(null);
      void ui.waitUntilRenderFlush().then(() => {
        ui.clear();
        // Ink counts lines from its assumed cursor position, which can be wrong after a resize.
        stdout.write(eraseAll);
        ui.rerender(whole);
      });
    },
  };
}
