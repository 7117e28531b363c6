// The console at 80x24 beside the smallest Ink program: first picture, keys, idleness, faults, memory.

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

export async function screenFigures(lab: Lab): Promise<void> {
  await bundle({
    entry: 'scripts/bench/floor-list.tsx',
    name: 'floor',
    outdir: 'dist/bench',
    split: false,
    compact: true,
    plainInk: true,
  });
  const state = mkdtempSync(join(tmpdir(), 'hpcha-bench-'));
  const options = {
    columns: 80,
    rows: 24,
    env: {XDG_STATE_HOME: state, NODE_COMPILE_CACHE: state, NODE_ENV: 'production'},
  };
  const openOurs = () => watchConsole('bin/hpcha-tui', ['--watch', '--config', lab.config], options);
  const openFloor = () => watchConsole(process.execPath, ['dist/bench/floor.mjs'], options);
  const starts = [];
  for (let round = 0; round < 7; round += 1)
    starts.push({ours: await firstPicture(openOurs()), floor: await firstPicture(openFloor())});
  row({
    what: 'first picture / Ink list',
    value: quantile(starts.map(({ours}) => ours.ms)),
    unit: 'ms',
    floor: quantile(starts.map(({floor}) => floor.ms)),
    times: 1.6,
  });
  const inkMiB = quantile(starts.map(({floor}) => floor.mib));
  row({
    what: 'memory then / Ink list',
    value: quantile(starts.map(({ours}) => ours.mib)),
    unit: 'MiB',
    floor: inkMiB,
    most: 100,
  });
  const [ui, list] = [openOurs(), openFloor()];
  try {
    await ui.see(isGreen, 180_000);
    await measure('keys', () => keys(ui, list));
    await measure('idle', () => idle(ui));
    row({what: 'memory, connected / Ink list', value: ui.rssMiB(), unit: 'MiB', floor: inkMiB, most: 150});
    await faults(ui, lab);
  } finally {
    await Promise.all([ui.close(), list.close()]);
    rmSync(state, {recursive: true});
  }
}

async function firstPicture(ui: WatchedConsole) {
  try {
    return {ms: await ui.see(/q quit/, 60_000), mib: ui.rssMiB()};
  } finally {
    await ui.close();
  }
}

/** By the cursor, and always away from the first row or back to it: any other change of the screen is not the key's. */
async function keys(ours: WatchedConsole, floor: WatchedConsole): Promise<void> {
  const press = async (ui: WatchedConsole, first: RegExp): Promise<number> => {
    await pause(40);
    const [before, since] = [cursorOn(ui.screen()), performance.now()];
    ui.press(first.test(before ?? '') ? '\x1b[B' : '\x1b[A');
    return ui.see((screen) => cursorOn(screen) !== before, 30_000, since);
  };
  const times = [];
  for (let round = 0; round < 120; round += 1)
    times.push([await press(ours, /glusterfs/), await press(floor, /row 0/)] as const);
  row({
    what: 'key to screen, p95 / Ink list',
    value: quantile(
      times.map(([ms]) => ms),
      0.95,
    ),
    unit: 'ms',
    floor: quantile(
      times.map(([, ms]) => ms),
      0.95,
    ),
    times: 2,
  });
}

async function idle(ui: WatchedConsole): Promise<void> {
  const top = watchConsole('top', [], {columns: 80, rows: 24});
  // V8 still compiles what the keys made hot, and then shrinks its heap once.
  await pause(30_000);
  const [cpu, topCpu, {pieces}] = [ui.cpuMs(), top.cpuMs(), ui.written()];
  await pause(60_000);
  row({what: 'idle: writes in a minute', value: ui.written().pieces - pieces, unit: '', most: 0});
  row({
    what: 'idle: share of a core / top',
    value: (ui.cpuMs() - cpu) / 600,
    unit: '%',
    floor: (top.cpuMs() - topCpu) / 600,
    most: 1,
  });
  await top.close();
}

/** From the moment at which the machine gives the order: it has this one's clock. */
async function faults(ui: WatchedConsole, lab: Lab): Promise<void> {
  const shownAfter = async (host: string, order: string, shows: (screen: string) => boolean): Promise<number> => {
    const [{stdout}, at] = await Promise.all([
      lab.ssh(host, `date +%s%3N; ${order}`, {timeoutMs: 60_000}),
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
