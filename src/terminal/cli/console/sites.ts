// Switches between the clusters (sites) of one console. Each has its own state, polling and mode. One is shown, and all
// are monitored.

import {locateVip} from '../../../base/core/vip-location.ts';
import {countOpenAlerts} from '../../state/alerts.ts';
import type {LineMeaning} from '../../state/console-event.ts';
import type {ConsoleState, SiteSummary} from '../../state/console-state.ts';
import {topLayer} from '../../state/console-state.ts';
import type {Store} from '../../state/store.ts';
import {sameValue} from '../../state/visible-change.ts';
import type {OpenSite} from './open-site.ts';

export type SiteFront = {
  /** The store of the site that is shown. */
  readonly store: Store;
  /** Shows that site; an unknown name changes nothing. */
  enter(name: string): void;
  /** Parses a command line in the context of the site that is shown. */
  read(line: string): LineMeaning;
  /** Sends the status of all sites to the one that is shown. */
  reportSites(): void;
};

const noFields: ReadonlySet<string> = new Set();
const timestampFields: ReadonlySet<string> = new Set(['at']);

/** The first site is shown initially. */
export function siteFront(first: OpenSite, others: readonly OpenSite[]): SiteFront {
  const sites = [first, ...others];
  let active = first;
  const listeners = new Set<() => void>();
  const reportSites = (): void => {
    const summaries = sites.map(({store}) => summarise(store.current()));
    const {sites: known} = active.store.current();
    // The time of the last judgement changes constantly, so it triggers an update only while the list of sites is open.
    const isListOpen = topLayer(active.store.current()).kind === 'sites';
    if (sameValue(known, summaries, isListOpen ? noFields : timestampFields)) return;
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
    vip: judgement === null ? null : locateVip(judgement),
    at: judgement?.at ?? null,
    openAlerts: countOpenAlerts({summary, judgement, alerts, runs, mode, ...rest}),
    runId: runs?.find((run) => run.state === 'running')?.runId ?? null,
    operating: mode.kind === 'operate',
  };
}
