// Runs the full-screen console: feeds it ticks, terminal sizes, judgements and signals, and restores the terminal on
// exit.

import {keepHeapSmall} from '../../../base/system/keep-heap-small.ts';
import {runInProgress} from '../../state/reduce-pages.ts';
import type {Store} from '../../state/store.ts';
import {ringOn} from './bell.ts';
import type {ConsoleTerminal, RunConsoleOptions} from './console-site.ts';
import type {OpenSite, SiteTargets} from './open-site.ts';
import {feedSite, openSite, tickMs} from './open-site.ts';
import type {SiteFront} from './sites.ts';
import {siteFront} from './sites.ts';
import {runTerminalCommand} from './terminal-command.ts';
import {unblockTerminal} from './unblock-terminal.ts';

/** After a signal, the process exits after this time even if the terminal has not read the final output. */
const exitGraceMs = 1000;
/** The screen is redrawn once its size has been stable for this long. */
const resizeSettlesMs = 150;
const signals = {SIGHUP: 129, SIGINT: 130, SIGTERM: 143} as const;

/** Resolves to the exit code: 0, 70 after a bug, or 128+n after a signal. */
export async function runConsole(options: RunConsoleOptions): Promise<number> {
  const {terminal} = options;
  // Ink and React are imported only here, so that other commands start quickly.
  const {openConsole} = await import('../../../views/open-console.tsx');
  const isBlocked = unblockTerminal(terminal.stdout, terminal.stderr);
  let isReleased = false;
  const isStalled = (): boolean => isReleased || isBlocked();
  let exitCode = 0;
  const targets: SiteTargets = {
    quit: () => ui.close(),
    redraw: () => ui.redraw(),
    screen: () => ({text: ui.text(), state: front.store.current()}),
    ring: options.bell ? ringOn(terminal.stdout, isStalled) : () => undefined,
    enterSite: (name) => front.enter(name),
    async runInTerminal(words, cluster) {
      isReleased = true;
      try {
        const print = (text: string): void => void terminal.stdout.write(text);
        await ui.releaseTerminal(() => runTerminalCommand(cluster.options, words, options.choice.language, print));
      } finally {
        // Starting a child has made the terminal blocking again.
        unblockTerminal(terminal.stdout, terminal.stderr);
        isReleased = false;
      }
      if (!(await cluster.hasConfigChanged())) return;
      options.onConfigChanged?.();
      ui.close();
    },
  };
  const settings = {choice: options.choice, mode: options.mode, size: terminalSize(terminal.stdout), isStalled};
  const [firstSite, ...otherSites] = options.sites;
  const first = openSite(firstSite, settings, targets);
  const sites = [first, ...otherSites.map((site) => openSite(site, settings, targets))];
  const front = siteFront(first, sites.slice(1));
  const ui = openConsole({store: front.store, now: () => first.deps.now().at, ...options.choice, ...terminal});
  // Before the imports, this would slow down the start.
  keepHeapSmall();
  const stopFeeding = sites.map((site) => feed(site, terminal));
  const stopRedrawing = redrawAfterResize(terminal.stdout, isStalled, () => ui.redraw());
  const stopReporting = reportSites(front, sites.length > 1);
  const leave = (code: number): void => {
    exitCode = code;
    ui.close();
    setTimeout(() => process.exit(code), exitGraceMs).unref();
  };
  const stopListening = onSignals(leave);
  const stopWatchingHangUp = onHangUp(terminal, () => leave(signals.SIGHUP));
  try {
    await ui.closed;
  } catch (thrown) {
    // Printed after the alternate screen has closed, or the message would disappear with it.
    terminal.stderr.write(
      `hpcha-tui: the console failed: ${thrown instanceof Error ? thrown.stack : String(thrown)}\n`,
    );
    exitCode = 70;
  } finally {
    stopReporting();
    stopRedrawing();
    for (const stop of stopFeeding) stop();
    for (const {effects} of sites) effects.close();
    front.store.close();
    stopListening();
    stopWatchingHangUp();
  }
  for (const {store} of sites) printProgress(store, terminal);
  return exitCode;
}

/** With several clusters, the console opens on their list. Their status is refreshed on every tick and every change. */
function reportSites(front: SiteFront, several: boolean): () => void {
  front.reportSites();
  const emptyExtent = {items: null, last: 0, page: 1};
  if (several) front.store.dispatch({type: 'command', id: 'sites', at: front.store.current().now, extent: emptyExtent});
  const telling = setInterval(() => front.reportSites(), tickMs);
  return () => clearInterval(telling);
}

/**
 * Output for one size may arrive after the terminal has been resized again. Ink does not know about those leftovers and
 * would never erase them, so the whole screen is redrawn once the size is stable.
 */
function redrawAfterResize(stdout: NodeJS.WriteStream, isStalled: () => boolean, redraw: () => void): () => void {
  let timer: NodeJS.Timeout | undefined;
  const redrawUnlessStalled = (): void => {
    if (isStalled()) schedule();
    else redraw();
  };
  const schedule = (): void => {
    clearTimeout(timer);
    timer = setTimeout(redrawUnlessStalled, resizeSettlesMs);
  };
  stdout.on('resize', schedule);
  return () => {
    stdout.off('resize', schedule);
    clearTimeout(timer);
  };
}

function terminalSize(stdout: NodeJS.WriteStream): {readonly columns: number; readonly rows: number} {
  return {columns: stdout.columns ?? 80, rows: stdout.rows ?? 24};
}

/** Dispatches ticks, terminal sizes and judgements as events until the returned function is called. */
function feed(site: OpenSite, {stdout}: ConsoleTerminal): () => void {
  const resized = (): void => site.store.dispatch({type: 'resized', ...terminalSize(stdout)});
  stdout.on('resize', resized);
  const stopFeeding = feedSite(site);
  return () => {
    stdout.off('resize', resized);
    stopFeeding();
  };
}

export function onSignals(leave: (exitCode: number) => void): () => void {
  const listeners = Object.entries(signals).map(([signal, code]) => ({signal, listener: () => leave(code)}));
  for (const {signal, listener} of listeners) process.on(signal, listener);
  return () => {
    for (const {signal, listener} of listeners) process.off(signal, listener);
  };
}

/** After a hang-up, every write to the terminal fails. That is a normal exit rather than an error. */
function onHangUp({stdin, stdout, stderr}: ConsoleTerminal, leave: () => void): () => void {
  let open = true;
  const onError = (): void => {
    if (open) leave();
  };
  // A hang-up may first appear as the signal, a failed write or a failed read (EIO).
  stdin.on('error', onError);
  stdout.on('error', onError);
  stderr.on('error', onError);
  return () => {
    // The listeners stay installed, because the final output may still fail after the console has closed.
    open = false;
  };
}

/** Quitting never stops a run, so this prints how to attach to it again. */
export function printProgress(store: Store, terminal: Pick<ConsoleTerminal, 'stderr'>): void {
  const runId = runInProgress(store.current());
  if (runId !== null) terminal.stderr.write(`run ${runId} continues: hpcha-tui runs attach ${runId}\n`);
}
