// Phase 2: which node is bootstrapped, which nodes join, the order of restarts, and the privileges of the accounts.

import {describe, expect, it} from 'vitest';
import {databaseAccounts} from '../../src/actions/mariadb/deploy-accounts.ts';
import {planPhases} from '../../src/actions/setup.ts';
import type {Plan} from '../../src/base/core/plan.ts';
import {maskContent} from '../../src/base/core/secret.ts';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import {arbitratorOf, galeraSize} from '../../src/engine/cluster/mariadb.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';
import {
  bareSnapshot,
  codesOf,
  configOf,
  planOf,
  rested,
  running,
  seen,
  stopped,
  unit,
  withReadings,
} from './support/cluster.ts';

const config = configOf();
const bare = bareSnapshot(config);

function plan(snapshot: Snapshot, given: ClusterConfig = config) {
  return planPhases({snapshot, config: given, input: {from: 2, to: 2}, overrides: []});
}

function titles(of: Plan, stage: string): readonly string[] {
  return of.steps.filter((step) => step.stage === stage).map(({on, title}) => `${on}: ${title}`);
}

function settingsOn(of: Plan, host: string): string {
  const file = of.steps.find(({on, title}) => on === host && String(title) === 'write the server settings')?.operation;
  return file?.kind === 'file' ? maskContent(file.content) : '';
}

describe('freshly installed hosts', () => {
  const made = planOf(plan(bare));

  it('bootstrap the first controller after checking every database controller again', () => {
    const [bootstrap] = made.steps.filter(({stage}) => stage === 'mariadb-bootstrap');
    expect(bootstrap?.on).toBe('server1');
    expect(bootstrap?.operation).toMatchObject({
      kind: 'exec',
      argv: expect.arrayContaining(['systemd-run', 'galera_new_cluster']),
    });
    expect(bootstrap?.before.map(({name, on}) => `${name}@${on}`)).toEqual(
      ['galera-at-rest', 'galera-fresh'].flatMap((name) =>
        ['server1', 'server2', 'server3'].map((host) => `${name}@${host}`),
      ),
    );
    expect(bootstrap?.after.map(({name}) => name)).toEqual(['galera-primary', 'galera-synced', 'galera-size']);
  });

  it('join one at a time, each verified to be Synced and in the same cluster', () => {
    expect(titles(made, 'mariadb-join')).toEqual(['server2: join the cluster', 'server3: join the cluster']);
    expect(made.stages.find(({id}) => id === 'mariadb-join')?.mode).toBe('rolling');
  });

  it('restart no database server', () => {
    expect(
      made.steps.filter(({operation}) => operation.kind === 'restart' && !operation.unit.startsWith('hpcha-')),
    ).toEqual([]);
  });

  it('have the whole member list on every node, never an empty one', () => {
    for (const host of ['server1', 'server2', 'server3']) {
      expect(settingsOn(made, host)).toContain('wsrep_cluster_address = gcomm://10.0.0.101,10.0.0.102,10.0.0.103\n');
    }
  });

  it('commit durably by default', () => {
    const settings = settingsOn(made, 'server1');
    expect(settings).toContain('innodb_flush_log_at_trx_commit = 1\n');
    expect(settings).toContain('innodb_lock_wait_timeout = 900\n');
    expect(settings).toContain('wsrep_sst_auth = mysql:\n');
  });
});

describe('a running cluster', () => {
  const up = withReadings(bare, 'mariadb', {
    server1: seen(running()),
    server2: seen(running()),
    server3: seen(running()),
  });
  const made = planOf(plan(up));

  it('is never bootstrapped', () => {
    expect(titles(made, 'mariadb-bootstrap')).toEqual([]);
  });

  it('restarts changed nodes one at a time, the first controller last, only while all are Synced', () => {
    expect(titles(made, 'mariadb-restart').map((title) => title.slice(0, 7))).toEqual([
      'server3',
      'server2',
      'server1',
    ]);
    const [first] = made.steps.filter(({stage}) => stage === 'mariadb-restart');
    expect(first?.before.filter(({name}) => name === 'galera-synced').map(({on}) => on)).toEqual([
      'server1',
      'server2',
      'server3',
    ]);
  });

  it('makes a server that was alone before a power failure check for a running cluster first', () => {
    const title = 'write the systemd drop-in for mariadb';
    const file = made.steps.find((step) => step.on === 'server2' && String(step.title) === title)?.operation;
    expect(file?.kind === 'file' && file.content.join('')).toContain('for peer in 10.0.0.101 10.0.0.103; do');
  });

  it('sets a restart marker when the settings of a running server change', () => {
    const file = made.steps.find(({title}) => String(title) === 'write the server settings')?.operation;
    expect(file).toMatchObject({marks: ['mariadb']});
  });
});

