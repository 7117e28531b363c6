// Times, GRES and time servers are converted to the formats of Slurm and chrony, or rejected.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {reviewConfig} from '../../src/engine/config/load.ts';
import {slurmGres, slurmTime, timeServers} from '../../src/engine/config/spellings.ts';
import {siteFile} from './site-file.ts';

describe('a time limit of Slurm', () => {
  it('in the format of slurm.conf is unchanged', () => {
    for (const time of ['60', '60:00', '1:00:00', '7-', '7-12', '7-00:00:00', 'INFINITE', 'unlimited', '-1'])
      expect(slurmTime(time)).toBe(time);
  });

  it.each([
    ['24h', '1-00:00:00'],
    ['7 days', '7-00:00:00'],
    ['1d 12h', '1-12:00:00'],
    ['1 day and 30 minutes', '1-00:30:00'],
    ['90min', '0-01:30:00'],
    ['2 weeks', '14-00:00:00'],
    ['36 Hours', '1-12:00:00'],
    ['3일', '3-00:00:00'],
    ['12시간', '0-12:00:00'],
  ])('%s is %s', (written, time) => {
    expect(slurmTime(written)).toBe(time);
  });

  it.each(['none', '', ' ', 'h', '0h', '24 parsecs', '7 days later', '1:2:3:4', '1.5h', '5 months', 'x 24h'])(
    '%j is rejected',
    (written) => {
      expect(slurmTime(written)).toBeUndefined();
    },
  );

  it('is always valid for slurmctld, and unchanged by a second conversion', () => {
    const pieces = fc.array(fc.constantFrom('1', '24', 'h', 'd', 'days', '-', ':', ' ', 'min', 'INFINITE', ','), {
      maxLength: 6,
    });
    fc.assert(
      fc.property(pieces, (written) => {
        const time = slurmTime(written.join(''));
        if (time === undefined) return;
        expect(time).toMatch(/^(-1|infinite|\d+(:\d+){0,2}|\d+-(\d+(:\d+){0,2})?)$/i);
        expect(slurmTime(time)).toBe(time);
      }),
      {seed: 3, numRuns: 500},
    );
  });
});

it('GRES lose their spaces, which would end the value in slurm.conf', () => {
  expect(slurmGres('gpu: 4')).toBe('gpu:4');
  expect(slurmGres('gpu:a100:4, nic:1')).toBe('gpu:a100:4,nic:1');
  expect(slurmGres('bandwidth:lustre:no_consume:4G')).toBe('bandwidth:lustre:no_consume:4G');
  for (const written of ['', '4 gpus', 'gpu:4,', 'gpu:"4"', 'gpu=4']) expect(slurmGres(written)).toBeUndefined();
});

describe('time servers', () => {
  it.each([
    ['time.example.org', ['time.example.org']],
    ['pool ntp.example.org', ['pool ntp.example.org']],
    ['server 10.0.0.1 iburst prefer', ['10.0.0.1']],
    ['a.example.org, pool b.example.org iburst; fd00::1', ['a.example.org', 'pool b.example.org', 'fd00::1']],
  ])('%s', (written, servers) => {
    expect(timeServers(written)).toEqual(servers);
    expect(servers.flatMap((each) => timeServers(each) ?? [])).toEqual(servers);
  });

  it.each(['', ' ', 'a,', 'pool', 'iburst', 'a.example.org maxpoll 4', 'a b', 'a#b', "o'clock"])(
    '%j are rejected',
    (written) => {
      expect(timeServers(written)).toBeUndefined();
    },
  );
});

it('false stays false for a key that takes either a text or false', () => {
  const {config} = reviewConfig('c.yaml', siteFile({rest: 'ssh: {config_file: false}\nbackup: {at: false}'}), {});
  expect([config.ssh.config_file, config.backup.at]).toEqual([false, false]);
});
