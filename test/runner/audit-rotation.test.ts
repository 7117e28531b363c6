// The audit log on a controller rotates itself, and no rotation deletes an entry.

import {spawnSync} from 'node:child_process';
import {mkdtempSync, readdirSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join, matchesGlob} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {render} from '../../src/actions/render.ts';
import {appendScript, auditFile, readAudit} from '../../src/engine/runner/audit/replicas.ts';

it('keeps every entry through several rotations, and reads them all back in order', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-audit-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  const program = appendScript.replaceAll('/var/log/hpcha', directory);
  const hashes = ['a1', 'b2', 'c3', 'd4', 'e5'];
  for (const [index, hash] of hashes.entries()) {
    const input = `{"padding":"${'x'.repeat(400_000)}","hash":"${hash}"}\n`;
    const {status} = spawnSync('sh', ['-c', program, 'sh', hashes[index - 1] ?? 'genesis'], {input});
    expect(status).toBe(0);
  }
  const kept = readdirSync(directory).map((name) => readFileSync(join(directory, name), 'utf8'));
  expect(kept.flatMap((text) => text.match(/(?<="hash":")\w+/g) ?? []).sort()).toEqual(hashes);

  const inspect = async ([file, ...args]) => {
    const local = args.map((each) => each.replaceAll('/var/log/hpcha', directory));
    const {status, stdout, error} = spawnSync(file, local, {encoding: 'utf8', maxBuffer: 2 ** 20});
    return {exitCode: status, stdout, truncated: error !== undefined};
  };
  const controller = {host: 'server1', inspector: {inspect}};
  const [, replica] = await readAudit(join(directory, 'state'), 'test', [controller], AbortSignal.timeout(10_000));
  expect(replica.text.match(/(?<="hash":")\w+/g)).toEqual(hashes);
});

it('is left alone by logrotate, whose compressed files the journal command does not read', () => {
  const patterns = /^(\/.*) \{$/m.exec(render('prepare/logrotate.conf', {}))[1].split(' ');
  expect(patterns.filter((pattern) => matchesGlob(auditFile, pattern))).toEqual([]);
});
