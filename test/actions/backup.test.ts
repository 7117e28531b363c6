// `backup` and `restore` use only Synced databases, and a restore always backs up the current data first.

import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import type {ActionInput} from '../../src/base/core/action-form.ts';
import type {PlanResult} from '../../src/base/core/plan.ts';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import {hostFacts} from '../probes/support/readings.ts';
import {codesOf, lost, planOf, rested, running, seen, withReadings} from './support/cluster.ts';
import {config, controller, healthy} from './support/healthy.ts';
import {expectWords, findingOf} from './support/words.ts';

function ask(action: string, input: ActionInput, snapshot: Snapshot = healthy()): PlanResult {
  return plannerOf(action).plan({snapshot, config, input, overrides: []});
}

/** The names of the backups on each controller. */
function withCopies(copies: Readonly<Record<string, readonly string[]>>, snapshot = healthy()): Snapshot {
  const readings = Object.entries(copies).map(([host, backups]) => [host, seen(hostFacts(host, {backups}))] as const);
  return withReadings(snapshot, 'host', Object.fromEntries(readings));
}

const older = '20261216T023000Z';
const newer = '20261217T023000Z';

describe('backup', () => {
  it('backs up every controller in turn with the nightly script', () => {
    const plan = planOf(ask('backup', {}));
    expect(plan.danger).toBe('safe');
    const taken = plan.steps.filter(({stage}) => stage === 'backup-take');
    expect(taken.map(({on}) => on)).toEqual(['server1', 'server2', 'server3']);
    expect(taken[0]?.before).toMatchObject([{name: 'galera-synced'}]);
    expect(plan.stages.find(({id}) => id === 'backup-take')?.mode).toBe('rolling');
  });

  it('skips a database that may be stale with a warning, and refuses if none is left', () => {
    const one = withReadings(healthy(), 'mariadb', {server2: seen(rested(7n, false)), server3: lost('no route')});
    const plan = planOf(ask('backup', {}, one));
    expect(plan.steps.map(({on}) => on)).not.toContain('server2');
    expect(plan.notes).toMatchObject([{code: 'BackupLeftOut', params: {hosts: 'server2, server3'}}]);
    const donor = running({wsrep_local_state: '2', wsrep_local_state_comment: 'Donor/Desynced'});
    const none = withReadings(one, 'mariadb', {server1: seen(donor), server3: seen(rested(7n, false))});
    expectWords(findingOf(ask('backup', {}, none), 'BackupNowhere'), {
      en: [/No database is Synced/, /bootstrap-galera/],
      ko: [/Synced인 데이터베이스가 없어/, /bootstrap-galera/],
    });
  });
});

describe('backup verify', () => {
  it('verifies the newest dump of each controller that has one, also without a repository', () => {
    const plan = planOf(ask('backup', {mode: 'verify'}, withCopies({server1: [older], server3: [newer]})));
    expect(plan.steps.filter(({stage}) => stage === 'backup-verify').map(({on}) => on)).toEqual(['server1', 'server3']);
    expect(plan.stages.map(({id}) => id)).not.toContain('backup-take');
  });

  it('is refused if there is no backup', () => {
    expectWords(findingOf(ask('backup', {mode: 'verify'}), 'BackupNoneToVerify'), {
      en: [/has a backup to verify/, /hpcha-tui backup/],
      ko: [/검증할 백업이 없습니다/, /hpcha-tui backup/],
    });
  });
});

