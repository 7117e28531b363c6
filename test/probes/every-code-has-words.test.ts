// Every finding of the Redis, Slurm and VIP judges has a message in both languages.

import {readdirSync, readFileSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import type {Messages} from '../../src/base/core/message.ts';
import {keepalivedMessages} from '../../src/base/text/findings/keepalived.ts';
import {redisMessages} from '../../src/base/text/findings/redis.ts';
import {slurmMessages} from '../../src/base/text/findings/slurm.ts';
import {slurmLeaseMessages} from '../../src/base/text/findings/slurm-lease.ts';

const cases: readonly {folder: string; messages: Messages}[] = [
  {folder: 'redis', messages: redisMessages},
  {folder: 'slurm', messages: {...slurmMessages, ...slurmLeaseMessages}},
  {folder: 'keepalived', messages: keepalivedMessages},
];

function codesIn(folder: string): readonly string[] {
  const place = new URL(`../../src/probes/${folder}/`, import.meta.url);
  const text = readdirSync(place)
    .map((file) => readFileSync(new URL(file, place), 'utf8'))
    .join('\n');
  return [
    ...new Set(
      [
        ...text.matchAll(/'((?:Redis|Slurm|Slurmctld|Slurmdbd|Vip|Keepalived)[A-Z]\w+|Slurm(?:ctld|dbd)[A-Z]\w+)'/g),
      ].map(([, code = '']) => code),
    ),
  ];
}

describe.each(cases)('$folder', ({folder, messages}) => {
  it('has an English and a Korean message for every code', () => {
    const codes = codesIn(folder);
    expect(codes.length).toBeGreaterThan(10);
    expect(codes.filter((code) => messages[code] === undefined)).toEqual([]);
    for (const message of Object.values(messages)) {
      const holes = (text: string): readonly string[] => [...new Set(text.match(/\{\w+\}/g) ?? [])].sort();
      expect(holes(message.ko)).toEqual(holes(message.en));
    }
  });
});
