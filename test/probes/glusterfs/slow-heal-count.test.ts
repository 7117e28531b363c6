// glfsheal is slow while entries are being healed. That must not hide the state of the bricks.

import {readFileSync} from 'node:fs';
import {afterEach, beforeEach, expect, it, vi} from 'vitest';
import {HpchaError} from '../../../src/base/core/error.ts';
import {sleep, throwIfCancelled} from '../../../src/base/system/sleep.ts';
import {readTwice} from '../../../src/engine/monitor/read-twice.ts';
import {labConfig} from '../../support/lab-config.ts';
import {replay} from '../../support/transcript.ts';
import {codesOf} from '../support/readings.ts';

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

function scene(name: string) {
  const text = readFileSync(new URL(`../../fixtures/look/${name}.json`, import.meta.url), 'utf8');
  return JSON.parse(text.replaceAll('10.77.7.', '10.77.1.'));
}

/** A volume that every controller can describe. glusterd's output is from a scene in which it was queried. */
function onlineVolume() {
  const transcript = scene('gluster-healing');
  const fromGlusterd = JSON.stringify(scene('gluster-brick-killed').hosts.server2.looks);
  const allOnline = JSON.parse(fromGlusterd.replaceAll('<status>0</status>', '<status>1</status>'));
  for (const host of Object.values(transcript.hosts))
    host.looks = {...allOnline, ...transcript.hosts.server3.looks, ...host.looks};
  return replay(transcript).transport;
}

async function statusIfCountTakes(countMs: number) {
  const recorded = onlineVolume();
  const connection = (host: string) => {
    const {reader} = recorded.connection(host);
    const read = async (command, signal) => {
      const output = await reader.read(command, signal);
      if (command.name !== 'gluster-heal-summary') return output;
      await sleep(countMs, signal).then(() => throwIfCancelled(signal, 'probe'));
      return {...output, stdout: output.stdout.replaceAll(/(NumberOfEntries|InHealPending)>0</g, '$1>7<')};
    };
    return {reader: {...reader, read}};
  };
  const deps = {config: labConfig(), transport: {connection}, now: () => Date.now()};
  const status = readTwice(['reach', 'glusterfs', 'glusterVolume'], deps, new AbortController().signal);
  await vi.runAllTimersAsync();
  return (await status).judgement;
}

it('shows the bricks and an unknown heal state if the count takes longer than the probe may', async () => {
  const judgement = await statusIfCountTakes(60_000);
  expect(codesOf(judgement)).toEqual(['unknown GlusterHealUnknown cluster']);
  expect(judgement.services.glusterfs).toMatchObject({tolerance: null, line: {en: '3 of 3 bricks, heal unknown'}});
});

it('keeps the count of the first sample if the short second sample has no time for one', async () => {
  const codes = codesOf(await statusIfCountTakes(3500));
  expect(codes).toContain('warning GlusterHealPending cluster');
  expect(codes.join()).not.toContain('GlusterHealUnknown');
});

it.each([
  [12_936, 0],
  [490, 1],
])('shows a backlog of %i from the index, after %i listings that time out', async (count, listings) => {
  const recorded = onlineVolume();
  const asked: string[] = [];
  const connection = (host: string) => {
    const {reader} = recorded.connection(host);
    const index = `${labConfig().storage.gluster.brick_path}/.glusterfs/indices`;
    const outputs = {
      'gluster-index': `d ${index}/xattrop\nd ${index}/dirty\n${host === 'server3' ? '' : `e ${index}/xattrop/a\n`}`,
      'gluster-index-count': 'x'.repeat(count),
    };
    const read = (command, signal) => {
      asked.push(command.name);
      if (command.name === 'gluster-heal-summary')
        return Promise.reject(new HpchaError({code: 'timeout', where: host, what: 'timed out'}));
      return reader.read(command, signal);
    };
    const readOne = async (command, signal) => {
      const stdout = outputs[command.name];
      if (stdout === undefined) return (await reader.readAll([command], signal))[0];
      return {kind: 'output', command, output: {exitCode: 0, stdout, stderr: '', tookMs: 1, truncated: false}};
    };
    const readAll = (commands, signal) => Promise.all(commands.map((command) => readOne(command, signal)));
    return {reader: {...reader, read, readAll}};
  };
  const deps = {config: labConfig(), transport: {connection}, now: () => Date.now()};
  const status = readTwice(['reach', 'glusterfs', 'glusterVolume'], deps, new AbortController().signal);
  await vi.runAllTimersAsync();
  const {judgement} = await status;
  expect(asked.filter((name) => name === 'gluster-heal-summary')).toHaveLength(listings);
  expect(judgement.findings.filter(({service}) => service === 'glusterfs')).toMatchObject([
    {code: 'GlusterHealPending', level: 'warning', params: {count}},
  ]);
  expect(judgement.services.glusterfs).toMatchObject({tolerance: 0});
});
