// The runs of `upgrade --reboot` and `--if-needed`, and the programs that reboot the hosts.

import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {programText} from '../../src/assets.ts';
import {scratchHost} from '../support/scratch-host.ts';
import {lost, planOf, seen, survey, withReadings} from './support/cluster.ts';
import {configWith, servingCluster} from './support/serving-cluster.ts';
import {saidBy} from './support/words.ts';

const base = configWith(3);
const [node] = base.nodes.compute_nodes;
const compute_nodes = [node, {...node, hostname: 'login1', ip_address: '10.0.9.1', node_type: 'login'}];
const config = {...base, nodes: {...base.nodes, compute_nodes}};

/** `markers` has the progress markers by host. Those under `controllers` apply to each controller without its own. */
function clusterWith(markers, {reboots = true, badNodes = []} = {}) {
  const cluster = servingCluster();
  const controllers = config.nodes.controllers.map(({hostname}) => hostname);
  const surveys = [...config.nodes.controllers, ...compute_nodes].map(({hostname, ip_address}) => {
    const underWay = markers[hostname] ?? (controllers.includes(hostname) ? markers.controllers : []) ?? [];
    return [hostname, seen({...(cluster.hosts.survey[hostname]?.value ?? survey(ip_address)), underWay})];
  });
  const {value: slurm} = cluster.hosts.slurm.server1;
  const surveyed = withReadings(cluster, 'survey', Object.fromEntries(surveys));
  const snapshot = withReadings(surveyed, 'slurm', {server1: seen({...slurm, conf: {...slurm.conf, reboots}})});
  return {...snapshot, shared: {...snapshot.shared, slurmCluster: seen({jobsByState: {}, badNodes})}};
}

const ask = (input, snapshot) => plannerOf('upgrade').plan({config, snapshot, input, overrides: []});
const next = (input, markers, more?) => planOf(ask({reboot: true, ...input}, clusterWith(markers, more)));
const stagesOf = ({stages}) => stages.map(({id}) => id);
const hostsOf = ({steps}, stage) => [...new Set(steps.flatMap((step) => (step.stage === stage ? step.on : [])))];
const done = ['renewed', 'returned'];

describe('the runs', () => {
  it('reboot a controller between its upgrade and its return, without the lock on it', () => {
    const cluster = clusterWith({server3: ['renewed', 'reboot-due']});
    const maintenance = {owner: 'root', reason: 'maintenance', since: 1};
    const server3 = seen({...cluster.hosts.keepalived.server3.value, maintenance});
    const plan = planOf(ask({reboot: true}, withReadings(cluster, 'keepalived', {server3})));
    expect([stagesOf(plan), plan.without, plan.continues]).toEqual([['upgrade-reboot'], ['server3'], true]);
    expect(stagesOf(next({}, {server3: ['renewed']}))).toContain('return-mariadb');
  });

  it('take a controller out of service again if it was returned before its reboot', () => {
    const plan = next({}, {server3: ['renewed', 'reboot-due']});
    expect(stagesOf(plan).join()).toMatch(/leave-vip,leave-record,.*leave-mariadb.*,upgrade-reboot$/);
  });

  it('do not reboot a controller if another one has failed since its maintenance began', () => {
    const snapshot = withReadings(clusterWith({server3: ['renewed', 'reboot-due']}), 'reach', {server2: lost('off')});
    expect(saidBy(ask({reboot: true}, snapshot)).map(({code}) => code)).toContain('PartNotSeen');
  });

  it('reboot nothing if the upgrade is continued without --reboot', () => {
    expect(stagesOf(next({reboot: false}, {server3: ['renewed', 'reboot-due']}))).toContain('return-mariadb');
  });

  it('return the controller that runs the command to service, and reboot it last, without a lasting maintenance', () => {
    const own = {ownHost: 'server3'};
    expect(stagesOf(next(own, {server3: ['renewed', 'reboot-due']}))).toContain('return-mariadb');

    const finished = [...done, 'nodes-renewed'];
    const plan = next(own, {controllers: finished, server3: [...finished, 'reboot-due'], node001: ['reboot-due']});
    expect(stagesOf(plan).join()).toMatch(/leave-mariadb.*,upgrade-node-reboots,upgrade-own-reboot,finished$/);
    expect(stagesOf(plan)).not.toContain('leave-record');
    expect([hostsOf(plan, 'upgrade-node-reboots'), hostsOf(plan, 'upgrade-own-reboot')]).toEqual([
      ['server1'],
      ['server3'],
    ]);
    expect(plan.continues).toBeUndefined();
  });

  it('reboot a login node after its upgrade, unless the command runs there', () => {
    const loginReboots = (input) => hostsOf(next(input, {controllers: done}), 'upgrade-login-reboots');
    expect([loginReboots({}), loginReboots({ownHost: 'login1'})]).toEqual([['login1'], []]);
    const last = next({ownHost: 'login1'}, {controllers: [...done, 'nodes-renewed'], login1: ['reboot-due']});
    expect(stagesOf(last)).toEqual(['upgrade-own-reboot', 'finished']);
  });

  it('install nothing on a node that Slurm is about to reboot', () => {
    const plan = next({}, {controllers: done}, {badNodes: [{node: 'node001', state: 'draining@'}]});
    expect(plan.steps.filter(({on}) => on === 'node001')).toEqual([]);
    expect(plan.notes).toMatchObject([{code: 'ComputeNodeSkipped', where: 'node001'}]);
  });

  it('compare first with --if-needed, and then begin with the first controller that is not up to date', () => {
    expect(stagesOf(next({ifNeeded: true}, {}))).toEqual(['upgrade-fetch', 'upgrade-compare', 'upgrade-compared']);
    const plan = next({ifNeeded: true}, {controllers: ['compared'], server3: ['compared', 'returned']});
    expect(hostsOf(plan, 'upgrade-packages')).toEqual(['server2']);
    expect(stagesOf(plan)).toContain('backup-take');
  });

  it('are refused before any change if Slurm cannot reboot the nodes', () => {
    expect(saidBy(ask({reboot: true}, clusterWith({}, {reboots: false})))).toMatchObject([
      {code: 'SlurmNoRebootProgram'},
    ]);
  });

  it('cannot be combined with a release upgrade', () => {
    expect(() => ask({reboot: true, to: '13'}, clusterWith({}))).toThrow('cannot be combined with --to');
  });
});

