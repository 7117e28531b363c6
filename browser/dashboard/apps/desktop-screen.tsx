// A noVNC desktop that fills the window and shares the clipboard. Hangul is composed by the node's input method.

import {Button, Group, Textarea} from '@mantine/core';
import Rfb from '@novnc/novnc';
import type {KeyboardEvent, ReactNode} from 'react';
import {useEffect, useRef, useState} from 'react';
import {pressedKey} from '../../shared/frame/pressed-key.ts';
import {useTranslate} from '../../shared/words/use-words.tsx';
import style from './apps.module.css';
import type {ScreenProps} from './session-link.ts';
import {keepLinked} from './session-link.ts';

/** XK_Hangul from keysymdef.h. */
const hangulKey = 0xff31;

export function DesktopScreen({id, tell}: ScreenProps): ReactNode {
  const t = useTranslate();
  const place = useRef<HTMLDivElement>(null);
  const desktop = useRef<Rfb>(null);
  const [clipboard, setClipboard] = useState('');
  useEffect(() => {
    const target = place.current;
    if (target === null) return;
    // The socket is open well before the desktop accepts keys.
    const tellUnlessOpen: typeof tell = (state) => state !== 'connected' && tell(state);
    return keepLinked({id, tell: tellUnlessOpen}, (socket) => {
      const screen = target.appendChild(document.createElement('div'));
      const rfb = Object.assign(new Rfb(screen, socket), {resizeSession: true, scaleViewport: true});
      let known = '';
      // If the browser denies clipboard access, the user can use the field below the screen.
      const withheld = (): string => known;
      const offer = async (): Promise<void> => {
        const text = await navigator.clipboard.readText().catch(withheld);
        if (text !== known) rfb.clipboardPasteFrom(text);
        known = text;
      };
      desktop.current = rfb;
      // The server announces Unicode support in its first message. Hangul sent earlier would arrive as question marks.
      const answered = ({data}: MessageEvent<ArrayBuffer>): void => {
        if (data.byteLength === 0) return;
        socket.removeEventListener('message', answered);
        screen.addEventListener('focusin', () => void offer());
        rfb.focus();
        tell('connected');
      };
      rfb.addEventListener('connect', () => socket.addEventListener('message', answered));
      rfb.addEventListener('clipboard', ({detail: {text}}) => {
        setClipboard(text);
        navigator.clipboard.writeText(text).then(() => {
          known = text;
        }, withheld);
      });

      return () => {
        rfb.disconnect();
        screen.remove();
      };
    });
  }, [id, tell]);
  // A local Hangul layout sends single jamo, which the node's input method cannot compose, so their keys are sent
  // instead.
  const press = (event: KeyboardEvent): void => {
    if (!/^[ㄱ-ㅣ]$/.test(event.key)) return;
    event.stopPropagation();
    event.preventDefault();
    desktop.current?.sendKey(pressedKey(event).charCodeAt(0), event.code);
  };
  return (
    <>
      <div ref={place} className={style['screen']} onKeyDownCapture={press} />
      <Group gap="xs" className={style['bar'] ?? ''}>
        <Button
          variant="default"
          size="xs"
          onClick={() => {
            desktop.current?.sendKey(hangulKey, null);
            desktop.current?.focus();
          }}
        >
          {t('viewer.hangul')}
        </Button>
        <Textarea
          size="xs"
          rows={1}
          flex={1}
          aria-label={t('viewer.clipboard')}
          placeholder={t('viewer.clipboard')}
          value={clipboard}
          onChange={({currentTarget: {value}}) => {
            setClipboard(value);
            desktop.current?.clipboardPasteFrom(value);
          }}
        />
      </Group>
    </>
  );
}
