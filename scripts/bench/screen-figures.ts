// Measures the console at 80x24 against the smallest Ink program: first frame, keys, idle load, faults and memory.

import {mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {setTimeout as pause} from 'node:timers/promises';
import type {Lab} from '../../src/lab/handle.ts';
import {bundle} from '../build/bundle.ts';
import {measure, quantile, row} from './table.ts';
import {isGreen, type WatchedConsole, watchConsole} from './watched-console.ts';

const holderOn = (screen: string): string | undefined => /VIP \S+ on (server\d+)\s/.exec(screen)?.[1];
const cursorOn = (screen: string): string | undefined => /^ ?› (\w+ \d*)/m.exec(screen)?.[1];

/** Builds dist/bench/floor.mjs, the minimal Ink list. */
export async function buildBaseline(): Promise<void> {
  await bundle({
    entry: 'scripts/bench/floor-list.tsx',
    name: 'floor',
    outdir: 'dist/bench',
    split: false,
    compact: true,
    plainInk: true,
  });
}

export async function screenFigures(lab: Lab): Promise<void> {
  await buildBaseline();
  const state = mkdtempSync(join(tmpdir(), 'hpcha-bench-'));
  const options = {
    columns: 80,
    rows: 24,
    env: {XDG_STATE_HOME: state, NODE_COMPILE_CACHE: state, NODE_ENV: 'production'},
  };
  const openOurs = () => watchConsole('bin/hpcha-tui', ['--watch', '--config', lab.config], options);
  const openBaseline = () => watchConsole(process.execPath, ['dist/bench/floor.mjs'], options);
  const starts = [];
  for (let round = 0; round < 7; round += 1)
    starts.push({ours: await firstFrame(openOurs()), baseline: await firstFrame(openBaseline())});
  row({
    what: 'first frame / Ink list',
    value: quantile(starts.map(({ours}) => ours.ms)),
    unit: 'ms',
    baseline: quantile(starts.map(({baseline}) => baseline.ms)),
    times: 1.6,
  });
  const inkMiB = quantile(starts.map(({baseline}) => baseline.mib));
  row({
    what: 'memory then / Ink list',
    value: quantile(starts.map(({ours}) => ours.mib)),
    unit: 'MiB',
    baseline: inkMiB,
    most: 100,
  });
  const [ui, list] = [openOurs(), openBaseline()];
  try {
    await ui.see(isGreen, 180_000);
    await measure('keys', () => keyFigure('key to screen, p95 / Ink list', ui, list));
    await measure('idle', () => idle(ui));
    row({what: 'memory, connected / Ink list', value: ui.rssMiB(), unit: 'MiB', baseline: inkMiB, most: 150});
    await faults(ui, lab);
  } finally {
    await Promise.all([ui.close(), list.close()]);
    rmSync(state, {recursive: true});
  }
}

async function firstFrame(ui: WatchedConsole) {
  try {
    return {ms: await ui.see(/q quit/, 60_000), mib: ui.rssMiB()};
  } finally {
    await ui.close();
  }
}

/** Detects a key by the cursor moving off the first row or back to it, so that other screen changes are not counted. */
export async function keyFigure(what: string, ours: WatchedConsole, baseline: WatchedConsole): Promise<void> {
  await baseline.see(/q quit/, 60_000);
  const [ourFirst, baselineFirst] = [cursorOn(ours.screen()), cursorOn(baseline.screen())];
  const press = async (ui: WatchedConsole, first: string | undefined): Promise<number> => {
    await pause(40);
    const [before, since] = [cursorOn(ui.screen()), performance.now()];
    ui.press(before === first ? '\x1b[B' : '\x1b[A');
    return ui.see((screen) => cursorOn(screen) !== before, 30_000, since);
  };
  const times = [];
  for (let round = 0; round < 120; round += 1)
    times.push([await press(ours, ourFirst), await press(baseline, baselineFirst)] as const);
  row({
    what,
    value: quantile(
      times.map(([ms]) => ms),
      0.95,
    ),
    unit: 'ms',
    baseline: quantile(
      times.map(([, ms]) => ms),
      0.95,
    ),
    times: 2,
  });
}

async function idle(ui: WatchedConsole): Promise<void> {
  const top = watchConsole('top', [], {columns: 80, rows: 24});
  // Wait while V8 compiles the code that the keys made hot, and then shrinks its heap.
  await pause(30_000);
  const [cpu, topCpu, {pieces}] = [ui.cpuMs(), top.cpuMs(), ui.written()];
  await pause(60_000);
  row({what: 'idle: writes in a minute', value: ui.written().pieces - pieces, unit: '', most: 0});
  row({
    what: 'idle: share of a core / top',
    value: (ui.cpuMs() - cpu) / 600,
    unit: '%',
    baseline: (top.cpuMs() - topCpu) / 600,
    most: 1,
  });
  await top.close();
}

/** Measures from the moment the lab machine runs the command. It shares this host's clock. */
async function faults(ui: WatchedConsole, lab: Lab): Promise<void> {
  const shownAfter = async (host: string, command: string, shows: (screen: string) => boolean): Promise<number> => {
    const [{stdout}, at] = await Promise.all([
      lab.ssh(host, `date +%s%3N; ${command}`, {timeoutMs: 60_000}),
      ui.see(shows, 60_000).then(Date.now),
    ]);
    for (const {name} of (await lab.state()).machines)
      await lab.ssh(name, 'truncate -cs0 /var/log/hpcha/vrrp-events.log');
    await ui.see(isGreen, 180_000);
    return at - Number(stdout);
  };
  const holder = holderOn(ui.screen()) ?? '';
  const moved = await shownAfter(
    holder,
    'systemctl restart keepalived',
    (screen) => ![undefined, holder].includes(holderOn(screen)),
  );
  row({what: 'a moved VIP on the screen', value: moved, unit: 'ms', most: 1000});
  const killed = await shownAfter('server3', 'systemctl kill --signal=KILL mariadb', (screen) =>
    /^...mariadb .*[▲✖?]/m.test(screen),
  );
  row({what: 'a killed mariadbd on the screen', value: killed, unit: 'ms', most: 1000});
}
