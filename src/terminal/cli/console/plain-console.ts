// The plain console, for screen readers and simple terminals. It prints changes as lines and reads commands as lines.

import {createInterface} from 'node:readline';
import type {Readable} from 'node:stream';
import type {CommandId} from '../../../base/core/command.ts';
import type {Language} from '../../../base/core/message.ts';
import type {Plan} from '../../../base/core/plan.ts';
import {type ConsoleState, topLayer} from '../../state/console-state.ts';
import type {Layer} from '../../state/layers.ts';
import {eventLines} from '../run/event-lines.ts';
import type {ConsoleSite, RunConsoleOptions} from './console-site.ts';
import {feedSite, openSite, type SiteTargets, tickMs} from './open-site.ts';
import {onSignals} from './run-console.ts';
import {siteFront} from './sites.ts';

export type PlainConsoleOptions = Pick<RunConsoleOptions, 'sites' | 'mode' | 'choice'> & {
  readonly input: Readable;
  readonly print: (text: string) => void;
};

/** Resolves to the exit code: 0 after `quit` or the end of input, and 128+n after a signal. */
export async function runPlainConsole(options: PlainConsoleOptions): Promise<number> {
  const {changeLines, pageLines} = await import('../../../views/plain-lines.ts');
  const {makeStyle} = await import('../../../views/kit/style.ts');
  const style = makeStyle({...options.choice, theme: 'mono'});
  const report = (lines: readonly string[]): void => {
    for (const line of lines) options.print(`${line}\n`);
  };
  const ended = Promise.withResolvers<number>();
  const targets: SiteTargets = {
    quit: () => ended.resolve(0),
    redraw: () => undefined,
    ring: (text) => report([text]),
    enterSite: (name) => front.enter(name),
  };
  const settings = {
    choice: options.choice,
    mode: options.mode,
    size: {columns: 160, rows: 300},
    isStalled: () => false,
  };
  const [firstSite, ...otherSites] = options.sites.map((site) => withRunLines(site, report, style.language));
  if (firstSite === undefined) return 0;
  const first = openSite(firstSite, settings, targets);
  const sites = [first, ...otherSites.map((site) => openSite(site, settings, targets))];
  const front = siteFront(first, sites.slice(1));
  let announced = front.store.current();
  let items: readonly string[] = [];
  const showPage = (): void => {
    const page = pageLines(front.store.current(), style);
    items = page.items;
    report([...page.lines, ...promptLines(front.store.current(), style.text('plain.confirm'))]);
  };
  const announce = (): void => {
    const now = front.store.current();
    // Changes are not announced across clusters. A problem in one would be reported as resolved just because the other
    // is healthy.
    if (announced.summary.cluster === now.summary.cluster) report(changeLines(announced, now, style));
    const isNewPage = pageIdentity(announced) !== pageIdentity(now);
    announced = now;
    if (isNewPage) showPage();
  };
  const stopListening = onSignals((code) => ended.resolve(code));
  const stopFeeding = sites.map(feedSite);
  front.store.subscribe(announce);
  const reportTimer = setInterval(() => front.reportSites(), tickMs);
  const lines = createInterface({input: options.input, terminal: false});
  lines.on('line', (line) => {
    const at = front.store.current().now;
    const command = (id: CommandId, item?: string): void =>
      front.store.dispatch({
        type: 'command',
        id,
        at: Math.max(at, first.deps.now().at),
        extent: {items: item === undefined ? null : [item], last: 0, page: 1},
      });
    handleLine(line.trim(), {state: front.store.current(), items, command, showPage, front});
  });
  lines.on('close', () => ended.resolve(0));
  report([style.text('plain.welcome')]);
  try {
    return await ended.promise;
  } finally {
    stopListening();
    clearInterval(reportTimer);
    lines.close();
    for (const stop of stopFeeding) stop();
    for (const {effects} of sites) effects.close();
    front.store.close();
  }
}

/** Prints the events of the followed run in the same form as the command line. */
function withRunLines(site: ConsoleSite, report: (lines: readonly string[]) => void, language: Language): ConsoleSite {
  const {deps} = site;
  return {
    ...site,
    deps: {
      ...deps,
      attachRun(runId, listener, failed) {
        let plan: Plan | null = null;
        return deps.attachRun(
          runId,
          (event) => {
            if (event.type === 'run-started') plan = event.plan;
            report(eventLines(event, plan, {verbose: false, language}));
            listener(event);
          },
          failed,
        );
      },
    },
  };
}

type LineContext = {
  readonly state: ConsoleState;
  readonly items: readonly string[];
  command(id: CommandId, item?: string): void;
  showPage(): void;
  readonly front: ReturnType<typeof siteFront>;
};

/** A line answers an open prompt, opens an item by its number, or is a command. */
function handleLine(line: string, {state, items, command, showPage, front}: LineContext): void {
  const layer = topLayer(state);
  const {store} = front;
  if (layer.kind === 'confirm' || layer.kind === 'field' || layer.kind === 'acknowledge') {
    if (line === 'back') command('back');
    else {
      command('erase-all');
      store.dispatch({type: 'typed', text: line, at: state.now});
      command(layer.kind === 'confirm' ? 'submit' : 'accept');
    }
    return;
  }
  const item = /^\d+$/.test(line) ? items[Number(line) - 1] : undefined;
  const answer = asksYesOrNo(layer) ? answers[line.toLowerCase()] : undefined;
  if (answer !== undefined) command(answer);
  else if (line === 'back' || line === 'b') command('back');
  else if (line === '') showPage();
  else if (item !== undefined) command('open', item);
  else store.dispatch({type: 'line-read', line, meaning: front.read(line)});
}

const answers: Readonly<Record<string, CommandId>> = {y: 'yes', yes: 'yes', n: 'back', no: 'back'};

function asksYesOrNo({kind}: Layer): boolean {
  return ['operate', 'plan', 'cancel', 'quit', 'attach'].includes(kind);
}

/** The prompt to print after a confirmation dialog. Lists print their own instructions. */
function promptLines(state: ConsoleState, confirm: string): readonly string[] {
  const layer = topLayer(state);
  return layer.kind === 'confirm' ? [confirm] : [];
}

/** Changes whenever the page must be printed again: for another layer, plan status or field. */
function pageIdentity(state: ConsoleState): string {
  const layer = topLayer(state);
  const more =
    layer.kind === 'plan' ? layer.status.kind : layer.kind === 'confirm' ? `${layer.field} ${layer.fault ?? ''}` : '';
  return `${state.summary.cluster} ${state.layers.length} ${layer.kind} ${more}`;
}
