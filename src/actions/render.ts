// Renders templates into `Content`, in which plain text is a string and every secret remains a reference.

import {isDeepStrictEqual} from 'node:util';
import {Eta} from 'eta/core';
import {templateText} from '../assets.ts';
import {quote} from '../base/core/quoting.ts';
import type {Content, SecretForm, SecretRef} from '../base/core/secret.ts';
import {cpuPriority} from './cpu-priority.ts';

// These private-use characters delimit a secret reference during rendering. A value that contains one is rejected.
const markerStart = '\uE000';
const markerEnd = '\uE001';
const marker = /\uE000([^\uE001]*)\uE001/;

// Configuration files are not HTML, so nothing is escaped. Line breaks are kept, unless `-%>` removes one.
const eta = new Eta({autoEscape: false, autoTrim: false, autoFilter: true, filterFunction: printable, useWith: false});

/**
 * Renders `templates/NAME.eta` with `data`, which the template calls `it`. `it.quote` quotes user-supplied values, and
 * `it.cpuPriority` sets a unit's priority. A SecretRef anywhere in the data remains a reference. Throws if the template
 * uses a missing value, so that `undefined` never ends up in a configuration file.
 */
export function render(name: string, data: object): Content {
  const last = lastRendered.get(name);
  if (last !== undefined && isDeepStrictEqual(last.data, data)) return last.text;
  const text = splitSecrets(
    eta.renderString(templateText(name), {...(withMarkers(data) as object), quote, cpuPriority}),
  );
  lastRendered.set(name, {data, text});
  return text;
}

/** Consecutive hosts usually get the same file, so the last result of each template is cached. */
const lastRendered = new Map<string, {readonly data: object; readonly text: Content}>();

/** Renders a template to one string. Throws if it contains a secret. */
export function renderPlain(name: string, data: object): string {
  const text = render(name, data);
  return text.map((part) => (typeof part === 'string' ? part : failOnSecret(name, part))).join('');
}

function failOnSecret(name: string, part: SecretRef): never {
  throw new Error(`the template ${name} holds the secret ${part.secret} where plain text is wanted`);
}

/** A template tag that builds `Content`. Strings and numbers are concatenated, and secret references are kept. */
export function textWithSecrets(
  strings: TemplateStringsArray,
  ...values: readonly (string | number | SecretRef)[]
): Content {
  const joined = strings
    .map((string, index) => {
      const value = values[index];
      return string + (value === undefined ? '' : typeof value === 'object' ? encodeSecretRef(value) : String(value));
    })
    .join('');
  return splitSecrets(joined);
}

function printable(value: unknown): string {
  if (typeof value === 'string') return value;
  if (typeof value === 'number' || typeof value === 'boolean' || typeof value === 'bigint') return String(value);
  throw new Error(`a template needs text or a number and was given ${value === null ? 'null' : typeof value}`);
}

function encodeSecretRef(ref: SecretRef): string {
  return `${markerStart}${ref.form ?? 'plain'}:${ref.secret}${markerEnd}`;
}

function isSecretRef(value: object): value is SecretRef {
  return 'secret' in value && typeof value.secret === 'string';
}

function withMarkers(value: unknown): unknown {
  if (typeof value === 'string') {
    if (value.includes(markerStart) || value.includes(markerEnd))
      throw new Error('a value holds a private-use character');
    return value;
  }
  if (Array.isArray(value)) return value.map(withMarkers);
  if (typeof value !== 'object' || value === null) return value;
  if (isSecretRef(value)) return encodeSecretRef(value);
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, withMarkers(inner)]));
}

function splitSecrets(rendered: string): Content {
  return rendered.split(new RegExp(marker, 'g')).flatMap((part, index): (string | SecretRef)[] => {
    if (index % 2 === 0) return part === '' ? [] : [part];
    const [form, ...name] = part.split(':');
    const secret = name.join(':');
    return [form === 'plain' ? {secret} : {secret, form: form as SecretForm}];
  });
}
