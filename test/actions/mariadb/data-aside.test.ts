// The data of a discarded Galera server must be kept completely before an SST replaces it.

import {existsSync, mkdirSync, readdirSync, symlinkSync} from 'node:fs';
import {expect, it} from 'vitest';
import {programText} from '../../../src/assets.ts';
import {scratchHost} from '../../support/scratch-host.ts';

/** Makes the data directory appear to be on another file system. */
const otherDisk = {stat: '[[ $* == *hpcha-aside* ]] && echo 1 || echo 2'};

function moveAside(standIns = {}) {
  const host = scratchHost(standIns, {'/srv/db/shop/sold.ibd': 'rows', '/srv/db/.hidden': ''});
  mkdirSync(`${host.root}/var/lib`, {recursive: true});
  symlinkSync(`${host.root}/srv/db`, `${host.root}/var/lib/mysql`);
  const result = host.run(programText('mariadb/data-aside.sh'), 'abcd1234');
  const aside = `${host.root}/var/lib/hpcha-aside`;
  const kept = readdirSync(aside).map((name) => readdirSync(`${aside}/${name}`, {recursive: true}).sort());
  return {
    ...result,
    kept,
    left: readdirSync(`${host.root}/srv/db`),
    isLinkKept: existsSync(`${host.root}/var/lib/mysql`),
  };
}

it.each([
  ['the same', {}],
  ['another', otherDisk],
])('empties a linked data directory on %s file system, and keeps all its files', (_which, standIns) => {
  expect(moveAside(standIns)).toMatchObject({
    status: 0,
    kept: [['.hidden', 'shop', 'shop/sold.ibd']],
    left: [],
    isLinkKept: true,
  });
});

it.each([
  ['would fill the disk', {df: 'echo Avail; echo 5000'}, /MiB free, but \d+ MiB are needed/],
  ['fails', {cp: 'echo Input/output error >&2; exit 1'}, /Input\/output error/],
  ['cannot be synced', {sync: 'echo Input/output error >&2; exit 1'}, /Input\/output error/],
])('changes nothing if the copy to another file system %s', (_what, standIns, message) => {
  expect(moveAside({...otherDisk, ...standIns})).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(message),
    kept: [],
    left: ['.hidden', 'shop'],
  });
});
