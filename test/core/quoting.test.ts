// A quoted value reads back unchanged from each kind of file. sh and bash parse it themselves, and the other formats
// are parsed by their documented rules.

import {execFileSync} from 'node:child_process';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {quote, readFstabField} from '../../src/base/core/quoting.ts';

const special = fc.constantFrom(...` '"$\`\\;&|<>()#%*?[]{}!~=:,-+é한`);
/** What people choose: mostly letters, with a few signs that some reader takes for more. */
const values = fc
  .array(fc.oneof(fc.constantFrom('a', 'B', '7', '/', '.'), special), {minLength: 1, maxLength: 12})
  .map((signs) => signs.join(''));
const same = {seed: 7, numRuns: 300};

/** Values that need no quotes, as they stand in files that were written before. */
const plain = ['server1', '/mnt/glusterfs', '/srv/a+b@c=d,e:f', 'time.example.org', '/mnt/데이터', 'a-b_c.d'];

describe('a value without special signs', () => {
  const always = new Set(['shellQuoted']);
  it.each(Object.entries(quote).filter(([kind]) => !always.has(kind)))('is written as it is: %s', (_, write) => {
    expect(plain.map((value) => write(value))).toEqual(plain);
    expect(write(42)).toBe('42');
  });
});

describe.each(['sh', 'bash'])('a word of %s', (shell) => {
  const samples = fc.sample(values, same);
  const print = (words: readonly string[]): readonly string[] =>
    execFileSync(shell, ['-c', words.join('\n')], {encoding: 'utf8'})
      .split('\0')
      .slice(0, -1);

  it('is one argument, and what was chosen', () => {
    expect(print(samples.map((value) => `printf '%s\\0' ${quote.shell(value)}`))).toEqual(samples);
    expect(print(samples.map((value) => `printf '%s\\0' ${quote.shellQuoted(value)}`))).toEqual(samples);
  });

  it('is the same in an assignment and within double quotes', () => {
    expect(print(samples.map((value) => `v=${quote.shell(value)}; printf '%s\\0' "$v"`))).toEqual(samples);
    expect(print(samples.map((value) => `printf '%s\\0' "<${quote.shellWithin(value)}>"`))).toEqual(
      samples.map((value) => `<${value}>`),
    );
  });
});

/** One word by quotes and backslashes, from the beginning of a text; undefined where more follows or a quote stays open. */
function word(text: string, escapes: RegExp): string | undefined {
  const quoted = /^"((?:\\.|[^"\\])*)"$/.exec(text)?.[1];
  if (quoted !== undefined) return quoted.replaceAll(/\\(.)/g, '$1');
  return /^"|[\s"']/.test(text) ? undefined : text.replaceAll(escapes, '$1');
}

const keepsBackslash = /(?!)/g;
const dropsBackslash = /\\(.)/g;
const specifiers = (text: string | undefined) => text?.replaceAll('%%', '%');

/** How the reader of each file gets its value back. */
const readers: Readonly<
  Record<string, {write: (value: string) => string; read: (text: string) => string | undefined}>
> = {
  'a list in a unit': {write: quote.unitWord, read: (text) => specifiers(word(text, dropsBackslash))},
  'an argument in a unit': {
    write: quote.unitArgument,
    read: (text) => (text === ';' ? undefined : specifiers(word(text, dropsBackslash))?.replaceAll('$$', '$')),
  },
  'redis.conf': {write: quote.redis, read: (text) => word(text, keepsBackslash)},
  'an option file of MariaDB': {
    write: quote.mariadb,
    read: (text) => (/^"/.test(text) ? word(text, keepsBackslash) : /#|^\s|\s$/.test(text) ? undefined : text),
  },
  '/etc/fstab': {write: quote.fstab, read: (text) => (/[\s#]/.test(text) ? undefined : readFstabField(text))},
};

describe.each(Object.entries(readers))('%s', (_, {write, read}) => {
  it('gives back whatever was chosen', () => {
    fc.assert(
      fc.property(values, (value) => {
        expect(read(write(value))).toBe(value);
      }),
      same,
    );
  });
});

/** These have no way to write some signs: what they cannot carry is refused, never changed. */
const strict: typeof readers = {
  'slurm.conf': {
    write: quote.slurm,
    read: (text) => {
      const bare = text.replaceAll(/\\(.)/g, '$1');
      return /(^|[^\\])(\\\\)*#/.test(text)
        ? undefined
        : /^"[^"]*"$/.test(bare)
          ? bare.slice(1, -1)
          : /["\s]/.test(bare)
            ? undefined
            : bare;
    },
  },
  'the configuration of nginx': {
    write: quote.nginx,
    read: (text) => (/\$/.test(text) || /^[^"].*[;{}]/.test(text) ? undefined : word(text, dropsBackslash)),
  },
  'chrony.conf': {write: quote.chrony, read: (text) => (/\s|^[#%;!]/.test(text) ? undefined : text)},
  'keepalived.conf': {write: quote.keepalived, read: (text) => (/[\s!#"$]/.test(text) ? undefined : text)},
  'a line of a unit': {
    write: quote.unitLine,
    read: (text) => (text.endsWith('\\') ? undefined : specifiers(text.trim())),
  },
};

describe.each(Object.entries(strict))('%s', (_, {write, read}) => {
  it('gives back what it takes, and refuses the rest', () => {
    let taken = 0;
    fc.assert(
      fc.property(values, (value) => {
        let text: string;
        try {
          text = write(value);
        } catch {
          return;
        }
        taken++;
        expect(read(text)).toBe(value);
      }),
      same,
    );
    expect(taken).toBeGreaterThan(10);
  });
});

it('is never a line of its own or a secret, in any file', () => {
  for (const write of Object.values(quote)) {
    expect(() => write('a\nb')).toThrow(/cannot carry/);
    expect(() => write('\uE000plain:redis.password\uE001')).toThrow(/cannot carry/);
  }
});
