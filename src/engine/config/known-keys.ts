// Looks up the keys of the current format in its JSON Schema.

import * as z from 'zod';
import type {KeyPath} from './message.ts';
import {clusterSchema} from './schema.ts';

let schema: Readonly<Record<string, unknown>> | undefined;

/** The JSON schema of the file, as `config schema` prints it and editors use it. */
export function jsonSchema(): Readonly<Record<string, unknown>> {
  schema ??= z.toJSONSchema(clusterSchema, {io: 'input'});
  return schema;
}

/**
 * The schema of the value at a path, or undefined if there is no such key. A list index selects the schema of the
 * items.
 */
export function schemaAt(path: KeyPath): unknown {
  return path.reduce<unknown>((node, part) => {
    if (typeof part === 'number')
      return alternatives(node)
        .map((each) => property(each, 'items'))
        .find(Boolean);
    return property(property(node, 'properties'), part) ?? extraProperty(node);
  }, jsonSchema());
}

/** Keys that the schema knows in the section at a path. */
export function knownKeys(path: KeyPath): readonly string[] {
  const properties = property(schemaAt(path), 'properties');
  return typeof properties === 'object' && properties !== null ? Object.keys(properties) : [];
}

/** The alternatives of a union, or the schema itself. */
export function alternatives(node: unknown): readonly unknown[] {
  const several = property(node, 'anyOf');
  return Array.isArray(several) ? several : [node];
}

/** The schema of the values in a section with arbitrary keys, such as `environment`. */
function extraProperty(node: unknown): unknown {
  const extra = property(node, 'additionalProperties');
  return typeof extra === 'object' ? extra : undefined;
}

export function property(node: unknown, key: string): unknown {
  return typeof node === 'object' && node !== null && Object.hasOwn(node, key) ? Reflect.get(node, key) : undefined;
}
