// A small client-side router, with links that navigate without reloading.

import type {MouseEvent, ReactNode, Ref} from 'react';
import {createContext, useContext, useEffect, useMemo, useState} from 'react';

export type Route = {
  /** The decoded path segments below the application's base. */
  readonly words: readonly string[];
  readonly query: URLSearchParams;
  /** Navigates to a path below the application's base. `replace` adds no history entry. */
  readonly go: (path: string, options?: {readonly replace?: boolean}) => void;
  readonly hrefOf: (path: string) => string;
};

const nowhere: Route = {words: [], query: new URLSearchParams(), go: () => undefined, hrefOf: (path) => path};
const RouteContext = createContext<Route>(nowhere);

/** `base` is the application's path without a trailing slash. */
export function RouteProvider({base, children}: {readonly base: string; readonly children: ReactNode}): ReactNode {
  const [address, setAddress] = useState(() => window.location.pathname + window.location.search);
  useEffect(() => {
    const follow = (): void => setAddress(window.location.pathname + window.location.search);
    window.addEventListener('popstate', follow);
    return () => window.removeEventListener('popstate', follow);
  }, []);
  const route = useMemo((): Route => {
    const [path = '', search = ''] = address.split('?');
    const hrefOf = (target: string): string => `${base}/${target.replace(/^\//, '')}`.replace(/(.)\/$/, '$1') || '/';
    return {
      words: path.slice(base.length).split('/').filter(Boolean).map(decoded),
      query: new URLSearchParams(search),
      hrefOf,
      go: (target, options) => {
        const href = hrefOf(target);
        if (options?.replace === true) window.history.replaceState(null, '', href);
        else window.history.pushState(null, '', href);
        setAddress(href);
        if (options?.replace !== true) window.scrollTo(0, 0);
      },
    };
  }, [address, base]);
  return <RouteContext value={route}>{children}</RouteContext>;
}

function decoded(word: string): string {
  try {
    return decodeURIComponent(word);
  } catch {
    // A malformed escape is kept as it is and leads to the "not found" page.
    return word;
  }
}

export function useRoute(): Route {
  return useContext(RouteContext);
}

type LinkProps = {
  readonly to: string;
  readonly children: ReactNode;
  readonly className?: string | undefined;
  readonly current?: boolean;
  readonly label?: string;
  readonly ref?: Ref<HTMLAnchorElement>;
  readonly onFollow?: () => void;
};

/** A real anchor, so that middle clicks and new tabs work. */
export function Link({to, children, className, current, label, ref, onFollow}: LinkProps): ReactNode {
  const {go, hrefOf} = useRoute();
  const follow = (event: MouseEvent): void => {
    if (event.metaKey || event.ctrlKey || event.shiftKey || event.altKey || event.button !== 0) return;
    event.preventDefault();
    go(to);
    onFollow?.();
  };
  return (
    <a
      ref={ref}
      href={hrefOf(to)}
      className={className}
      onClick={follow}
      aria-current={current === true ? 'page' : undefined}
      aria-label={label}
    >
      {children}
    </a>
  );
}
