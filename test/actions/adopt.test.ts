// Discovery and the plan of `adopt`, from readings recorded on `lab up --like legacy`.

import {describe, expect, it} from 'vitest';
import {planAdopt} from '../../src/actions/adopt/plan.ts';
import {plannerOf} from '../../src/actions/registry.ts';
import {translate} from '../../src/base/core/message.ts';
import {slurmEntities} from '../../src/base/core/slurm-conf.ts';
import {expandHostlist} from '../../src/base/core/slurm-hostlist.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {type Change, discoverLegacyCluster, legacyContext} from './support/legacy-cluster.ts';

const refusal = (code: string) => ({
  kind: 'refusal',
  findings: expect.arrayContaining([expect.objectContaining({code})]),
});
const set = Object.assign;

describe('discovery', () => {
  it.each(['server2', 'server3'])('describes the same cluster with %s off', async (off) => {
    expect((await discoverLegacyCluster(off)).file).toEqual((await discoverLegacyCluster()).file);
  });
  it('expands host lists as Slurm does, and limits huge ones', () => {
    expect(expandHostlist('r[1-2]n[09-10],gpu')).toEqual(['r1n09', 'r1n10', 'r2n09', 'r2n10', 'gpu']);
    expect(expandHostlist('n[0-999999999][0-999999999]')).toHaveLength(65_536);
    expect(
      slurmEntities('NodeName=DEFAULT CPUs=4\nnodename=n[1-2] NodeAddr=10.0.0.[5,9]', 'NodeName').get('n2'),
    ).toEqual([
      ['CPUs', '4'],
      ['NodeAddr', '10.0.0.9'],
    ]);
  });
});

describe('a cluster built with other tools', () => {
  it('is refused by setup and start, and the only suggested remedy is adopt', async () => {
    const given = await legacyContext();
    expect(plannerOf('phases').plan(given)).toMatchObject(refusal('ClusterOfOthers'));
    expect(new Set(judge({...given, history: []}).findings.flatMap(({remedy}) => remedy ?? []))).toEqual(
      new Set(['adopt']),
    );
  });
  it('is not bootstrapped if its datadir is elsewhere', async () => {
    const given = await legacyContext(({database}) => set(database, {otherDatadir: '/srv/mysql'}));
    expect(plannerOf('bootstrap-galera').plan(given)).toMatchObject(refusal('GaleraDatadirElsewhere'));
  });
  it('gets a warning for replica 2 without a quorum', async () => {
    const given = await legacyContext(({snapshot}) => {
      const {volume} = snapshot.shared.glusterVolume.value;
      set(volume, {replicaCount: 2, bricks: volume.bricks.slice(0, 2), options: {}});
    });
    expect(judge({...given, history: []}).findings.map(({code}) => code)).toContain('GlusterTwoCopies');
  });
  it.each(['backup', 'failover-vip'])(
    '%s reports unread controllers instead of drawing a conclusion about them',
    async (action) => {
      const given = await legacyContext(({snapshot}) => {
        for (const column of Object.values<object>(snapshot.hosts))
          for (const reading of Object.values(column))
            set(reading, {kind: 'lost', error: {code: 'timeout', what: 'silent'}});
      });
      expect(plannerOf(action).plan(given)).toMatchObject(refusal('ReadingLost'));
    },
  );
});

describe('adopt', () => {
  it('keeps its stage order, gives every master a replica, and reports what it leaves behind', async () => {
    const answer = planAdopt(await legacyContext(({first}) => first.hosts.push(['10.9.9.9', 'server2'])));
    if (answer.kind !== 'plan') throw new Error(JSON.stringify(answer));
    const {stages, steps, notes} = answer.plan;
    expect(stages.map(({id}) => id).join(' ')).toMatch(
      /^preflight adopt-begin adopt-mariadb .*vip-standbys adopt-vip-owner vip-first .*mariadb-restart .*adopt-slurm-control .*slurm-primary .*adopt-end$/,
    );
    expect(new Set(steps.filter(({stage}) => stage === 'redis-ring').map(({title}) => String(title))).size).toBe(3);
    expect(new Set(steps.map(({id}) => id)).size).toBe(steps.length);
    expect(
      [...stages, ...steps].map(({title}) => title).filter((title) => translate(title, 'ko') === String(title)),
    ).toEqual(['Slurm: munge']);
    expect(notes.map(({code}) => code).filter((code) => code.startsWith('Adopt'))).toEqual([
      'AdoptLeftovers',
      'AdoptOldSite',
      'AdoptSecondSlurm',
      'AdoptRedisEviction',
      'AdoptHostsDiffer',
    ]);
  });

  it.each<[string, boolean, Change]>([
    ['AdoptSlurmSettings', true, ({file}) => delete file.slurm.options.PriorityType],
    ['AdoptSlurmSettings', true, ({file}) => delete file.slurm.options.TaskPlugin],
    ['AdoptSlurmSettings', true, ({file}) => delete file.nodes.compute_nodes[0].options],
    ['AdoptSlurmSettings', true, ({file}) => delete file.slurm.partitions],
    ['AdoptAccountingSettings', true, ({first}) => set(first.slurm, {accountingConf: 'PurgeJobAfter=12month'})],
    ['AdoptAccountsByName', true, ({first}) => first.accounts.push({user: 'app', host: 'login1'})],
    ['AdoptOtherClients', true, ({first}) => first.connections.push({port: 24007, peer: '10.77.1.50'})],
    ['AdoptOtherAddresses', true, ({first}) => first.vrrp[0].addresses.push('10.1.1.1')],
    ['AdoptNotWhole', false, ({database}) => set(database.status, {wsrep_local_state_comment: 'Joined'})],
    ['AdoptUnsupported', false, ({first}) => set(first.slurm, {accountingConf: 'StorageHost=db.example'})],
    ['AdoptUnsupported', false, ({database}) => set(database.variables, {wsrep_provider_options: 'socket.ssl = YES'})],
    ['AdoptRedisOpen', false, ({first}) => set(first.redis, {directives: []})],
    ['AdoptOptionsWin', false, ({database}) => set(database, {addressFile: '/etc/mysql/mariadb.conf.d/99-galera.cnf'})],
    [
      'AdoptPortTaken',
      false,
      ({first, file}) => [
        set(file.nodes.controllers[0].services, {web: true}),
        first.listening.push({port: 443, unit: 'apache2'}),
      ],
    ],
  ])('is refused with %s; overridable: %s', async (code, acceptable, change) => {
    expect(planAdopt(await legacyContext(change))).toMatchObject(refusal(code));
    expect(planAdopt(await legacyContext(change, [code]))).toMatchObject(
      acceptable ? {plan: {danger: 'destructive'}} : refusal(code),
    );
  });

  it('does not take a controller’s address in a storage network for another client', async () => {
    const context = await legacyContext(({first, file}) => [
      first.connections.push({port: 24007, peer: '10.9.0.2'}),
      set(file.nodes.controllers[1], {aliases: ['10.9.0.2']}),
    ]);
    expect(planAdopt(context).kind).toBe('plan');
  });
});
