// The findings for stopped or unreliable sentinels, and for the master that they suspect.

import {describe, expect, it} from 'vitest';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import {unit} from '../support/readings.ts';
import {
  found,
  hosts,
  judgeSentinels,
  mute,
  sentinels,
  stopped,
  unseen,
  withMasterLines,
  withSentinel,
} from '../support/redis-scenes.ts';

const silent = {master: null, sentinels: null, replicas: null, quorumCheck: null, tilt: null};

describe('a sentinel', () => {
  it('that does not run is a warning on its host, and one fewer to vote', () => {
    const down = {...silent, unit: unit('redis-sentinel.service', 'inactive'), error: 'it is inactive'};
    const part = judgeSentinels(withSentinel(sentinels, 'server2', down));
    expect(found(part)).toEqual(['warning RedisSentinelDown server2']);
    expect(part.findings[0]?.params).toEqual({state: 'inactive'});
    expect(part.verdict).toMatchObject({level: 'warning', tolerance: 0});
  });

  it('that runs but does not report a master is unknown with the reason, never ok', () => {
    const part = judgeSentinels(withSentinel(sentinels, 'server2', {...silent, error: 'no answer within 2.5 s'}));
    expect(found(part)).toEqual(['unknown RedisSentinelNotAnswering server2']);
    expect(part.findings[0]?.params).toEqual({error: 'no answer within 2.5 s'});
    expect(part.verdict).toMatchObject({level: 'unknown', tolerance: 0});
  });

  it('that did not say whether there is a quorum is unknown as well', () => {
    expect(found(judgeSentinels(withSentinel(sentinels, 'server2', {quorumCheck: null})))).toEqual([
      'unknown RedisSentinelNotAnswering server2',
    ]);
  });

  it('that knows fewer others than there are controllers is a warning, on the one that says so', () => {
    const part = judgeSentinels(withMasterLines(sentinels, 'server3', {'num-other-sentinels': '1'}));
    expect(found(part)).toContain('warning RedisSentinelsMissing server3');
    expect(part.findings[0]?.params).toEqual({others: 1, expected: 2});
    expect(part.verdict.level).toBe('warning');
    expect(found(judgeSentinels(withMasterLines(sentinels, 'server3', {'num-other-sentinels': '2'})))).toEqual([]);
  });

  it('in TILT is a warning and has no vote; one that did not say is not accused', () => {
    const part = judgeSentinels(withSentinel(sentinels, 'server1', {tilt: true}));
    expect(found(part)).toEqual(['warning RedisSentinelTilt server1']);
    expect(part.verdict).toMatchObject({level: 'warning', tolerance: 0});
    for (const tilt of [false, null])
      expect(found(judgeSentinels(withSentinel(sentinels, 'server1', {tilt})))).toEqual([]);
  });
});

describe('the quorum of the sentinels', () => {
  const demanding = (quorum: string): Snapshot =>
    hosts.reduce((scene, host) => withMasterLines(scene, host, {quorum}), sentinels);

  it('reduces the tolerance if it is configured above a majority', () => {
    expect(judgeSentinels(demanding('2')).verdict.tolerance).toBe(1);
    expect(judgeSentinels(demanding('3')).verdict.tolerance).toBe(0);
  });

  const down = {...silent, unit: unit('redis-sentinel.service', 'inactive'), error: 'it is inactive'};
  const without = (...names: readonly string[]): Snapshot =>
    names.reduce((scene, host) => withSentinel(scene, host, down), sentinels);

  it('is still reported as lost when the last sentinel stops', () => {
    const part = judgeSentinels(without(...hosts));
    expect(found(part)).toContain('critical RedisSentinelsTooFew cluster');
    expect(part.findings.find(({where}) => where === 'cluster')?.params).toEqual({running: 0, all: 3});
    expect(part.verdict.level).toBe('critical');
  });

  it('is taken from the responding sentinels, and is not reported lost while an unread one may run', () => {
    expect(found(judgeSentinels(without('server1', 'server2'))).join()).not.toContain('TooFew');
    expect(found(judgeSentinels(unseen(without('server1', 'server2'), 'server3'))).join()).not.toContain('TooFew');
  });
});

const flagged = (snapshot: Snapshot, flags: string, ...by: readonly string[]): Snapshot =>
  by.reduce((scene, host) => withMasterLines(scene, host, {flags}), snapshot);

describe('a master that sentinels find down', () => {
  it('is suspected while only they themselves think so, and critical as soon as a quorum agrees', () => {
    const part = judgeSentinels(flagged(sentinels, 'master,s_down', 'server3'));
    expect(found(part)).toEqual(['warning RedisMasterSuspected cluster']);
    expect(part.findings[0]?.params).toEqual({master: 'server1', by: 'server3'});
    expect(part.verdict.level).toBe('warning');
    const agreed = judgeSentinels(flagged(sentinels, 'master,s_down,o_down', 'server3'));
    expect(found(agreed)).toEqual(['critical RedisMasterDownAgreed cluster']);
  });

  const hidden = unseen(sentinels, 'server1');

  it('and that we cannot see is lost when all of them say so: critical until somebody is promoted', () => {
    const part = judgeSentinels(flagged(hidden, 'master,s_down', 'server2', 'server3'));
    expect(found(part)).toContain('critical RedisMasterLost cluster');
    expect(part.findings.find(({code}) => code === 'RedisMasterLost')?.params).toMatchObject({master: 'server1'});
    expect(part.verdict).toMatchObject({level: 'critical', tolerance: 0});
    expect(found(judgeSentinels(flagged(hidden, 'master,s_down,o_down', 'server3')))).toContain(
      'critical RedisMasterLost cluster',
    );
  });

  it('and that we cannot read is not lost if only one sentinel flags it', () => {
    const part = judgeSentinels(flagged(hidden, 'master,s_down', 'server3'));
    expect(found(part)).toContain('warning RedisMasterSuspected cluster');
    expect(found(part).join()).not.toContain('RedisMasterLost');
    expect(part.verdict.level).not.toBe('critical');
  });

  it('is not lost where only we cannot see it', () => {
    const part = judgeSentinels(hidden);
    expect(found(part).join()).not.toContain('critical');
    expect(part.verdict).toMatchObject({level: 'unknown', tolerance: 0});
  });
});

describe('a master that runs but does not respond to us', () => {
  it('is unknown, not missing, while the sentinels reach it', () => {
    const part = judgeSentinels(mute(sentinels, 'server1'));
    expect(found(part)).toEqual(['unknown RedisNotAnswering server1']);
    expect(part.verdict).toMatchObject({level: 'unknown', tolerance: 0});
  });

  it('counts as missing when all other sentinels find it down', () => {
    const hung = flagged(mute(sentinels, 'server1'), 'master,s_down', 'server2', 'server3');
    expect(found(judgeSentinels(hung))).toContain('critical RedisNoMaster cluster');
  });

  it('counts as missing when its unit is stopped, whatever the sentinels report', () => {
    expect(found(judgeSentinels(stopped(sentinels, 'server1')))).toContain('critical RedisNoMaster cluster');
  });

  it('may be among instances that all refuse us: unknown, though no sentinel tells either', () => {
    const refused = hosts.reduce(
      (scene, host) => withSentinel(mute(scene, host), host, {...silent, error: 'NOAUTH Authentication required.'}),
      sentinels,
    );
    const part = judgeSentinels(refused);
    expect(found(part).join()).not.toContain('RedisNoMaster');
    expect(part.verdict.level).toBe('unknown');
  });
});
