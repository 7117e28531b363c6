// `config get KEY`: prints one value for a script. The key may have its current or its legacy name.

import {HpchaError} from '../../../base/core/error.ts';
import type {Language} from '../../../base/core/message.ts';
import {Secret} from '../../../base/core/secret.ts';
import {t} from '../../../base/text/phrases.ts';
import {validKeysHint} from '../../../engine/config/fault-messages.ts';
import {findConfig} from '../../../engine/config/find-config.ts';
import {reviewFile} from '../../../engine/config/load.ts';
import {readKey} from '../../../engine/config/read-key.ts';
import type {CliIo} from '../io.ts';

/**
 * Prints a scalar as it is, a list of scalars with one per line, and a section as JSON. A key that is not set gives
 * exit code 1. Rejects with `usage` for an unknown key, and with `refused` for a secret without `reveal`.
 */
export async function runConfigGet(
  io: CliIo,
  key: string,
  options: {
    readonly config: string | undefined;
    readonly reveal: boolean;
    readonly json: boolean;
    readonly language: Language;
  },
): Promise<number> {
  const review = await reviewFile(findConfig(options.config, io.env, io.cwd), io.env);
  const found = readKey(review, key, io.env);
  if (found.kind === 'unknown') {
    const hint = validKeysHint(found.validKeys, found.near);
    throw new HpchaError({code: 'usage', where: 'config get', what: t('unknown configuration key {key}', {key}), hint});
  }
  if (found.kind === 'unset') {
    io.stderr(`${t('{key} is not set', {key})[options.language]}\n`);
    return 1;
  }
  if (found.isSecret && !options.reveal) {
    const hint = `hpcha-tui config get ${key} --reveal`;
    throw new HpchaError({
      code: 'refused',
      where: key,
      what: t('this value is a secret and is printed only with --reveal'),
      hint,
    });
  }
  const value = options.reveal ? revealed(found.value) : masked(found.value, '');
  io.stdout(`${options.json ? JSON.stringify(value) : plainText(value)}\n`);
  return 0;
}

function plainText(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  const isPlain = Array.isArray(value) && value.every((each) => typeof each !== 'object' || each === null);
  return isPlain ? value.join('\n') : JSON.stringify(value);
}

function revealed(value: unknown): unknown {
  if (value instanceof Secret) return value.reveal();
  return mapValues(value, revealed);
}

/** Legacy files contain secrets as plain strings, which can be recognised only by the name of the key. */
function masked(value: unknown, key: string): unknown {
  const isSecret = value instanceof Secret || (typeof value === 'string' && /password|secret|webhook/i.test(key));
  return isSecret ? '•••' : mapValues(value, masked);
}

function mapValues(value: unknown, change: (inner: unknown, key: string) => unknown): unknown {
  if (Array.isArray(value)) return value.map((inner: unknown) => change(inner, ''));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, change(inner, key)]));
}
