// mariadb.service deletes a gcache that may hold write sets of another state UUID. This runs the unit's own commands.

import {execFileSync} from 'node:child_process';
import {existsSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {expect, it, onTestFinished} from 'vitest';
import {render} from '../../../src/actions/render.ts';

const unit = render('mariadb/unit.conf', {peers: '', heldFile: '', candidateDirectory: '', nice: 0}).join('');

function server() {
  const directory = mkdtempSync(`${tmpdir()}/gcache-`);
  onTestFinished(() => rmSync(directory, {recursive: true}));
  const cache = `${directory}/galera.cache`;
  const run = (setting: string) => {
    const [, script] = new RegExp(`^${setting}=.*? -c '(.*galera\\.cache.*)'$`, 'm').exec(unit);
    execFileSync('sh', ['-c', script.replaceAll(/\/var\/lib\/(mysql|hpcha)/g, directory)]);
  };
  const setUuid = (uuid: string) => writeFileSync(cache, `Version: 2\nGID: ${uuid}\nsynced: 0\n\n\0\0`);
  const start = (uuid: string) => {
    run('ExecStartPre');
    const result = existsSync(cache) ? 'kept' : 'new';
    setUuid(uuid);
    run('ExecStartPost');
    return result;
  };
  return {start, setUuid};
}

it.each([
  ['a a a', 'new kept kept'],
  ['a b b b', 'new kept new kept'],
  ['a b a a', 'new kept new kept'],
])('a server that joins the state UUIDs %s starts with a gcache that is %s', (uuids, caches) => {
  expect(uuids.split(' ').map(server().start).join(' ')).toBe(caches);
});

it('deletes a gcache whose UUID changed while the server ran', () => {
  const {start, setUuid} = server();
  start('a');
  setUuid('b');
  expect(start('b')).toBe('new');
});

it('deletes the gcache of an earlier version once', () => {
  const {start, setUuid} = server();
  setUuid('a');
  expect([start('a'), start('a')]).toEqual(['new', 'kept']);
});
