// Decides which quota a directory has, and when it needs attention.

import type {DirectoryUsage, Quotas} from './disk-usage.ts';

/** From this share of its quota on, a directory is reported. */
export const quotaWarningPercent = 90;

export function quotaOf(quotas: Quotas | null, {kind, name}: Pick<DirectoryUsage, 'kind' | 'name'>): number | null {
  if (quotas === null) return null;
  const named = kind === 'user' ? quotas.users : quotas.groups;
  if (Object.hasOwn(named, name)) return named[name] ?? null;
  return kind === 'user' ? quotas.default : null;
}

export function quotaPercent({bytes, quotaBytes}: DirectoryUsage): number | null {
  return bytes === null || quotaBytes === null ? null : Math.floor((100 * bytes) / quotaBytes);
}

export function isFilling(directory: DirectoryUsage): boolean {
  return (quotaPercent(directory) ?? 0) >= quotaWarningPercent;
}

export function hasWrongLimit({enforcedBytes, quotaBytes}: DirectoryUsage): boolean {
  return enforcedBytes !== undefined && enforcedBytes !== quotaBytes;
}

const sizePattern = /^([1-9]\d{0,5}(?:\.\d{1,3})?) ?([MGT])(?:i?B)?$/;

/** Returns null for a text that is no size. */
export function bytesOf(text: string): number | null {
  const [, amount, unit] = sizePattern.exec(text) ?? [];
  return unit === undefined ? null : Math.round(Number(amount) * 1024 ** (2 + 'MGT'.indexOf(unit)));
}

type Sizes = Readonly<Record<string, string>> | undefined;
type GivenQuotas = {readonly default?: string | undefined; readonly users?: Sizes; readonly groups?: Sizes};

export function quotasInBytes({default: fallback, users, groups}: GivenQuotas): Quotas {
  const inBytes = (sizes: Sizes = {}) =>
    Object.fromEntries(Object.entries(sizes).map(([name, text]) => [name, bytesOf(text)]));
  return {schema: 1, default: bytesOf(fallback ?? ''), users: inBytes(users), groups: inBytes(groups)};
}
