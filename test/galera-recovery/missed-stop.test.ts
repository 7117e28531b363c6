// MariaDB is killed during a stop only if it has served no client, and is in no step that a kill would damage.

import {expect, it} from 'vitest';
import {reasonToKill, type StoppingServer} from '../../src/controller/galera-recovery/missed-stop.ts';

const waiting: StoppingServer = {
  pid: 7,
  wasStillStarting: true,
  commands: ['systemd', 'mariadbd'],
  openFiles: ['/var/lib/mysql/galera.cache'],
  listeningMs: undefined,
};
const withData = {...waiting, openFiles: [...waiting.openFiles, '/var/lib/mysql/ibdata1']};
const deadlocked = {...withData, listeningMs: 20_000};

it.each([
  ['waits for other members', waiting, /waits for other members. Killing process 7/],
  ['still accepts clients 20 s after it joined', deadlocked, /has not begun to shut down. Killing process 7/],
])('a server that %s is killed', (_, server, reason) => {
  expect(reasonToKill(server)).toMatch(reason);
});

it.each([
  ['has been in service', {...deadlocked, wasStillStarting: false}],
  ['has closed its data in an orderly shutdown', {...waiting, wasStillStarting: false}],
  ['has opened nothing yet', {...waiting, openFiles: []}],
  ["is in InnoDB's recovery, or is shutting down", withData],
  ['has accepted clients for less than 20 s', {...withData, listeningMs: 19_999}],
  ...['wsrep_sst_maria', 'mariabackup', 'mariadb-backup', 'mbstream'].map(
    (command) => [`receives an SST through ${command}`, {...waiting, commands: [command]}] as const,
  ),
])('a server that %s is not killed', (_, server) => {
  expect(reasonToKill(server)).toBeUndefined();
});
