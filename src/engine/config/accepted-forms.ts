// Normalises values before validation: `yes` for true, quoted numbers, Slurm's spellings, and a VIP with its prefix.

import type * as z from 'zod';
import {t} from '../../base/text/phrases.ts';
import {property} from './known-keys.ts';
import type {ConfigMessage, KeyPath} from './message.ts';
import {romanized} from './romanize.ts';
import {clusterSchema} from './schema.ts';
import {fromSlurmSpelling} from './slurm-spellings.ts';
import type {YamlSource} from './yaml-source.ts';
import {messageAt} from './yaml-source.ts';

export type Accepted = {readonly value: unknown; readonly messages: readonly ConfigMessage[]};

/** Converts only values whose meaning is unambiguous. The schema rejects the rest. */
export function acceptForms(given: unknown, source: YamlSource): Accepted {
  const value = normalised(given, [], source);
  const network = property(value, 'network');
  const messages: ConfigMessage[] = [];
  if (typeof network === 'object' && network !== null) {
    const own = prefixLength(property(network, 'vip_prefix'));
    const [address, prefix] = String(property(network, 'vip') ?? '').split('/');
    if (prefix !== undefined) {
      const length = prefixLength(prefix);
      if (own !== undefined && own !== length) {
        const what = t('the VIP has the prefix {prefix}, but vip_prefix is {other}', {
          prefix: `/${prefix}`,
          other: String(own),
        });
        messages.push(messageAt(source, ['network', 'vip'], 'error', what, t('specify the prefix in only one place')));
      }
      Object.assign(network, {vip: address, vip_prefix: own ?? length});
    } else if (own !== undefined) Object.assign(network, {vip_prefix: own});
  }
  nameForSlurm(value);
  return {value, messages};
}

/** Returns a deep copy, which the caller may modify. */
function normalised(given: unknown, path: KeyPath, source: YamlSource): unknown {
  const value = fromSlurmSpelling(given, path);
  // Variables stay text. One without a value is empty, which is an error only where it is used.
  if (path[0] === 'environment' && path.length > 1) return value ?? '';
  if (Array.isArray(value)) return value.map((inner: unknown, index) => normalised(inner, [...path, index], source));
  if (typeof value === 'object' && value !== null) {
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [key, normalised(inner, [...path, key], source)]),
    );
  }
  if (value === null || value === undefined) return value;
  const types = new Set(typesAt(clusterSchema, path));
  if (typeof value === 'string') return fromText(value, types);
  if (types.has(typeof value) || types.has(value) || !types.has('string')) return value;
  // A password such as 0123 is not a number, and keeps its leading zero.
  return source.written(path) ?? String(value);
}

const booleanWords: Readonly<Record<string, boolean>> = {
  yes: true,
  on: true,
  true: true,
  no: false,
  off: false,
  false: false,
};

function fromText(text: string, types: ReadonlySet<unknown>): unknown {
  const plain = text.trim();
  const flag = booleanWords[plain.toLowerCase()];
  if (flag !== undefined && (types.has('boolean') || types.has(flag))) return flag;
  if (types.has('string') || !types.has('number') || !/^-?\d+(\.\d+)?$/.test(plain)) return text;
  return Number(plain);
}

/**
 * The types that the schema accepts at a path: `string`, `number`, `boolean`, or a literal `true` or `false`. This
 * walks zod's internal tree, because generating the JSON Schema takes longer than validating a file.
 */
function typesAt(schema: z.core.$ZodType | undefined, path: KeyPath): readonly unknown[] {
  if (schema === undefined) return [];
  const {def} = (schema as z.core.$ZodTypes)._zod;
  if ('innerType' in def) return typesAt(def.innerType, path);
  if (def.type === 'pipe') return typesAt(def.in._zod.def.type === 'transform' ? def.out : def.in, path);
  if (def.type === 'union') return def.options.flatMap((each) => typesAt(each, path));
  const [key, ...rest] = path;
  if (key === undefined)
    return def.type === 'literal'
      ? def.values.map((each) => (typeof each === 'boolean' ? each : typeof each))
      : [def.type === 'enum' ? 'string' : def.type];
  if (def.type === 'object') return typesAt(Object.hasOwn(def.shape, key) ? def.shape[key] : def.catchall, rest);
  return typesAt(def.type === 'array' ? def.element : def.type === 'record' ? def.valueType : undefined, rest);
}

/** Accepts `24`, `/24` and `255.255.255.0`. Any other value is returned unchanged. */
function prefixLength(written: unknown): unknown {
  const text = typeof written === 'string' ? written.trim().replace(/^\//, '') : written;
  if (typeof text !== 'string') return text;
  if (/^\d{1,2}$/.test(text)) return Number(text);
  const bits = text
    .split('.')
    .map((part) => Number(part).toString(2).padStart(8, '0'))
    .join('');
  return /^1+0*$/.test(bits) && bits.length === 32 ? bits.replace(/0+$/, '').length : written;
}

/** A cluster may have a Korean name, but Slurm's cluster name must be ASCII. */
function nameForSlurm(value: unknown): void {
  const name = property(property(value, 'cluster'), 'name');
  const slurm = property(value, 'slurm') ?? {};
  if (typeof name !== 'string' || typeof value !== 'object' || value === null || typeof slurm !== 'object') return;
  if (/^[\x20-\x7e]*$/.test(name)) return;
  const slurmName = property(slurm, 'cluster_name') === undefined ? romanized(name) : undefined;
  // macOS stores Hangul decomposed. Normalising it makes the name identical on every system.
  Object.assign(value, {cluster: {name: name.trim().normalize('NFC')}});
  if (slurmName !== undefined) Object.assign(value, {slurm: {...slurm, cluster_name: slurmName}});
}
