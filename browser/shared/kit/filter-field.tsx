// Filters a directory by a substring of the name.

import {TextInput} from '@mantine/core';
import type {ReactNode} from 'react';
import {useEffect, useRef, useState} from 'react';
import {useSay} from '../../shared/words/use-words.tsx';

/** The debounce delay. */
const pauseMs = 300;

type FilterFieldProps = {readonly value: string; readonly change: (filter: string) => void};

export function FilterField({value, change}: FilterFieldProps): ReactNode {
  const say = useSay();
  const [typed, setTyped] = useState(value);
  const latest = useRef(change);
  latest.current = change;
  const reported = useRef(value);
  useEffect(() => {
    // The value changed externally, for example through the back button.
    if (value !== reported.current) setTyped(value);
    reported.current = value;
  }, [value]);
  useEffect(() => {
    if (typed === reported.current) return;
    const timer = setTimeout(() => {
      reported.current = typed;
      latest.current(typed);
    }, pauseMs);
    return () => clearTimeout(timer);
  }, [typed]);
  return (
    <TextInput
      type="search"
      size="xs"
      aria-label={say('files.filter')}
      placeholder={say('files.filter')}
      value={typed}
      maxLength={255}
      spellCheck={false}
      onChange={(event) => setTyped(event.currentTarget.value)}
    />
  );
}
