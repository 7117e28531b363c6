// A Korean particle fits the sound of the name before it, so that a sentence about server1 reads as well as one about server2.

import {describe, expect, it} from 'vitest';
import {withParticles} from '../../src/base/core/korean-particles.ts';
import {fillPlaceholders} from '../../src/base/core/message.ts';

describe('withParticles', () => {
  it.each([
    ['server1이(가)', 'server1이'],
    ['server2이(가)', 'server2가'],
    ['server3은(는)', 'server3은'],
    ['server4와(과)', 'server4와'],
    ['server6을(를)', 'server6을'],
    ['server1(으)로', 'server1로'],
    ['server2(으)로', 'server2로'],
    ['server3(으)로', 'server3으로'],
    ['10.0.0.10을(를)', '10.0.0.10을'],
    ['볼륨을(를)', '볼륨을'],
    ['서비스로', '서비스로'],
    ['서울(으)로', '서울로'],
    ['slurm이(가)', 'slurm이'],
    ['/data/brick이(가)', '/data/brick이'],
    ['web을(를)', 'web을'],
    ['data_volume이(가)', 'data_volume이'],
    ['VIP이(가)', 'VIP가'],
    ['check을(를)', 'check를'],
    ['file(으)로', 'file로'],
    ['server2(kim)이(가)', 'server2(kim)가'],
    ['auto(이)어야', 'auto여야'],
    ['D1(이)라는', 'D1이라는'],
    ['mariadb이(가)', 'mariadb가'],
    ['node(server1)을(를)', 'node(server1)를'],
  ])('says %s as %s', (written, said) => {
    expect(withParticles(written)).toBe(said);
  });

  it('leaves a text without particles, and an English one, as it is', () => {
    expect(withParticles('nothing (of the) kind, 없음')).toBe('nothing (of the) kind, 없음');
  });

  it('is done wherever a template is filled', () => {
    expect(fillPlaceholders({en: '', ko: '{host}이(가) {to}(으)로'}, 'ko', {host: 'server1', to: 'server3'})).toBe(
      'server1이 server3으로',
    );
  });
});
