// Puts the expected wait of a partition into words, rounded as coarsely as an estimate deserves.

import type {PartitionCapacity} from '../../shared/api/capacity.ts';
import type {Say} from '../../shared/words/use-words.tsx';

export function waitText({up, wait}: Pick<PartitionCapacity, 'up' | 'wait'>, say: Say): string {
  if (!up) return say('mine.wait.closed');
  if (wait === null || wait.seconds === null) return say('mine.wait.unknown');
  if (wait.seconds === 0) return say('mine.wait.none');
  return say(wait.isPartial ? 'mine.wait.partial' : 'mine.wait.about', {time: roughTime(wait.seconds, say)});
}

function roughTime(seconds: number, say: Say): string {
  const minutes = Math.ceil(seconds / 60);
  if (minutes < 90) return say('mine.minutes', {count: minutes});
  const hours = Math.round(minutes / 60);
  return hours < 48 ? say('mine.hours', {count: hours}) : say('mine.days', {count: Math.round(hours / 24)});
}
