// The shipped recording of a real failover, played by the built program in a real terminal: no cluster, no rights.

import {statSync} from 'node:fs';
import path from 'node:path';
import {afterEach, describe, expect, it} from 'vitest';
import {projectRoot} from '../../scripts/build/bundle.ts';
import type {ScreenTest} from './terminal.ts';
import {openScreen} from './terminal.ts';

const example = path.join(projectRoot, 'examples/failover.hpcha');
const program = path.join(projectRoot, 'bin/hpcha-tui');
let screen: ScreenTest | undefined;

afterEach(() => {
  screen?.close();
  screen = undefined;
});

/** Each key waits for its picture. */
async function pressUntil(on: ScreenTest, key: string, wanted: RegExp) {
  const place = (lines: readonly string[]) => lines.find((line) => line.includes('REPLAY'));
  while (!wanted.test(on.grid().join('\n'))) {
    const before = on.grid().join('\n');
    on.press(key);
    await on.see((lines) => lines.join('\n') !== before && place(lines) !== undefined);
  }
}

describe('the recorded failover', () => {
  it('is small enough to be shipped', () => {
    expect(statSync(example).size).toBeLessThan(300 * 1024);
  });

  it('shows the controller that is lost, goes back to before it, and to its end where all is well', async () => {
    screen = await openScreen({command: [program, 'replay', example], columns: 120, rows: 34});
    await screen.see(/✔ ok[\s\S]*REPLAY 1x/, 30_000);
    screen.press(' ');
    await screen.see(/REPLAY paused/);
    await pressUntil(screen, '>', /2 of 3 reachable/);
    await screen.see(/▲ warning[\s\S]*2 of 3 reachable[\s\S]*stale/);
    // One by one: several characters at once are taken for pasted text, which is never a key.
    await pressUntil(screen, '[', /✔ ok[\s\S]*3 controllers/);
    await pressUntil(screen, ']', /2 of 3 reachable/);
    await pressUntil(screen, ']', /✔ ok[\s\S]*3 controllers/);
    const last = await screen.see(/✔ ok[\s\S]*3 controllers[\s\S]*REPLAY paused/);
    expect(last).toHaveLength(34);
  });

  it('can be looked at everywhere, and offers nothing that would change a cluster', async () => {
    screen = await openScreen({command: [program, 'replay', '--speed', '64', example], columns: 120, rows: 34});
    await screen.see(/WATCH ONLY[\s\S]*REPLAY/, 30_000);
    await screen.see(/REPLAY paused/, 30_000);
    screen.press('2');
    await screen.see(/mariadb[\s\S]*Synced/);
    screen.press('o');
    await screen.see(/--watch|watch/i);
    screen.press('q');
    expect(await screen.exited).toBe(0);
  });

  it('is told in lines where there is no terminal', async () => {
    screen = await openScreen({
      command: ['sh', '-c', `${program} replay ${example} --json | cat`],
      columns: 200,
      rows: 60,
    });
    await screen.exited;
    const told: {readonly schema: number; readonly events: readonly {readonly kind: string}[]} = JSON.parse(
      screen.output(),
    );
    expect(told.schema).toBe(1);
    expect(told.events.map(({kind}) => kind)).toEqual(expect.arrayContaining(['verdict', 'vip', 'reach', 'cell']));
  });
});
