// Severity levels, as in Nagios, and how several levels combine into one.

export const levels = ['ok', 'warning', 'critical', 'unknown'] as const;

/**
 * `unknown` is never treated as ok, because a failed probe is not evidence of health. The exit codes are 0–3 in this
 * order.
 */
export type Level = (typeof levels)[number];

/** A finding can also be `info`, which never affects a verdict. */
export type FindingLevel = Level | 'info';

/** A cell of the overview can also be `none`, if the service is not enabled or not deployed on that controller. */
export type CellLevel = Level | 'none';

const weight: Readonly<Record<FindingLevel | 'none', number>> = {
  critical: 4,
  unknown: 3,
  warning: 2,
  ok: 1,
  info: 0,
  none: 0,
};

/** The worst of the given levels: critical > unknown > warning > ok. An empty input gives ok. */
export function worstLevel(given: Iterable<FindingLevel | 'none'>): Level {
  let worst: Level = 'ok';
  for (const level of given) {
    if (level !== 'info' && level !== 'none' && weight[level] > weight[worst]) worst = level;
  }
  return worst;
}

/** Sorts the worst level first and `info` last. */
export function compareLevels(a: FindingLevel, b: FindingLevel): number {
  return weight[b] - weight[a];
}

/** The exit code of a status check. */
export function exitCodeForLevel(level: Level): 0 | 1 | 2 | 3 {
  return ({ok: 0, warning: 1, critical: 2, unknown: 3} as const)[level];
}
