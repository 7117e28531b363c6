// An xterm.js terminal. It sends JSON lines with typed text or [rows, columns], and receives the shell's output.

import {Button, Group} from '@mantine/core';
import {FitAddon} from '@xterm/addon-fit';
import {Terminal} from '@xterm/xterm';
import type {ReactNode} from 'react';
import {useEffect, useRef} from 'react';
import type {ScreenProps} from './session-link.ts';
import {keepLinked} from './session-link.ts';
import '@xterm/xterm/css/xterm.css';
import style from './apps.module.css';

/** Keys that a phone's keyboard lacks. */
const keys = {
  Esc: '\x1b',
  Tab: '\t',
  '^C': '\x03',
  '^D': '\x04',
  '←': '\x1b[D',
  '↑': '\x1b[A',
  '↓': '\x1b[B',
  '→': '\x1b[C',
};

export function TerminalScreen({id, tell}: ScreenProps): ReactNode {
  const place = useRef<HTMLDivElement>(null);
  const shown = useRef<Terminal>(null);
  useEffect(() => {
    if (place.current === null) return;
    const terminal = new Terminal({
      scrollback: 5000,
      fontSize: 14,
      fontFamily: getComputedStyle(place.current).getPropertyValue('--mono'),
    });
    const fit = new FitAddon();
    const sizes = new ResizeObserver(() => fit.fit());
    shown.current = terminal;
    terminal.loadAddon(fit);
    terminal.open(place.current);
    terminal.focus();
    sizes.observe(place.current);
    const unlink = keepLinked({id, tell}, (socket) => {
      let isLinked = false;
      const send = (message: string | readonly number[]) => isLinked && socket.send(`${JSON.stringify(message)}\n`);
      const sendSize = () => send([terminal.rows, terminal.cols]);
      const listeners = [terminal.onData(send), terminal.onResize(sendSize)];
      socket.onmessage = ({data}: MessageEvent<ArrayBuffer>) => {
        if (data.byteLength === 0) return;
        terminal.write(new Uint8Array(data));
        if (isLinked) return;
        isLinked = true;
        sendSize();
      };
      return () => {
        for (const each of listeners) each.dispose();
      };
    });
    return () => {
      unlink();
      sizes.disconnect();
      terminal.dispose();
    };
  }, [id, tell]);
  return (
    <>
      <Group
        gap={4}
        hiddenFrom="sm"
        className={style['bar'] ?? ''}
        grow
        onMouseDown={(event) => event.preventDefault()}
      >
        {Object.entries(keys).map(([name, text]) => (
          <Button key={name} variant="default" size="compact-sm" px={0} onClick={() => shown.current?.input(text)}>
            {name}
          </Button>
        ))}
      </Group>
      <div ref={place} className={style['screen']} />
    </>
  );
}