describe('restore', () => {
  it('verifies the backup and backs up the current data before it restores', () => {
    const plan = planOf(ask('restore', {}, withCopies({server1: [older], server3: [newer, older]})));
    expect(plan).toMatchObject({danger: 'destructive', target: config.cluster.name});
    const acts = plan.steps.flatMap(({on, operation}) => {
      if (operation.kind === 'exec') return [[on, ...operation.argv.slice(1)].join(' ')];
      if (operation.kind === 'verify' && operation.act.via === 'exec') {
        return [[on, ...operation.act.argv.slice(1)].join(' ')];
      }
      return [];
    });
    // The backup being restored may be the oldest one, so the new backup must not rotate it out.
    expect(acts).toEqual([`server3 check ${newer}`, `server3 take ${newer}`, `server3 restore ${newer}`]);
    expect(plan.evidence?.rows).toEqual([
      ['server1', older],
      ['server2', '-'],
      ['server3', `${newer} ${older}`],
    ]);
  });

  it('stops slurmdbd during the restore and always restarts it, only where it was running', () => {
    const unit = controller().slurmdbd;
    const copies = withCopies({server1: [newer]});
    const snapshot = withReadings(copies, 'slurm', {
      server1: seen(controller({slurmdbd: {...unit, active: 'active'}})),
      server2: seen(controller({slurmdbd: {...unit, active: 'inactive'}})),
    });
    const plan = planOf(ask('restore', {database: 'slurm_acct_db'}, snapshot));
    const accounting = plan.steps.filter(({title}) => title.toString().includes('slurmdbd'));
    expect(accounting.map(({on, title}) => `${on} ${title}`)).toContain('server1 stop slurmdbd');
    expect(accounting.map(({on}) => on)).not.toContain('server2');
    expect(plan.stages.find(({id}) => id === 'restore-resume')).toMatchObject({when: 'always'});
    expect(
      planOf(ask('restore', {database: 'auth_db'}, snapshot))
        .steps.map(({title}) => title)
        .map(String),
    ).not.toContain('stop slurmdbd');
  });

  it('does not list an unreachable controller as having no backups', () => {
    const {evidence} = ask('restore', {}, withReadings(healthy(), 'host', {server1: lost('no route')}));
    expect(evidence.rows[0].map(String)).toEqual(['server1', 'NOT READ: no route']);
  });

  it('refuses an unknown backup unless the operator also names the controller', () => {
    const snapshot = withCopies({server1: [older]});
    expect(codesOf(ask('restore', {}, healthy()))).toEqual(['RestoreNoCopy@cluster']);
    const refused = ask('restore', {from: newer}, snapshot);
    expectWords(findingOf(refused, 'RestoreNoCopy'), {
      en: [/name: 20261217T023000Z/, /--host/],
      ko: [/이름: 20261217T023000Z/, /--host/],
    });
    expect(refused).toMatchObject({evidence: {rows: [['server1', older], expect.anything(), expect.anything()]}});
    expect(planOf(ask('restore', {from: newer, host: 'server2'}, snapshot)).steps[0]?.on).toBe('server2');
  });

  it('refuses to restore into a database outside the Primary component', () => {
    const down = withReadings(withCopies({server1: [older]}), 'mariadb', {server1: seen(rested(7n, false))});
    expect(codesOf(ask('restore', {host: 'server1'}, down))).toEqual(['RestoreNowhere@cluster']);
  });

  it('rejects invalid backup and database names before they reach the root script', () => {
    for (const from of ['../../etc', '20261218', '$(id)'])
      expect(() => ask('restore', {from}, withCopies({}))).toThrow('not a valid backup name');
    expect(() => ask('restore', {database: 'a b'}, withCopies({}))).toThrow('letters, digits, _ and -');
  });
});

describe('while no database is Synced', () => {
  const withRepository = {...config, backup: {...config.backup, repository: '/srv/r', password: 'in the safe'}};
  const stopped = seen(rested(7n, false));
  const withoutRoute = (snapshot, ...hosts) =>
    ['reach', 'host', 'mariadb'].reduce(
      (all, probe) => withReadings(all, probe, Object.fromEntries(hosts.map((host) => [host, lost('no route')]))),
      snapshot,
    );
  const galeraDown = withoutRoute(withReadings(healthy(), 'mariadb', {server2: stopped, server3: stopped}), 'server1');
  const plan = (action, input, snapshot = galeraDown) =>
    plannerOf(action).plan({snapshot, config: withRepository, input, overrides: []});
  const hostsOf = (result) => [...new Set(planOf(result).steps.map(({on}) => on))];

  it.each([
    ['backup', {mode: 'list'}],
    ['restore', {path: '/mnt/glusterfs/home/kim'}],
    ['restore', {service: 'redis'}],
  ])('%s %j runs on a reachable controller', (action, input) => {
    expect(hostsOf(plan(action, input))).toEqual(['server2']);
  });

  it('backup takes a snapshot of everything else, and warns of the databases', () => {
    const {stages, notes} = planOf(plan('backup', {}));
    expect(stages.map(({id}) => id)).toEqual(['backup-program', 'archive-open', 'archive-work']);
    expect(notes).toMatchObject([{code: 'BackupLeftOut', params: {hosts: 'server1, server2, server3'}}]);
  });

  it.each([
    ['backup', {mode: 'verify'}],
    ['restore', {service: 'mariadb'}],
    ['restore', {service: 'slurm'}],
  ])('%s %j is refused, because it needs a database', (action, input) => {
    expect(plan(action, input).kind).toBe('refusal');
  });

  it('backup list names the unreachable controllers if there is no other', () => {
    const unreachable = withoutRoute(galeraDown, 'server2', 'server3');
    expect(codesOf(plan('backup', {mode: 'list'}, unreachable))).toEqual([
      'ReadingLost@server1',
      'ReadingLost@server2',
      'ReadingLost@server3',
    ]);
  });
});
