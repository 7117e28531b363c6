// Which password encrypts the secrets in a dump, and that rotations replace it.

import {expect, it} from 'vitest';
import {dumpPasswordFile, dumpPasswordNotes, dumpPasswordPath} from '../../src/actions/mariadb/dump-password.ts';
import {filesWrittenBy} from '../../src/actions/reference-copies.ts';
import {rotationNamed} from '../../src/actions/rotate/catalogue.ts';
import {configOf} from './support/cluster.ts';
import {servingCluster} from './support/serving-cluster.ts';

const database = {password: 'a long database password'};
const backup = {password: 'a long backup password'};

it.each([
  ['backup.password', {database, backup}, 'backup', []],
  ['database.password', {database}, 'database', []],
  ['generated.database', {database: {}}, 'database', ['DumpPasswordNotConfigured']],
])('uses %s, and its rotation writes it on every controller', (secret, sections, rotation, notes) => {
  const config = configOf(3, sections);
  expect(dumpPasswordFile(config).content).toEqual([{secret}]);
  expect(dumpPasswordNotes(config).map(({code}) => code)).toEqual(notes);
  const context = {snapshot: servingCluster(), config, wholeConfig: config, isResumed: false};
  const writers = ['backup', 'database'].flatMap((name) =>
    rotationNamed(name)
      .stages(context)
      .steps.filter((step) => filesWrittenBy(step).some(({path}) => path === dumpPasswordPath))
      .map(({on}) => `${name} ${on}`),
  );
  expect(writers).toEqual(['server1', 'server2', 'server3'].map((host) => `${rotation} ${host}`));
});
