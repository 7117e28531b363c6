// Templates keep secrets as references, and never write `undefined`.

import {describe, expect, it} from 'vitest';
import {render, renderPlain, textWithSecrets} from '../../src/actions/render.ts';
import {maskContent, revealContent, Secret} from '../../src/base/core/secret.ts';

describe('render', () => {
  it('keeps line breaks after a value, so that two settings never become one line', () => {
    const lines = renderPlain('mariadb/garb', {nodes: 'a:4567 b:4567', cluster: 'c', options: 'x=1'}).split('\n');
    expect(lines).toContain('GALERA_NODES="a:4567 b:4567"');
    expect(lines).toContain('GALERA_GROUP="c"');
  });

  it('keeps every secret as a reference that is shown as bullets', () => {
    const rendered = render('mariadb/garb', {
      nodes: {secret: 'redis.password'},
      cluster: 'c',
      options: {secret: 'a', form: 'sha256'},
    });
    expect(rendered.filter((part) => typeof part !== 'string')).toEqual([
      {secret: 'redis.password'},
      {secret: 'a', form: 'sha256'},
    ]);
    expect(maskContent(rendered)).toContain('GALERA_NODES="•••"');
    expect(
      revealContent(
        rendered,
        new Map([
          ['redis.password', new Secret('x')],
          ['a', new Secret('y')],
        ]),
      ),
    ).toContain('="x"');
  });

  it('fails on a missing value instead of writing the word undefined', () => {
    expect(() => render('mariadb/garb', {nodes: 'a', cluster: 'c'})).toThrow(/given undefined/);
  });

  it('rejects a secret in a plain-text template', () => {
    expect(() => renderPlain('mariadb/garb', {nodes: 'a', cluster: 'c', options: {secret: 's'}})).toThrow(
      /holds the secret s/,
    );
  });

  it('names the template if it does not exist', () => {
    expect(() => render('mariadb/none', {})).toThrow(/mariadb\/none/);
  });

  it('builds content from a tagged template with references', () => {
    expect(textWithSecrets`ALTER USER x USING '${{secret: 'p', form: 'mysql-native'}}'`).toEqual([
      "ALTER USER x USING '",
      {secret: 'p', form: 'mysql-native'},
      "'",
    ]);
  });
});