describe('after an orderly stop', () => {
  it('checks and starts the node that stopped last, then the others', () => {
    const down = withReadings(bare, 'mariadb', {
      server1: seen(rested(4n, false)),
      server2: seen(rested(6n, true)),
      server3: seen(rested(5n, false)),
    });
    const made = planOf(plan(down));
    expect(titles(made, 'mariadb-bootstrap')[0]).toBe('server2: bootstrap from the node that stopped last');
    expect(made.steps.find(({stage}) => stage === 'mariadb-bootstrap')?.before.map(({name}) => name)).toContain(
      'galera-safe-to-bootstrap',
    );
    expect(titles(made, 'mariadb-join')).toEqual(['server1: join the cluster', 'server3: join the cluster']);
  });
});

describe('leftovers', () => {
  it('of an aborted bootstrap are removed before anything starts', () => {
    const left = stopped({
      bootstrapLeftovers: ['/run/mariadb-wsrep-new-cluster', 'systemd environment: _WSREP_NEW_CLUSTER'],
    });
    const made = planOf(plan(withReadings(bare, 'mariadb', {server2: seen(left)})));
    expect(titles(made, 'mariadb-server').filter((title) => /aborted|_WSREP_NEW_CLUSTER/.test(title))).toEqual([
      'server2: remove the flag of an aborted bootstrap',
      'server2: unset _WSREP_NEW_CLUSTER in systemd',
    ]);
  });

  it('a standalone server that the package started is stopped after checking that it has no databases', () => {
    const standalone = stopped({
      unit: unit('mariadb.service', 'active'),
      process: 'running',
      status: {},
      variables: {wsrep_on: 'OFF'},
    });
    const made = planOf(plan(withReadings(bare, 'mariadb', {server1: seen(standalone)})));
    const stop = made.steps.find(({title}) => String(title) === 'stop the standalone MariaDB server');
    expect(stop?.before.map(({name}) => name)).toEqual(['galera-not-primary', 'galera-no-foreign-data']);
  });

  it('databases of a standalone server block the phase, and the refusal names them', () => {
    const foreign = stopped({datadir: 'data', databases: ['shop']});
    expect(codesOf(plan(withReadings(bare, 'mariadb', {server2: seen(foreign)})))).toEqual([
      'GaleraForeignData@server2',
    ]);
  });
});

describe('the arbitrator', () => {
  it('votes on the controller without a server when the servers are two', () => {
    const two = configOf(3, {}, [{}, {}, {mariadb: false}]);
    expect(arbitratorOf(two)?.hostname).toBe('server3');
    expect(galeraSize(two)).toBe(3);
    const made = planOf(plan(bareSnapshot(two), two));
    expect(titles(made, 'mariadb-arbitrator')).toContain('server3: start the arbitrator');
  });

  it('is not needed with three servers, and a warning appears if it is needed but has no host', () => {
    expect(arbitratorOf(config)).toBeUndefined();
    const two = configOf(2, {storage: {gluster: {replica_count: 2, accept_replica_2: true}}});
    expect(planOf(plan(bareSnapshot(two), two)).notes.map(({code}) => code)).toContain('GaleraEvenWithoutArbitrator');
  });
});

describe('accounts', () => {
  it('exist for the administrator, the monitor, slurmdbd and auth, each with its own privileges', () => {
    expect(databaseAccounts(config).map(({user, privileges}) => `${user} ${privileges.kind}`)).toEqual([
      'admin all',
      'hpcha_monitor monitor',
      'slurm owner',
      'auth owner',
    ]);
  });

  it('accept logins only from the addresses of the controllers', () => {
    for (const {hosts} of databaseAccounts(config)) expect(hosts).not.toContain('%');
    expect(databaseAccounts(config)[1]?.hosts).toEqual(['localhost', '127.0.0.1']);
  });

  it('get passwords as hashes only', () => {
    const refs = planOf(plan(bare))
      .steps.flatMap(({operation}) =>
        operation.kind === 'sql' ? [...operation.statements.flat(), ...operation.look.expect] : [],
      )
      .filter((part) => typeof part !== 'string');
    expect(refs.length).toBeGreaterThan(0);
    expect(new Set(refs.map(({form}) => form))).toEqual(new Set(['mysql-native']));
  });

  it('cannot use a reserved name', () => {
    const root = configOf(3, {database: {user: 'root', password: 'x'}});
    expect(codesOf(plan(bareSnapshot(root), root))).toEqual(['DatabaseUserReserved@cluster']);
  });
});
