// Phrases keep their Korean text through every file and pipe, and remain English for other programs.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {parseStored, storedJson} from '../../src/base/core/json.ts';
import {concat, joinTexts, mapText, Phrase, translate} from '../../src/base/core/message.ts';
import {decodeValue, encodeValue} from '../../src/base/text/json-codec.ts';
import {phraseOf, phrases, t} from '../../src/base/text/phrases.ts';
import {parseAnyStored, recognized} from '../../src/base/text/stored.ts';
import {packSecrets, unpackSecrets} from '../../src/engine/operate/runner-input.ts';
import {type Delta, deltaOf, withDelta} from '../../src/terminal/state/delta.ts';

const stop = t('stop {unit}', {unit: 'nginx'});

/** Every phrase as both of its sentences. */
const spelt = (value: unknown): unknown =>
  value instanceof Phrase
    ? `${value.en} | ${value.ko}`
    : Array.isArray(value)
      ? value.map(spelt)
      : typeof value === 'object' && value !== null
        ? Object.fromEntries(Object.entries(value).map(([name, member]) => [name, spelt(member)]))
        : value;

describe('a phrase', () => {
  it('is English as a string and in JSON', () => {
    expect([`${stop}`, JSON.stringify({title: stop})]).toEqual(['stop nginx', '{"title":"stop nginx"}']);
  });

  it('is read in Korean inside of another, joined and changed', () => {
    expect(t('undo: {title}', {title: stop}).ko).toBe('되돌리기: nginx 중지');
    expect(translate(concat`${'server1'}: ${stop} (${3})`, 'ko')).toBe('server1: nginx 중지 (3)');
    const masked = mapText(joinTexts([stop, 'nginx said so'], '; '), (text) => text.replaceAll('nginx', '•••'));
    expect(spelt(masked)).toBe('stop •••; ••• said so | ••• 중지; ••• said so');
  });

  it('leaves a parameter unchanged even if it looks like a phrase or a placeholder', () => {
    expect(t('set up {cluster}', {cluster: 'stop nginx {unit}'}).ko).toBe('stop nginx {unit} 구성');
  });
});

describe('both languages', () => {
  const name = fc.constantFrom('title', 'what', 'rows', 'a');
  const {document} = fc.letrec((tie) => ({
    document: fc.dictionary(name, tie('value'), {noNullPrototype: true}),
    value: fc.oneof(
      {maxDepth: 3},
      fc.constantFrom(stop, t('nothing'), '#ko"', 'stop nginx', 7, null),
      fc.array(tie('value'), {maxLength: 3}),
      tie('document'),
    ),
  }));
  const holds = (property: (one: object, other: object) => void): void =>
    fc.assert(
      fc.property(document, document, (one, other) => property({...one, stop}, {...other, stop})),
      {seed: 19},
    );

  it('come back from a store and from the pipe to the Runner', () =>
    holds((value) => {
      expect(spelt(parseStored(storedJson(value)))).toEqual(spelt(value));
      expect(spelt(unpackSecrets(packSecrets(value)))).toEqual(spelt(value));
    }));

  it('come back from the differences of a recording', () =>
    holds((before, after) => {
      const {j} = decodeValue(encodeValue({j: deltaOf(before, after), stop})) as {j?: Delta};
      expect(spelt(withDelta(before, j))).toEqual(spelt(after));
    }));

  it('stand side by side, so that a reader of English alone finds what it always found', () =>
    holds((value) => {
      const english = JSON.parse(storedJson(value), (key, member) => (key.endsWith('#ko') ? undefined : member));
      expect(english).toEqual(JSON.parse(JSON.stringify(value)));
    }));
});

describe('what was stored in English alone', () => {
  it.each([
    ['something of a later version', 'something of a later version'],
    ['stop redis-server', 'redis-server 중지'],
    ['stop redis of lab', 'lab의 redis 중지'],
    [
      'undo run 0123456789ab: move 10.0.0.9 from server1 to server2',
      '실행 0123456789ab 되돌리기: 10.0.0.9를 server1에서 server2로 이동',
    ],
    ['undo: stop nginx', '되돌리기: nginx 중지'],
    [
      'move slots 0-5,9 from server1 to server2; move slots 7 from server3 to server1',
      '슬롯 0-5,9를 server1에서 server2로 이동; 슬롯 7을 server3에서 server1로 이동',
    ],
  ])('is read in Korean: %s', (english, korean) => {
    expect(spelt(recognized(english))).toBe(`${english} | ${korean}`);
  });

  it('is recognized where our words stood, and not in what a person typed', () => {
    expect(spelt(parseAnyStored('{"title":"stop nginx","reason":"stop nginx"}'))).toEqual({
      title: 'stop nginx | nginx 중지',
      reason: 'stop nginx',
    });
  });

  it('is not recognized in what is carried out, nor in a word that the program compares', () => {
    const step = {
      operation: {kind: 'line', line: 'stop nginx'},
      undo: {line: 'stop nginx'},
      reading: {why: 'not-asked'},
    };
    expect(spelt(parseAnyStored(JSON.stringify(step)))).toEqual(step);
  });

  it.each(Object.keys(phrases()))('%s: is recognised after its placeholders are filled', (id) => {
    const names = [...id.matchAll(/\{(\w+)\}/g)].map(([, hole = ''], index) => [hole, `server${index}`]);
    const phrase = phraseOf(id, Object.fromEntries(names));
    expect(recognized(phrase.en).ko).toBe(phrase.ko);
  });
});
