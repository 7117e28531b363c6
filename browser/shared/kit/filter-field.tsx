// A search field that reports its text when the user pauses, for filters that the server applies.

import {TextInput} from '@mantine/core';
import type {ReactNode} from 'react';
import {useEffect, useRef, useState} from 'react';

/** The debounce delay. */
const pauseMs = 300;

type FilterFieldProps = {
  readonly label: string;
  readonly size?: 'xs' | 'sm';
  readonly value: string;
  readonly change: (filter: string) => void;
};

export function FilterField({label, size = 'xs', value, change}: FilterFieldProps): ReactNode {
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
      size={size}
      data-filter
      aria-label={label}
      placeholder={label}
      value={typed}
      maxLength={200}
      spellCheck={false}
      onChange={(event) => setTyped(event.currentTarget.value)}
    />
  );
}
