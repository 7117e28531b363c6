// The order and the refusals of `node`, `upgrade` and `restore` from a snapshot.

import {describe, expect, it} from 'vitest';
import {unmountStep} from '../../src/actions/glusterfs/stop.ts';
import {plannerOf} from '../../src/actions/registry.ts';
import type {ActionInput} from '../../src/base/core/action-form.ts';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import {slurmSuccessors} from '../../src/base/core/upgrade-compatibility.ts';
import {scratchHost} from '../support/scratch-host.ts';
import {bareSnapshot, planOf, seen, survey, withReadings} from './support/cluster.ts';
import {lifecyclePlans} from './support/sample-plans.ts';
import {configWith, servingCluster, withThirdDead} from './support/serving-cluster.ts';
import {withVolume} from './support/volume.ts';
import {expectWords, findingOf, saidBy} from './support/words.ts';

const ask = (action: string, input: ActionInput, snapshot: Snapshot, config = configWith(3)) =>
  plannerOf(action).plan({config, snapshot, input, overrides: []});
const codes = (...asked: Parameters<typeof ask>) => saidBy(ask(...asked)).map(({code}) => code);

describe('node', () => {
  const swap = {comes: 'server4', goes: 'server3'};

  it('adds a new controller to the peers of the VIP owner before starting its keepalived', () => {
    const ids = planOf(ask('node', {comes: 'server4'}, servingCluster(), configWith(4))).stages.map(({id}) => id);
    expect(ids.filter((id) => /vip-(peers|others)/.test(id))).toEqual(['vip-peers', 'vip-others']);
  });

  it('unmounts a removed host as stop does, which outlasts a user check that keeps the mount busy', () => {
    const {steps} = lifecyclePlans['node remove, a live controller']();
    const operations = steps.filter(({stage}) => stage === 'members-retire').map(({operation}) => operation);
    expect(operations[1]).toEqual(unmountStep('server3', configWith(3)).operation);
  });

  it('replaces the brick of a dead controller, and runs no step on that controller', () => {
    const {steps, without, notes} = planOf(ask('node', swap, withThirdDead(), configWith(4)));
    expect(steps.map(({title}) => title).map(String)).toContain(
      'gluster replace-brick server3:/brick server4:/brick commit force',
    );
    expect([steps.filter(({on}) => on === 'server3'), without, notes[0]?.code]).toEqual([
      [],
      ['server3'],
      'MembersKeepOff',
    ]);
  });

  it('resets a sentinel if any entry of its list is down', () => {
    const {steps} = planOf(ask('node', swap, withThirdDead(), configWith(4)));
    const operation = steps.find(({stage}) => stage === 'members-redis')?.operation;
    const isDone = new RegExp(operation?.kind === 'redis' ? operation.look.matches : '', 'm');
    const lists = ['sentinel\nsentinel', 's_down,sentinel\nsentinel', 'sentinel\ns_down,sentinel'];
    expect(lists.map((list) => isDone.test(list))).toEqual([true, false, false]);
  });

  it('tells how to go on if the controller is off but still connected, without advising node remove', () => {
    const finding = findingOf(ask('node', swap, withThirdDead(true), configWith(4)), 'MembersStillAlive');
    expectWords(finding, {
      en: [/run this command again\. If it is already off/, /^(?!.*node remove)/s],
      ko: [/다시 실행하십시오\. 이미 꺼져 있다면/, /^(?!.*node remove)/s],
    });
  });

  it('refuses changes that would lose data or the quorum', () => {
    expect(codes('node', swap, withThirdDead(true), configWith(4))).toEqual(['MembersStillAlive']);
    expect(codes('node', swap, withVolume(withThirdDead(), {bricks: [{}, {online: false}]}), configWith(4))).toEqual([
      'MembersVolumeUnfit',
    ]);
    expect(codes('node', {goes: 'server3'}, servingCluster())).toEqual(['MembersTooFew']);
    expect(codes('node', {goes: 'server3'}, withThirdDead(true))).toEqual(['MembersTooFew']);
    expect(codes('node', {comes: 'server3'}, bareSnapshot(configWith(3)))).toContain('MembersNotServing');
    expect(codes('node', {comes: 'server4'}, servingCluster(), configWith(4, {redis: {mode: 'cluster'}}))).toContain(
      'MembersRedisCluster',
    );
  });
});

