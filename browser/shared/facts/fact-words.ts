// Formats a fact's title and value with the same wording and units as the console.

import type {Language} from '../../../src/base/core/message.ts';
import {formatAge, formatBytes, formatCount, formatDuration} from '../../../src/base/core/quantity.ts';
import {textIfAny, textOf} from '../words/catalogue.ts';

export type Fact = string | number | boolean | null;

/** Tries `fact.redis.lag`, then `fact.lag`, and finally splits the key, so `lastCommitted` becomes `last committed`. */
export function factTitle(service: string, key: string, language: Language): string {
  // The facts of a controller's second Redis instance have the same names, with a prefix.
  if (key.startsWith('second.')) {
    return textOf(language, 'fact.second', {title: factTitle(service, key.slice('second.'.length), language)});
  }
  return textIfAny(language, `fact.${service}.${key}`) ?? textIfAny(language, `fact.${key}`) ?? asWords(key);
}

/** The unit suffix is removed, because the unit is shown with the value. */
function asWords(key: string): string {
  return key
    .replace(/(Bytes|_bytes|Percent|_percent|Seconds|_seconds|Ms|_ms)$/, '')
    .replace(/[_.]/g, ' ')
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .toLowerCase();
}

/** An unknown value is shown as a dash. */
export function factValue(key: string, value: Fact | undefined, language: Language): string {
  if (value === undefined || value === null || value === '') return '–';
  if (typeof value === 'boolean') return textOf(language, value ? 'fact-value.yes' : 'fact-value.no');
  // Sequence numbers are 64-bit and arrive as strings. Their digits are grouped like those of other counts.
  if (typeof value === 'string') return /^\d{5,}$/.test(value) ? value.replace(/\B(?=(\d{3})+(?!\d))/g, ' ') : value;
  return withUnit(key, value);
}

function withUnit(key: string, value: number): string {
  if (/_?bytes$/i.test(key)) return formatBytes(value);
  if (/_?percent$/i.test(key)) return `${formatCount(Math.round(value * 10) / 10)} %`;
  if (/(_ms|Ms)$/.test(key)) return `${formatCount(Math.round(value * 100) / 100)} ms`;
  if (/age_?seconds$/i.test(key)) return formatAge(value * 1000);
  if (/_?seconds$/i.test(key)) return formatDuration(value * 1000);
  return formatCount(Math.round(value * 100) / 100);
}
