// A desktop by noVNC: as large as the window, with the clipboard both ways. Hangul is composed on the node, by its input method.

import {Button, Group, Textarea} from '@mantine/core';
import Rfb from '@novnc/novnc';
import type {KeyboardEvent, ReactNode} from 'react';
import {useEffect, useRef, useState} from 'react';
import {pressedKey} from '../../shared/frame/pressed-key.ts';
import {useSay} from '../../shared/words/use-words.tsx';
import style from './apps.module.css';
import type {ScreenProps} from './session-link.ts';
import {keepLinked} from './session-link.ts';

/** XK_Hangul of keysymdef.h. */
const hangulKey = 0xff31;

export function DesktopScreen({id, tell}: ScreenProps): ReactNode {
  const say = useSay();
  const place = useRef<HTMLDivElement>(null);
  const desktop = useRef<Rfb>(null);
  const [clipboard, setClipboard] = useState('');
  useEffect(() => {
    const target = place.current;
    if (target === null) return;
    return keepLinked({id, tell}, (socket) => {
      const screen = target.appendChild(document.createElement('div'));
      const rfb = Object.assign(new Rfb(screen, socket), {resizeSession: true, scaleViewport: true});
      let known = '';
      // Where the browser withholds its clipboard, the field below the screen is the way.
      const withheld = (): string => known;
      const offer = async (): Promise<void> => {
        const text = await navigator.clipboard.readText().catch(withheld);
        if (text !== known) rfb.clipboardPasteFrom(text);
        known = text;
      };
      desktop.current = rfb;
      // Only its first answer tells that the server takes Unicode: before that, Hangul would arrive as question marks.
      const answered = ({data}: MessageEvent<ArrayBuffer>): void => {
        if (data.byteLength === 0) return;
        socket.removeEventListener('message', answered);
        screen.addEventListener('focusin', () => void offer());
        rfb.focus();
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
  // A keyboard that is set to Hangul here sends single jamo, which no input method puts together: it gets their keys.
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
          {say('viewer.hangul')}
        </Button>
        <Textarea
          size="xs"
          rows={1}
          flex={1}
          aria-label={say('viewer.clipboard')}
          placeholder={say('viewer.clipboard')}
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