describe('the reboot of one host', () => {
  function host(files = {}) {
    const standIns = {
      ps: '',
      find: '',
      systemctl: 'exit 3',
      'systemd-run': 'echo "$*" >>requests',
      'apt-get': 'cat apt',
    };
    const {run, root, ...rest} = scratchHost(standIns, {'/requests': '', '/apt': '', '/run/up': '', ...files});
    const reboot = (verb, ...more) => run(programText('upgrade/reboot.sh'), verb, `${root}/var/marker`, ...more).status;
    return {...rest, reboot};
  }

  it.each([
    ['always', {}, 1],
    ['if-needed', {}, 0],
    ['if-needed', {'/run/reboot-required': ''}, 1],
  ])('is decided for %s with the files %j', (when, files, requests) => {
    const {reboot, read} = host(files);
    expect([reboot('decide', when), reboot('request')]).toEqual([0, 0]);
    expect(read('/requests').match(/systemctl reboot/g) ?? []).toHaveLength(requests);
  });

  it('is not repeated after the host has booted again', () => {
    const {reboot, read} = host({'/var/marker': 'the ID of an earlier boot\n'});
    expect([reboot('is-done'), reboot('request'), read('/requests')]).toEqual([0, 0, '']);
  });

  it.each([
    [{}, 'with-reboot', true],
    [{'/apt': 'Inst libc6 [1] (2)\n'}, 'packages', false],
    [{'/run/reboot-required': ''}, 'packages', true],
    [{'/run/reboot-required': ''}, 'with-reboot', false],
  ])('with the files %j and the scope %s, the host is up to date: %s', (files, scope, isCurrent) => {
    const {reboot, read} = host(files);
    expect(reboot('mark-if-current', scope)).toBe(0);
    if (isCurrent) expect(read('/var/marker')).toBe('');
    else expect(() => read('/var/marker')).toThrow('ENOENT');
  });
});

describe('the queue of compute nodes', () => {
  /** Each round has the states of the nodes n1, n2 and so on. Returns the nodes that are requested in each. */
  function requests(...rounds: readonly string[]) {
    const states = rounds.map((round, index) => [
      `/round${index + 1}`,
      round.replace(/\S+ ?/g, (state, at) => `n${round.slice(0, at).split(' ').length} ${state.trim()}\n`),
    ]);
    const {run, root, read} = scratchHost(
      {
        flock: '',
        scontrol: 'cut -d" " -f1 round1',
        // The queue would wait for ever, so it is ended after the last round.
        sinfo: 'printf / >>log; cat "round$(tr -cd / <log | wc -c)" || kill "$(cat pid)"',
      },
      {...Object.fromEntries(states), '/request': 'printf %s "$2" >>log'},
    );
    run(`echo $$ >pid\n${programText('upgrade/reboot-queue.sh')}`, `${root}/request`, '', '2', 'all');
    return read('/log')
      .split('/')
      .slice(1, rounds.length + 1);
  }

  it('begins with one idle node, and continues with two at a time when that one is in service again', () => {
    expect(
      requests(
        'allocated idle mixed idle idle',
        'allocated reboot^ mixed idle idle',
        'allocated idle mixed idle idle',
        'allocated idle mixed down^ mixed',
        'draining@ idle mixed idle mixed',
      ),
    ).toEqual(['n2', '', 'n4,n5', 'n1', 'n3']);
  });

  it.each(['down*', 'drained', 'idle*'])('reboots no other node while the first one is %s', (state) => {
    expect(requests('idle idle drained', `${state} idle drained`, `${state} idle drained`)).toEqual(['n1', '', '']);
  });

  it('gives a node that is out of service no turn', () => {
    expect(requests('drained idle idle idle', 'drained idle idle idle')).toEqual(['n2', 'n3,n4,n1']);
  });
});
