// Keeps waiting alerts with their destination when `alerts.channels` changes. Entries and claims refer to a channel by
// its position, so the stored outbox and every replica also list the destination that each position stood for.

import {createHash} from 'node:crypto';
import type {AppDeps} from '../app/web-app.ts';
import {ifGiven} from '../settings.ts';
import type {Channel} from './alert.ts';

/** One ID for each channel. It is too short to confirm a guess of a secret URL. */
export function readDestinations(channels: readonly Channel[], credential: AppDeps['credential']): Promise<string[]> {
  return Promise.all(
    channels.map(async ({type, smtp_host, to, command}, index) => {
      // The credential of a mail channel is its password, which does not decide where the mail goes.
      const names = type === 'email' ? [] : ([`alert_${index}`, `alert_${index}_body`] as const);
      const secrets = await Promise.all(names.map(async (name) => (await ifGiven(credential(name)))?.reveal()));
      const destination = JSON.stringify([type, smtp_host, to, command, secrets]);
      return createHash('sha256').update(destination).digest('hex').slice(0, 6);
    }),
  );
}

/**
 * Translates positions in the list `from` to positions in the list `to`. A destination that is gone hands its alerts to
 * a new one, which is usually its corrected form, and never to one that has alerts of its own.
 */
export function moveToChannels<T extends {readonly channel: number}>(
  items: readonly T[],
  from: readonly string[] | undefined,
  to: readonly string[],
): readonly T[] {
  if (from === undefined) return items;
  const free = new Set(to.keys());
  const take = (matches: (position: number) => boolean): number | undefined => {
    const position = [...free].find(matches);
    if (position !== undefined) free.delete(position);
    return position;
  };
  const positions = from
    .map((destination) => take((position) => to[position] === destination))
    .map((position) => position ?? take(() => true));
  return items.flatMap((item) => {
    const channel = positions[item.channel];
    return channel === undefined ? [] : [{...item, channel}];
  });
}
