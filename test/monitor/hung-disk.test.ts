// A disk that holds only the database or a brick is named when it hangs, and explains the failures of its services.

import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {describe, expect, it, onTestFinished} from 'vitest';
import {renderPlain} from '../../src/actions/render.ts';
import {causesOf} from '../../src/engine/incidents/causes.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';

const template = readFileSync(new URL('../../templates/health/user-checks.sh.eta', import.meta.url), 'utf8');

describe('the check of the disks', () => {
  function run(programs = {}) {
    const root = mkdtempSync(join(tmpdir(), 'hpcha-disks-'));
    onTestFinished(() => rmSync(root, {recursive: true}));
    for (const name of ['logs', 'database', 'brick']) mkdirSync(join(root, name));
    for (const [name, body] of Object.entries(programs))
      writeFileSync(join(root, name), `#!/bin/sh\n${body}\n`, {mode: 0o755});
    const script = renderPlain('health/user-checks.sh', {
      ...Object.fromEntries(template.match(/(?<=\bit\.)(?!quote)\w+/g).map((name) => [name, 'unused'])),
      ...{peers: [], peerNames: [], jobOptions: [], checks: [], mtuFunction: '', results: root},
      dataDirectories: ['database', 'missing', 'brick'].map((name) => join(root, name)),
    });
    const env = {PATH: `${root}:${process.env['PATH']}`};
    const output = execFileSync('bash', ['-c', script, 'user-checks', 'disks'], {encoding: 'utf8', env});
    return {root, lines: output.trim().split('\n')};
  }

  it('leaves no file in the directories', () => {
    const {root} = run();
    expect(['database', 'brick'].flatMap((name) => readdirSync(join(root, name)))).toEqual([]);
  });

  it('prints each directory before it writes there, so that the last line names the one that hangs', () => {
    const {root, lines} = run({perl: 'echo write'});
    expect(lines).toEqual(['database', 'missing', 'brick'].flatMap((name) => [join(root, name), 'write']));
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