describe('upgrade', () => {
  it.each([
    ['20.11.4', '22.05'],
    ['22.05.8', '23.11'],
    ['23.02.1', '24.11'],
    ['24.11.5', '26.05'],
  ])('allows an upgrade from Slurm %s to at most %s', (from, to) => {
    expect(slurmSuccessors(from).at(-1)).toBe(to);
  });

  it('refuses before anything changes', () => {
    expect(codes('upgrade', {to: '13'}, servingCluster())).toEqual(['UpgradeSlurmTooFar']);
    expect(codes('upgrade', {to: 'forky'}, servingCluster())).toEqual(['UpgradeSkipsRelease']);
    expect(codes('upgrade', {to: '12'}, servingCluster())).toEqual(['UpgradeThere']);
  });

  it.each([
    [{count: 1}, ['UpgradeJobs']],
    [{why: 'timed out'}, ['UpgradeJobsUnknown']],
  ])('refuses when it is planned if the jobs of users are %j', (jobCount, expected) => {
    expect(codes('upgrade', {to: '13', emptyQueue: true}, {...servingCluster(), jobCount})).toEqual(expected);
  });

  it('counts the jobs that would be lost, without the job of the user checks', () => {
    const queries = (input: ActionInput) =>
      plannerOf('upgrade').needsJobCount({snapshot: servingCluster(), config: configWith(3), input});
    const [, , program, , ...args] = queries({to: '13'})[0].argv;
    const host = scratchHost({squeue: "printf '%s\\n' '7|       train' '8| hpcha-probe'"});
    expect([host.run(program, ...args).stdout, queries({})]).toEqual(['7\n', []]);
    expect(scratchHost({squeue: 'exit 1'}).run(program, ...args).status).toBe(1);
  });

  it('installs a release on one controller at a time, and on a compute node last', () => {
    const {stages, steps} = planOf(ask('upgrade', {to: '13', emptyQueue: true}, servingCluster()));
    const hosts = new Set(steps.flatMap(({stage, on}) => (stage === 'upgrade-packages' ? on : [])));
    expect(stages.find(({id}) => id === 'upgrade-packages')?.mode).toBe('rolling');
    expect([...hosts]).toEqual(['server1', 'server2', 'server3', 'node001']);
  });

  it('downloads and backs up before it stops, and blocks the services before it installs', () => {
    const {stages, notes} = planOf(ask('upgrade', {to: '13', emptyQueue: true}, servingCluster()));
    expect(stages.map(({id}) => id).join()).toMatch(
      /^upgrade-fetch,.*backup-take.*stop-mariadb.*upgrade-hold,upgrade-packages$/,
    );
    expect(notes.map(({code}) => code)).toEqual(['UpgradeForgets']);
  });

  it.each([
    ['a release upgrade', {to: '13', emptyQueue: true}, [], 'server3', 'hpcha-etcd'],
    ['a package upgrade', {}, ['returned'], 'node001', 'munge'],
  ])('restarts a daemon that %s does not stop', (_kind, input, underWay, host, unit) => {
    const {steps} = planOf(ask('upgrade', input, servingCluster({underWay})));
    const commands = steps.filter(({on}) => on === host).map(({operation}) => operation.argv?.join(' '));
    expect(commands).toContainEqual(expect.stringMatching(`try-restart .*${unit}`));
  });

  it("does not restart a site's own nginx on a compute node", () => {
    const {steps} = planOf(ask('upgrade', {to: '13', emptyQueue: true}, servingCluster()));
    const restartsNginx = ({operation}) => /try-restart .*nginx/.test(operation.argv?.join(' '));
    expect(steps.filter(restartsNginx).map(({on}) => on)).toEqual(['server1', 'server2', 'server3']);
  });

  function nodeUpgrade(badNodes = []) {
    const base = configWith(3);
    const [node] = base.nodes.compute_nodes;
    const compute_nodes = [
      {...node, hostname: 'login1', ip_address: '10.0.9.1', node_type: 'login'},
      node,
      {...node, hostname: 'node002', ip_address: '10.0.9.2'},
    ];
    const surveys = Object.fromEntries(compute_nodes.map((each) => [each.hostname, seen(survey(each.ip_address))]));
    const snapshot = withReadings(servingCluster({underWay: ['returned']}), 'survey', surveys);
    const config = {...base, nodes: {...base.nodes, compute_nodes}};
    const shared = {...snapshot.shared, slurmCluster: seen({jobsByState: {}, badNodes})};
    return planOf(ask('upgrade', {}, {...snapshot, shared}, config));
  }

  const nodesThatMustRespond = ({steps}) =>
    steps.filter(({after}) => after?.some(({args}) => args.argv?.[0].endsWith('scontrol'))).map(({on}) => on);

  it('tries new packages on a node that is in service, whose slurmd must then respond', () => {
    const plan = nodeUpgrade([{node: 'node001', state: 'down*'}]);
    expect(plan.failAlone).toEqual(['login1', 'node001']);
    expect(nodesThatMustRespond(plan)).toEqual(['node002']);
  });

  it('accepts a stopped slurmd if all nodes are out of service', () => {
    const plan = nodeUpgrade([{node: 'node[001-002]', state: 'drained'}]);
    expect(plan.failAlone).toEqual(['login1', 'node002']);
    expect(nodesThatMustRespond(plan)).toEqual([]);
  });

  it('tries new packages on one node that runs jobs, and does not continue if that node fails', () => {
    const {stages, steps, failAlone} = nodeUpgrade();

    const installs = steps.filter(({operation}) => operation.kind === 'package');
    const hostsByStage = stages.map(({id}) => installs.filter(({stage}) => stage === id).map(({on}) => on));
    expect(hostsByStage).toEqual([['node001'], ['login1', 'node002'], []]);
    expect(failAlone).toEqual(['login1', 'node002']);
  });

  it('warns that it is untested on Ubuntu', () => {
    const jammy = servingCluster({os: {id: 'ubuntu', version: '22.04', codename: 'jammy'}});
    expect(codes('upgrade', {to: 'noble', emptyQueue: true}, jammy)).toContain('NotTriedYet');
  });

  it('makes setup refuse while the upgrade is unfinished', () => {
    const half = servingCluster({underWay: ['held', 'upgrade+to_trixie+empty-queue']});
    expect(saidBy(ask('phases', {from: 0, to: 7}, half))).toMatchObject([
      {code: 'WorkUnfinished', params: {command: 'upgrade --to trixie --empty-queue'}},
    ]);
  });
});

