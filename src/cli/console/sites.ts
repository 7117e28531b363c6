// The clusters of one console: each has its own state, polling and mode; one of them is shown, and all of them are heard.

import {vipLocationOf} from '../../core/verdict.ts';
import {openAlerts} from '../../state/alerts.ts';
import type {ConsoleDeps} from '../../state/console-deps.ts';
import {type ConsoleState, initialState, type SiteSummary, topLayer} from '../../state/console-state.ts';
import type {LineMeaning} from '../../state/line-meaning.ts';
import {type EffectPerformer, type EffectTargets, performEffects, readError} from '../../state/perform-effects.ts';
import {createStore, type Store, sameValue} from '../../state/store.ts';
import type {ConsoleSite, RunConsoleOptions} from './run-console.ts';

export type OpenSite = {readonly deps: ConsoleDeps; readonly store: Store; readonly effects: EffectPerformer};

/** What the reducer of a site may want of the console as a whole. */
export type SiteTargets = Omit<EffectTargets, 'deps' | 'dispatch'>;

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

// The life of one cluster in a console, whatever its face: its state, its hands, and what feeds it.

export const tickMs = 5000;

export type SiteLife = Pick<RunConsoleOptions, 'choice' | 'mode'> & {
  readonly size: {readonly columns: number; readonly rows: number};
  isStalled(): boolean;
};

export function openSite(
  {deps, history = [], alerts = [], incidents = []}: ConsoleSite,
  life: SiteLife,
  targets: SiteTargets,
): OpenSite {
  const {at, zoneOffsetMinutes} = deps.now();
  const store: Store = createStore({
    initial: initialState({
      summary: deps.summary,
      language: life.choice.language,
      size: life.size,
      now: at,
      zoneOffsetMinutes,
      mode: life.mode,
      history,
      alerts,
      incidents,
    }),
    perform: (effect) => effects.perform(effect),
    observe: (event) => deps.record?.(event),
    isStalled: life.isStalled,
  });
  const effects = performEffects({deps, dispatch: (event) => store.dispatch(event), ...targets});
  return {deps, store, effects};
}

/** Time and judgements as events, until the returned function is called. */
export function feedSite({store, deps}: OpenSite): () => void {
  const tick = (): void => store.dispatch({type: 'tick', ...deps.now()});
  const ticking = setInterval(tick, tickMs);
  const stopWatching = deps.watch(
    (judgement, snapshot) =>
      store.dispatch(snapshot === undefined ? {type: 'judged', judgement} : {type: 'judged', judgement, snapshot}),
    (thrown) => store.dispatch({type: 'failed', error: readError(thrown)}),
    (host, open, why) => store.dispatch({type: 'heard', at: deps.now().at, host, open, why}),
  );
  const stopReplay = deps.replay?.start((event) => store.dispatch(event));
  tick();
  return () => {
    stopReplay?.();
    clearInterval(ticking);
    stopWatching();
  };
}
