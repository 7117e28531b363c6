// A disk that holds only the database or a brick is named when it hangs, and explains the failures of its services.

import {mkdirSync, mkdtempSync, readdirSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {describe, expect, it, onTestFinished} from 'vitest';
import {streamProcess} from '../../src/base/system/run-process.ts';
import {hungDisk} from '../../src/controller/user-checks/daemon-probes.ts';
import {causesOf} from '../../src/engine/incidents/causes.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';

describe('the check of the disks', () => {
  function disks() {
    const root = mkdtempSync(join(tmpdir(), 'hpcha-disks-'));
    onTestFinished(() => rmSync(root, {recursive: true}));
    for (const name of ['database', 'brick']) mkdirSync(join(root, name));
    return {root, directories: ['database', 'missing', 'brick'].map((name) => join(root, name))};
  }

  it('leaves no file in the directories', async () => {
    const {root, directories} = disks();
    expect(await hungDisk(directories, root)).toBeUndefined();
    expect(['database', 'brick'].flatMap((name) => readdirSync(join(root, name)))).toEqual([]);
  });

  it('names the directory in which an earlier write still hangs', async () => {
    const {root} = disks();
    const brick = join(root, 'brick');
    const earlier = streamProcess([
      'flock',
      '--no-fork',
      join(root, `.lock${brick.replaceAll('/', '-')}`),
      'sh',
      '-c',
      'echo; read line',
    ]);
    onTestFinished(() => void earlier.kill());
    await new Promise((resolve) => earlier.stdout.once('data', resolve));
    expect(await hungDisk([brick], root, 1000)).toBe(`no response within 1 s ${brick}`);
  });
});

describe('the finding', () => {
  async function judged(result) {
    const {config, snapshot} = await recordedCluster();
    const reading = snapshot.hosts.host['server2'];
    const error = 'no response within 10 s /var/lib/mysql /data/brick';
    const userChecks = [{name: 'disks', ageSeconds: 5, failures: 2, error, logs: [], ...result}];
    const host = {...snapshot.hosts.host, server2: {...reading, value: {...reading.value, userChecks}}};
    const observed = {config, snapshot: {...snapshot, hosts: {...snapshot.hosts, host}}};
    const {findings} = judge({...observed, history: []});
    return {observed, findings: findings.filter(({code}) => code === 'DiskHung' || code.startsWith('UserCheck'))};
  }

  it('names the directory, and is the cause of what fails on that controller', async () => {
    const {observed, findings} = await judged({});
    expect(findings).toMatchObject([
      {code: 'DiskHung', level: 'critical', where: 'server2', params: {path: '/data/brick'}},
    ]);
    expect(causesOf(findings, observed)).toContainEqual(
      expect.objectContaining({
        finding: findings[0],
        scopes: expect.arrayContaining([{service: 'glusterfs', host: 'server2'}]),
      }),
    );
  });

  it.each([
    ['one slow write', {failures: 1}],
    ['an old result', {ageSeconds: 600}],
    ['another error', {error: 'check_disks: command not found'}],
  ])('is not raised for %s', async (_case, result) => {
    expect((await judged(result)).findings).toEqual([]);
  });
});
