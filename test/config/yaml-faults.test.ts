// A password with YAML's special characters is either read exactly or rejected, and is never shown in a message.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {templateText} from '../../src/assets.ts';
import {reviewConfig} from '../../src/engine/config/load.ts';
import {formatMessage} from '../../src/engine/config/message.ts';

const example = templateText('config/my_multihead_cluster.yaml').replaceAll('change-me', 'p-own');

function withPassword(written: string) {
  const {config, messages} = reviewConfig(
    'c.yaml',
    example.replace('password: ${REDIS_PASSWORD}', () => `password: ${written}`),
    {},
  );
  return {
    password: messages.some(({level}) => level === 'error') ? undefined : config?.redis.password?.reveal(),
    errors: messages.filter(({level}) => level === 'error'),
    said: messages.map(formatMessage).join('\n'),
  };
}

describe('a password without quotation marks', () => {
  it.each([
    '*Secret9',
    '&Secret9',
    '&Secret9 x',
    '!Secret9',
    '!Secret9 x',
    '|Secret9',
    '>Secret9',
    '%Secret9',
    '@Secret9',
    '`Secret9',
    '{Secret9',
    '{Secret9}',
    '[Secret9',
    '[Secret9]',
    '"a"Secret9',
    "'it'sSecret9'",
    '"\\qSecret9"',
    'a: Secret9',
    '#Secret9',
    '? Secret9',
    '- Secret9',
    '"Secret9',
    '“Secret9”',
  ])('%s is refused at its key, and not shown', (written) => {
    const {errors, said} = withPassword(written);
    expect(errors).toHaveLength(1);
    expect(errors[0]?.key).toMatch(/password$/);
    expect(String(errors[0]?.hint ?? errors[0]?.what)).toMatch(/single quotes|must be quoted|use "|expected text/);
    expect(said).not.toContain('Secret9');
  });

  it('is either read exactly or rejected without being shown, whatever its characters', () => {
    const letters = fc.stringMatching(/^[!-~]{1,3}[ -~]{0,4}[!-~]{9}$/);
    fc.assert(
      fc.property(letters, (written) => {
        const {password, said} = withPassword(written);
        // Skip text that is meant to be interpreted: variables, comments and quoted strings.
        fc.pre(!/\$| #|^["']/.test(written));
        if (password === undefined) expect(said).not.toContain(written.slice(-9));
        else expect(password).toBe(written);
      }),
      {seed: 17, numRuns: 150},
    );
  });

  it.each([
    ['0123', '0123'],
    ['12345678901234567890', '12345678901234567890'],
    ['true', 'true'],
    ['yes', 'yes'],
    ['1e3', '1e3'],
  ])('%s is text', (written, password) => {
    expect(withPassword(written).password).toBe(password);
  });
});

describe('intentional anchors and aliases', () => {
  it('still work, merge keys too', () => {
    const text = example
      .replace('- hostname: server1', '- &first\n      hostname: server1')
      .replace('- hostname: server2', '- <<: *first\n      vip_owner: false\n      hostname: server2');
    const {config, messages} = reviewConfig('c.yaml', text, {});
    expect(messages).toEqual([]);
    expect(config?.nodes.controllers.map(({hostname}) => hostname)).toEqual(['server1', 'server2', 'server3']);
  });

  it('are an error if they expand excessively', () => {
    const levels = Array.from(
      {length: 9},
      (_, level) =>
        `x${level}: &a${level} [${Array(9)
          .fill(level === 0 ? 'x' : `*a${level - 1}`)
          .join(', ')}]`,
    );
    expect(reviewConfig('c.yaml', levels.join('\n'), {}).messages).toMatchObject([
      {what: 'the file expands too many YAML aliases'},
    ]);
  });
});

describe('the structure of the file', () => {
  it.each([
    ['  vip_prefix: 24', '\tvip_prefix: 24', 'YAML does not allow tabs for indentation'],
    ['  vip_prefix: 24', '   vip_prefix: 24', 'the indentation does not match any enclosing section'],
    ['  vip_prefix: 24', '  vip: 1.2.3.4', 'duplicate key in this section'],
    ['  vip_prefix: 24', '  vip_prefix', 'expected a key followed by a colon and a space'],
    ['\nredis:', '\n---\nredis:', 'a second YAML document begins here'],
  ])('%j written as %j is one message', (from, to, what) => {
    expect(reviewConfig('c.yaml', example.replace(from, to), {}).messages).toMatchObject([{what}]);
  });
});

describe('variables', () => {
  const hintFor = (missing: string) => {
    const text = example.replace(new RegExp(`  ${missing}: .*\n`), '');
    return reviewConfig('c.yaml', text, {}).messages.find(({what}) =>
      what.toString().endsWith(`${missing} is not defined`),
    )?.hint;
  };

  it('that are missing never get another program’s variable as a suggestion', () => {
    expect(hintFor('REDIS_PASSWORD')?.toString()).toMatch(
      /^define REDIS_PASSWORD under environment: \(currently defined/,
    );
    expect(hintFor('DB_ROOT_PASSWORD')?.toString()).not.toContain('or use');
  });

  it.each(['REDIS_PASWORD', 'REDIS_PASS', 'REDIS_SECRET', 'RDIS_PASSWORD'])(
    'misspelled as %s get the right suggestion',
    (name) => {
      const {messages} = reviewConfig(
        'c.yaml',
        example.replace('${REDIS_PASSWORD}', () => `\${${name}}`),
        {},
      );
      expect(messages[0]?.hint?.toString()).toContain('${REDIS_PASSWORD}');
    },
  );

  it.each(['""', "''", '', '${NOT_SET:-}'])('that are empty (%s) are an error at their definition', (value) => {
    const text = example.replace('REDIS_PASSWORD: "p-own"', () => `REDIS_PASSWORD: ${value}`);
    expect(reviewConfig('c.yaml', text, {}).messages).toMatchObject([
      {level: 'error', key: 'environment.REDIS_PASSWORD', what: 'the variable REDIS_PASSWORD is empty'},
    ]);
    expect(reviewConfig('c.yaml', text, {REDIS_PASSWORD: 'real'}).messages).toEqual([]);
  });
});
