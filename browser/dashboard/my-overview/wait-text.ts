// Puts the expected wait of a partition into words, rounded as coarsely as an estimate deserves.

import type {PartitionCapacity} from '../../shared/api/capacity.ts';
import type {Translate} from '../../shared/words/use-words.tsx';

export function waitText({up, wait}: Pick<PartitionCapacity, 'up' | 'wait'>, t: Translate): string {
  if (!up) return t('mine.wait.closed');
  if (wait === null || wait.seconds === null) return t('mine.wait.unknown');
  if (wait.seconds === 0) return t('mine.wait.none');
  return t(wait.isPartial ? 'mine.wait.partial' : 'mine.wait.about', {time: roughTime(wait.seconds, t)});
}

function roughTime(seconds: number, t: Translate): string {
  const minutes = Math.ceil(seconds / 60);
  if (minutes < 90) return t('mine.minutes', {count: minutes});
  const hours = Math.round(minutes / 60);
  return hours < 48 ? t('mine.hours', {count: hours}) : t('mine.days', {count: Math.round(hours / 24)});
}
