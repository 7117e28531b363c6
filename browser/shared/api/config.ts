// The API for the cluster configuration, with its secrets masked. The portal does not depend on its keys.

import * as z from 'zod/mini';
import {isRecord} from '../../../src/base/core/json.ts';
import type {ApiRequest} from './call-api.ts';

export function getConfig(): ApiRequest<unknown> {
  return {
    path: '/api/monitoring/config',
    schema: z.transform((value) => (isRecord(value) && 'config' in value ? value['config'] : value)),
  };
}

export type ConfigRow = {readonly key: string; readonly value: string};

/** Flattens the configuration to one row per value, with keys such as `nodes.controllers[0].hostname`. */
export function configRows(value: unknown, key = ''): readonly ConfigRow[] {
  if (Array.isArray(value)) {
    if (value.length === 0) return [{key, value: '[]'}];
    return value.flatMap((one, index) => configRows(one, `${key}[${index}]`));
  }
  if (isRecord(value)) {
    return Object.entries(value).flatMap(([name, one]) => configRows(one, key === '' ? name : `${key}.${name}`));
  }
  return [{key, value: value === null || value === undefined ? '–' : String(value)}];
}