describe('restore from a snapshot', () => {
  const config = configWith(3, {backup: {repository: '/srv/r', password: 'in the safe'}});

  it('cannot be listed without a repository, whatever the state of the databases', () => {
    const serving = servingCluster();
    const unread = {...serving, hosts: {...serving.hosts, mariadb: {}}};
    expect(codes('backup', {mode: 'list'}, unread)).toEqual(['BackupNoRepository']);
  });

  it('needs a repository, and with --all also hosts without a cluster', () => {
    expect(codes('restore', {service: 'redis'}, servingCluster())).toEqual(['BackupNoRepository']);
    expect(codes('restore-cluster', {}, servingCluster(), config)).toEqual(['RestoreNotBare']);
  });

  it('generates no secret before the old ones are restored', () => {
    expect(JSON.stringify(planOf(ask('restore-cluster', {}, bareSnapshot(config), config)).steps)).not.toContain(
      'generated.',
    );
  });

  it.each([
    ['1a2b3c4d', 0, ''],
    ['5e6f7a8b', 1, 'Continue it with --from 1a2b3c4d'],
  ])('resumes a recovery from 1a2b3c4d with --from %s only if that is the same snapshot', (from, status, advice) => {
    const surveys = config.nodes.controllers.map(({hostname, ip_address}) => [
      hostname,
      seen(survey(ip_address, {underWay: ['restore+all']})),
    ]);
    const unfinished = withReadings(bareSnapshot(config), 'survey', Object.fromEntries(surveys));
    const {stages, steps} = planOf(ask('restore-cluster', {from}, unfinished, config));
    const [, , program, , directory, id] = steps.find(({stage}) => stage === stages[0].id).operation.act.argv;
    const host = scratchHost({}, {'/var/backups/hpcha/server1/fetched/id': '1a2b3c4d\n'});
    expect(host.run(program, host.root + directory, id)).toMatchObject({
      status,
      stderr: expect.stringContaining(advice),
    });
  });

  it.each(['/etc/passwd', '/mnt/glusterfs/../x', '/mnt/glusterfs', '/mnt/glusterfs/slurm'])(
    'rejects --path %s',
    (path) => {
      expect(() => ask('restore', {path}, servingCluster(), config)).toThrow('--path');
    },
  );
});
