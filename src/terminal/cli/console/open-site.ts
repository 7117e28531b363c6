// Creates the store of one cluster and feeds it with events, for both the full-screen and the plain console.

import type {ConsoleDeps} from '../../state/console-deps.ts';
import {initialState} from '../../state/console-state.ts';
import type {EffectPerformer, EffectTargets} from '../../state/perform-effects.ts';
import {performEffects, readError} from '../../state/perform-effects.ts';
import type {Store} from '../../state/store.ts';
import {createStore} from '../../state/store.ts';
import type {ConsoleSite, RunConsoleOptions} from './console-site.ts';

export type OpenSite = {readonly deps: ConsoleDeps; readonly store: Store; readonly effects: EffectPerformer};

/** The effects of a site's reducer that concern the whole console. */
export type SiteTargets = Omit<EffectTargets, 'deps' | 'dispatch'>;

export const tickMs = 5000;

export type SiteSettings = Pick<RunConsoleOptions, 'choice' | 'mode'> & {
  readonly size: {readonly columns: number; readonly rows: number};
  isStalled(): boolean;
};

export function openSite(
  {deps, history = [], alerts = [], incidents = []}: ConsoleSite,
  settings: SiteSettings,
  targets: SiteTargets,
): OpenSite {
  const {at, zoneOffsetMinutes} = deps.now();
  const store: Store = createStore({
    initial: initialState({
      summary: deps.summary,
      language: settings.choice.language,
      size: settings.size,
      now: at,
      zoneOffsetMinutes,
      mode: settings.mode,
      history,
      alerts,
      incidents,
    }),
    perform: (effect) => effects.perform(effect),
    observe: (event) => deps.record?.(event),
    isStalled: settings.isStalled,
  });
  const effects = performEffects({deps, dispatch: (event) => store.dispatch(event), ...targets});
  return {deps, store, effects};
}

/** Dispatches ticks and judgements as events until the returned function is called. */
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
