// Switches between the clusters (sites) of one console. Each has its own state, polling and mode. One is shown, and all
// are monitored.

import {vipLocationOf} from '../../core/verdict.ts';
import {openAlerts} from '../../state/alerts.ts';
import type {ConsoleState, SiteSummary} from '../../state/console-state.ts';
import {topLayer} from '../../state/console-state.ts';
import type {LineMeaning} from '../../state/line-meaning.ts';
import type {Store} from '../../state/store.ts';
import {sameValue} from '../../state/store.ts';
import type {OpenSite} from './open-site.ts';

export type SiteFront = {
  /** The store of whichever site is shown. */
  readonly store: Store;
  /** Shows that site; an unknown name changes nothing. */
  enter(name: string): void;
  /** Reads a line with the words of the site that is shown. */
  read(line: string): LineMeaning;
  /** Tells the site that is shown how all of them are. */
  reportSites(): void;
};

const nothing: ReadonlySet<string> = new Set();
const moments: ReadonlySet<string> = new Set(['at']);

/** `sites` is never empty; the first one is shown. */
export function siteFront(first: OpenSite, others: readonly OpenSite[]): SiteFront {
  const sites = [first, ...others];
  let active = first;
  const listeners = new Set<() => void>();
  const reportSites = (): void => {
    const summaries = sites.map(({store}) => summarise(store.current()));
    const {sites: known} = active.store.current();
    // When a cluster was last judged moves all the time; that is told to whoever looks at the list, and to nobody else.
    const looking = topLayer(active.store.current()).kind === 'sites';
    if (sameValue(known, summaries, looking ? nothing : moments)) return;
    active.store.dispatch({type: 'sites-seen', sites: summaries});
  };
  for (const site of sites) {
    site.store.subscribe(() => {
      if (site === active) for (const listener of listeners) listener();
      else reportSites();
    });
  }
  return {
    store: {
      shown: () => active.store.shown(),
      current: () => active.store.current(),
      dispatch: (event) => active.store.dispatch(event),
      subscribe(listener) {
        listeners.add(listener);
        return () => listeners.delete(listener);
      },
      close() {
        for (const {store} of sites) store.close();
      },
    },
    enter(name) {
      const wanted = sites.find(({deps}) => deps.summary.cluster === name);
      if (wanted === undefined) return;
      active = wanted;
      reportSites();
      for (const listener of listeners) listener();
    },
    read: (line) => active.deps.commandLine.read(line),
    reportSites,
  };
}

function summarise({summary, judgement, alerts, runs, mode, ...rest}: ConsoleState): SiteSummary {
  return {
    name: summary.cluster,
    level: judgement?.level ?? null,
    tolerance: judgement?.tolerance ?? null,
    vip: judgement === null ? null : vipLocationOf(judgement),
    at: judgement?.at ?? null,
    openAlerts: openAlerts({summary, judgement, alerts, runs, mode, ...rest}),
    runId: runs?.find((run) => run.state === 'running')?.runId ?? null,
    operating: mode.kind === 'operate',
  };
}
