// Normalises values before validation: `yes` for true, quoted numbers, and a VIP with its prefix.

import type * as z from 'zod';
import {t} from '../text/phrases.ts';
import {property} from './known-keys.ts';
import type {ConfigMessage, KeyPath} from './message.ts';
import {romanized} from './romanize.ts';
import {clusterSchema} from './schema.ts';
import type {YamlSource} from './yaml-source.ts';
import {messageAt} from './yaml-source.ts';

export type Accepted = {readonly value: unknown; readonly messages: readonly ConfigMessage[]};

/** Only where the meaning is clear; everything else stays for the schema to refuse. Pure. */
export function acceptForms(given: unknown, source: YamlSource): Accepted {
  const value = accepted(given, [], source);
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

/** A copy, so that it may be changed. */
function accepted(value: unknown, path: KeyPath, source: YamlSource): unknown {
  // Variables are text as it stands; one without a value is empty, and missed only where it is used.
  if (path[0] === 'environment' && path.length > 1) return value ?? '';
  if (Array.isArray(value)) return value.map((inner: unknown, index) => accepted(inner, [...path, index], source));
  if (typeof value === 'object' && value !== null) {
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [key, accepted(inner, [...path, key], source)]),
    );
  }
  if (value === null || value === undefined) return value;
  const kinds = new Set(kindsAt(clusterSchema, path));
  if (typeof value === 'string') return fromText(value, kinds);
  if (kinds.has(typeof value) || !kinds.has('string')) return value;
  // The password 0123 is no number: it keeps its zero.
  return source.written(path) ?? String(value);
}

const words: Readonly<Record<string, boolean>> = {yes: true, on: true, true: true, no: false, off: false, false: false};

function fromText(text: string, kinds: ReadonlySet<unknown>): unknown {
  const plain = text.trim();
  const truth = words[plain.toLowerCase()];
  if (truth !== undefined && (kinds.has('boolean') || kinds.has(truth))) return truth;
  if (kinds.has('string') || !kinds.has('number') || !/^-?\d+(\.\d+)?$/.test(plain)) return text;
  return Number(plain);
}

/**
 * `string`, `number`, `boolean`, and `true` or `false` where only that one is allowed. Asked of zod's own tree: making the JSON schema
 * takes longer than checking a file.
 */
function kindsAt(schema: z.core.$ZodType | undefined, path: KeyPath): readonly unknown[] {
  if (schema === undefined) return [];
  const {def} = (schema as z.core.$ZodTypes)._zod;
  if ('innerType' in def) return kindsAt(def.innerType, path);
  if (def.type === 'pipe') return kindsAt(def.in._zod.def.type === 'transform' ? def.out : def.in, path);
  if (def.type === 'union') return def.options.flatMap((each) => kindsAt(each, path));
  const [key, ...rest] = path;
  if (key === undefined)
    return def.type === 'literal'
      ? def.values.map((each) => (typeof each === 'boolean' ? each : typeof each))
      : [def.type === 'enum' ? 'string' : def.type];
  if (def.type === 'object') return kindsAt(Object.hasOwn(def.shape, key) ? def.shape[key] : def.catchall, rest);
  return kindsAt(def.type === 'array' ? def.element : def.type === 'record' ? def.valueType : undefined, rest);
}

/** `24`, `/24` or `255.255.255.0`; undefined where nothing is written, and as it stands where it is no prefix. */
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

/** A cluster may have a name in Korean; Slurm's has to be of ASCII letters. */
function nameForSlurm(value: unknown): void {
  const name = property(property(value, 'cluster'), 'name');
  const slurm = property(value, 'slurm') ?? {};
  if (typeof name !== 'string' || typeof value !== 'object' || value === null || typeof slurm !== 'object') return;
  if (/^[\x20-\x7e]*$/.test(name)) return;
  const made = property(slurm, 'cluster_name') === undefined ? romanized(name) : undefined;
  // macOS writes Hangul in parts: the same name has to be the same text everywhere.
  Object.assign(value, {cluster: {name: name.trim().normalize('NFC')}});
  if (made !== undefined) Object.assign(value, {slurm: {...slurm, cluster_name: made}});
}
