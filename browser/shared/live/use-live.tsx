// Provides the shared live connection to components, and a clock that ticks once a second.

import type {ReactNode} from 'react';
import {createContext, useContext, useEffect, useState, useSyncExternalStore} from 'react';
import type {LiveConnection} from './live-connection.ts';
import {openLive} from './live-connection.ts';
import type {Freshness, LiveView} from './live-view.ts';
import {freshness, initialView} from './live-view.ts';

const LiveContext = createContext<LiveConnection | null>(null);

export function LiveProvider({children}: {readonly children: ReactNode}): ReactNode {
  const [connection, setConnection] = useState<LiveConnection | null>(null);
  useEffect(() => {
    const opened = openLive();
    setConnection(opened);
    return opened.close;
  }, []);
  return <LiveContext value={connection}>{children}</LiveContext>;
}

const nothing = initialView(0);
const never = (): (() => void) => () => undefined;

export function useLive(): LiveView {
  const connection = useContext(LiveContext);
  return useSyncExternalStore(connection?.subscribe ?? never, () => connection?.view() ?? nothing);
}

export function useRetry(): () => void {
  const connection = useContext(LiveContext);
  return () => connection?.retry();
}

/** Returns the page's monotonic time in milliseconds, updated once a second. */
export function useSecond(): number {
  const [now, setNow] = useState(() => performance.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(performance.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return now;
}

export function useFreshness(): Freshness {
  const now = useSecond();
  // A frame may have arrived after the last tick.
  return freshness(useLive(), Math.max(now, performance.now()));
}
