// What the helpers of the bricks share: their settings, their output and their pace.

import {sleep} from '../../base/system/sleep.ts';
import type {Pace} from './first-difference.ts';

export function setting(name: string): string {
  const value = process.env[name];
  if (value === undefined) throw new Error(`${name} is not set. Start this helper through its systemd unit.`);
  return value;
}

export function log(line: string): void {
  process.stdout.write(`${line}\n`);
}

/** The content of a file that lists paths, each followed by a NUL. */
export function listOf(entries: readonly {readonly path: string}[]): Buffer {
  return Buffer.from(entries.map(({path}) => `${path}\0`).join(''), 'latin1');
}

/** The bricks' processes do the reading, so a low priority of this process would not spare them. Pauses do. */
export function pace(isScheduled: boolean): Pace {
  let workingSince = performance.now();
  return {
    // The kernel caches a view's attributes for one second.
    awaitWrites: async () => void (await sleep(1_100)),
    rest: async () => {
      const workedMs = performance.now() - workingSince;
      if (!isScheduled || workedMs < 100) return;
      await sleep(2 * Math.min(workedMs, 1_000));
      workingSince = performance.now();
    },
  };
}

export class Superseded extends Error {}

const supersededCheckMs = 2_000;

/** A comparison must be repeated with a brick that returns, so the rest of it would only delay that brick's heal. */
export function untilSuperseded(
  inner: Pace,
  hasBrickReturned: () => Promise<boolean>,
  now: () => number = () => performance.now(),
): Pace {
  let checkedAt = now();
  return {
    ...inner,
    rest: async () => {
      await inner.rest();
      if (now() - checkedAt < supersededCheckMs) return;
      checkedAt = now();
      if (await hasBrickReturned()) throw new Superseded('A further brick has returned. The comparison starts again.');
    },
  };
}
