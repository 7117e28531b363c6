// The plan hash of versions that still hashed titles. It proves that an old run log is read back exactly as written.

import {createHash} from 'node:crypto';
import {isRecord} from '../../../src/base/core/json.ts';
import type {Plan} from '../../../src/base/core/plan.ts';

/** Only for plans that are too small to be packed. */
export function hashWithTitles({action, stages, steps, decidedBy}: Plan): string {
  const json = JSON.stringify({action, stages, steps, decidedBy}, (_key, value: unknown) =>
    isRecord(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value,
  );
  return createHash('sha256').update(json).digest('hex').slice(0, 16);
}
