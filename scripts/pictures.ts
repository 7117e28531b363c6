// `npm run pictures -- --name LAB`: takes the console pictures of the README on a deployed, healthy lab. One controller
// is powered off and on again.

import {mkdirSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {parseArgs} from 'node:util';
import {openLab} from '../src/lab/handle.ts';
import type {WatchedConsole} from './bench/watched-console.ts';
import {isGreen, watchConsole} from './bench/watched-console.ts';
import {gridSvg} from './screenshot/grid-svg.ts';
import {withSampleJobs} from './screenshot/sample-jobs.ts';

const {values} = parseArgs({
  options: {name: {type: 'string', default: 'lab'}, out: {type: 'string', default: 'docs/pictures'}},
});
const size = {columns: 110, rows: 32};
const program = 'bin/hpcha-tui';
const timeoutMs = 180_000;

/** Waits until the screen matches and has stopped changing. */
async function settled(ui: WatchedConsole, wanted: RegExp | ((screen: string) => boolean)): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    await ui.see(wanted, Math.max(1, deadline - performance.now()));
    const before = ui.screen();
    await new Promise((resolve) => setTimeout(resolve, 800));
    if (ui.screen() === before || performance.now() > deadline) return;
  }
}

function take(ui: WatchedConsole, name: string, title: string): void {
  const file = path.join(values.out, `${name}.svg`);
  writeFileSync(file, gridSvg(ui.buffer(), size.columns, size.rows, title));
  console.error(file);
}

async function withConsole(argv: readonly string[], use: (ui: WatchedConsole) => Promise<void>): Promise<void> {
  // A fresh state directory keeps earlier alerts and runs out of the picture.
  const state = mkdtempSync(path.join(tmpdir(), 'hpcha-pictures-'));
  const ui = watchConsole(program, argv, {...size, env: {XDG_STATE_HOME: state}});
  try {
    await use(ui);
  } finally {
    await ui.close();
    rmSync(state, {recursive: true, force: true});
  }
}

mkdirSync(values.out, {recursive: true});
const lab = await openLab(values.name);

async function takeHealthy(ui: WatchedConsole): Promise<void> {
  await settled(ui, (screen) => isGreen(screen) && /[2-9] running/.test(screen));
  take(ui, 'overview', 'The overview of a healthy cluster');
  ui.press('J');
  await settled(ui, /RUNNING[\s\S]*FAILED/);
  take(ui, 'jobs', 'The queue, with the reason why each job waits');
  ui.press('\x1b');
  await settled(ui, /glusterfs/);
  ui.press('2');
  await settled(ui, (screen) => /mariadb/.test(screen) && /Synced/.test(screen) && !/not evaluated/.test(screen));
  take(ui, 'galera', 'Galera: state, members and flow control of every controller');
  ui.press('p');
  await settled(ui, /glusterfs[\s\S]*mariadb[\s\S]*keepalived/);
  ui.press('a');
  ui.press('\r');
  // Reading every controller and previewing each step takes a while.
  await settled(ui, /\d+ steps · /);
  // On an up-to-date cluster no step would change anything, so show all steps.
  if (/ 0 would change/.test(ui.screen())) ui.press('a');
  await settled(ui, /\d+ steps · /);
  take(ui, 'plan', 'A plan shows what each step would change before it runs');
  ui.press('\x1b');
  await new Promise((resolve) => setTimeout(resolve, 300));
  ui.press('\x1b');
  await new Promise((resolve) => setTimeout(resolve, 300));
  ui.press('L');
  await settled(ui, /3 of 3 controllers connected/);
  take(ui, 'logs', 'The merged log of all controllers');
}

async function takeControllerOff(ui: WatchedConsole): Promise<void> {
  await settled(ui, isGreen);
  const owner = /VIP \S+ on (\S+)/.exec(ui.screen())?.[1];
  if (owner === undefined) throw new Error(`no controller holds the VIP:\n${ui.screen()}`);
  await lab.poweroff(owner);
  try {
    // Wait until every service has failed over.
    await settled(
      ui,
      (screen) =>
        /2 of 3 reachable/.test(screen) &&
        /services are available/i.test(screen) &&
        /▲ warning/.test(screen.split('\n')[0] ?? ''),
    );
    take(ui, 'controller-off', 'The VIP owner has lost power, and the services have failed over');
  } finally {
    await lab.poweron(owner);
  }
  await ui.see(isGreen, timeoutMs);
}

await withSampleJobs(lab, async () => {
  await withConsole(['--config', lab.config], takeHealthy);
  await withConsole(['--watch', '--config', lab.config], takeControllerOff);
});

await withConsole(['replay', 'examples/failover.hpcha'], async (ui) => {
  await settled(ui, /REPLAY/);
  ui.press(' ');
  for (let step = 0; step < 40 && !/2 of 3 reachable/.test(ui.screen()); step += 1) {
    ui.press('>');
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  await settled(ui, /2 of 3 reachable[\s\S]*REPLAY paused/);
  take(ui, 'replay', 'A recorded failover, played again');
});
