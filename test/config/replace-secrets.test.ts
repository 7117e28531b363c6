// `rotate` writes a new password where the old one is written, and changes nothing else.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {parse, stringify} from 'yaml';
import {replaceSecretsInText} from '../../src/engine/config/replace-secrets.ts';

function replaced(text: string, ...keys: string[]): string {
  let count = 0;
  return replaceSecretsInText(text, keys, () => `${++count}e5`);
}

it('replaces a literal, keeps comments, and quotes a value that looks like a number', () => {
  const text = '# ours\nredis:\n  password: old # since 2024\n  mode: sentinel\n';
  expect(replaced(text, 'redis.password')).toBe(text.replace('old', '"1e5"'));
});

it.each(['${PASS}', '${PASS:-fallback}'])('replaces the variable that %s refers to', (reference) => {
  const text = `environment:\n  PASS: old\nredis:\n  password: ${reference}\n`;
  expect(replaced(text, 'redis.password')).toBe(text.replace('old', '"1e5"'));
});

it('replaces the default variable of a key that is not set', () => {
  expect(parse(replaced('environment: {DB_SLURM_PASSWORD: old}', 'slurm.db_password'))).toEqual({
    environment: {DB_SLURM_PASSWORD: '1e5'},
  });
});

it('gives a variable that two keys share one new value', () => {
  const text = 'environment: {PASS: old}\ndatabase: {password: "${PASS}", auth_password: "${PASS}"}';
  expect(parse(replaced(text, 'database.password', 'database.auth_password')).environment).toEqual({PASS: '1e5'});
});

it.each([
  ['a variable that the file does not define', 'redis:\n  password: ${PASS}\n'],
  ['a variable that refers to the environment', 'environment:\n  PASS: ${VAULT}\nredis:\n  password: ${PASS}\n'],
  ['text around a variable', 'environment:\n  PASS: old\nredis:\n  password: site-${PASS}\n'],
  ['an alias', 'database:\n  password: &one old\nredis:\n  password: *one\n'],
])('leaves %s as it is', (_, text) => {
  expect(replaced(text, 'redis.password')).toBe(text);
});

it('replaces any literal password, and no other value', () => {
  const literal = fc.string({unit: 'grapheme', minLength: 1}).map((text) => text.replaceAll('$', () => '$$'));
  fc.assert(
    fc.property(literal, literal, (password, other) => {
      const text = stringify({redis: {password}, database: {password: other}});
      expect(parse(replaced(text, 'redis.password'))).toEqual({redis: {password: '1e5'}, database: {password: other}});
    }),
    {seed: 38, numRuns: 100},
  );
});
