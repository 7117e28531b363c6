// `config get KEY`: prints one value for a script. The key may have its current or its legacy name.

import {validKeysHint} from '../../config/fault-messages.ts';
import {findConfig} from '../../config/find-config.ts';
import {reviewFile} from '../../config/load.ts';
import {readKey} from '../../config/read-key.ts';
import {HpchaError} from '../../core/error.ts';
import type {Language} from '../../core/message.ts';
import {Secret} from '../../core/secret.ts';
import {t} from '../../text/phrases.ts';
import type {CliIo} from '../io.ts';

/**
 * Prints a single value as it is, a list of them one a line, a section as JSON. Exit code 1 and no output for a key without a value.
 * Errors: `usage` for a key that no format has, `refused` for a password without `reveal`.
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
  io.stdout(`${options.json ? JSON.stringify(value) : textOf(value)}\n`);
  return 0;
}

function textOf(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  const isPlain = Array.isArray(value) && value.every((each) => typeof each !== 'object' || each === null);
  return isPlain ? value.join('\n') : JSON.stringify(value);
}

function revealed(value: unknown): unknown {
  if (value instanceof Secret) return value.reveal();
  return mapped(value, revealed);
}

/** Old files hold their secrets as plain text: the name of the key tells them. */
function masked(value: unknown, key: string): unknown {
  const isSecret = value instanceof Secret || (typeof value === 'string' && /password|secret|webhook/i.test(key));
  return isSecret ? '•••' : mapped(value, masked);
}

function mapped(value: unknown, change: (inner: unknown, key: string) => unknown): unknown {
  if (Array.isArray(value)) return value.map((inner: unknown) => change(inner, ''));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, change(inner, key)]));
}
