// Plans with a configuration file that is older than the one from which the cluster was last set up.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {withLossesStated} from '../../src/actions/outdated-file/losses.ts';
import {redisPasswordIn} from '../../src/actions/outdated-file/secret-places.ts';
import {settingDifferences} from '../../src/actions/outdated-file/setting-differences.ts';
import {withShellVariableNote} from '../../src/actions/outdated-file/shell-variables.ts';
import {plannerOf} from '../../src/actions/registry.ts';
import type {ActionInput} from '../../src/base/core/action-form.ts';
import {planHash} from '../../src/base/core/plan-hash.ts';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';
import {clusterHostsIn} from '../../src/engine/operate/read-deployed.ts';
import {codesOf, planOf, rested, seen, withReadings} from './support/cluster.ts';
import {type DeployedHosts, deploy, withDeployed} from './support/deployed-hosts.ts';
import {hosts} from './support/healthy.ts';
import {withRunningUnits} from './support/rotating-cluster.ts';
import {configWith, servingCluster, withThirdDead} from './support/serving-cluster.ts';

const current = configWith(3);
const node = (number: number, more = {}) => ({
  ...{hostname: `node00${number}`, ip_address: `10.0.0.20${number}`, cpus: 4, memory: 8000},
  ...more,
});
const controllers = [1, 2, 3].map((number) => ({hostname: `server${number}`, ip_address: `10.0.0.10${number}`}));
const withNodes = (...compute_nodes: readonly object[]) => configWith(3, {nodes: {controllers, compute_nodes}});

type Options = {action?: string; input?: ActionInput; overrides?: string[]; snapshot?: Snapshot};

async function plan(deployed: DeployedHosts, config: ClusterConfig, options: Options = {}) {
  const {action = 'phases', input = {from: 0, to: 7}, overrides = []} = options;
  const snapshot = await withDeployed(options.snapshot ?? servingCluster(), deployed, config);
  return plannerOf(action).plan({snapshot, config, input, overrides});
}

describe('hosts', () => {
  it('the file that was deployed takes nothing away', async () => {
    expect(String(planOf(await plan(deploy(current), current)).mayLose)).toMatch(/^Nothing\./);
  });

  it.each([
    ['a compute node', withNodes(node(1), node(2)), 'node002'],
    ['a login node', withNodes(node(1), {hostname: 'login1', ip_address: '10.0.0.9', node_type: 'login'}), 'login1'],
    ['a controller', configWith(4), 'server4'],
  ])('setup refuses a file that lacks %s', async (_, newer, hosts) => {
    expect(await plan(deploy(newer), current)).toMatchObject({findings: [{code: 'HostsDropped', params: {hosts}}]});
  });

  it('setup refuses a file that lacks the witness', async () => {
    const [first, second, witness] = controllers;
    const nodes = {controllers: [first, second], compute_nodes: [node(1)]};
    const result = await plan(deploy(configWith(3, {nodes: {...nodes, witness}})), configWith(3, {nodes}));
    expect(result).toMatchObject({findings: [{code: 'HostsDropped', params: {hosts: 'server3'}}]});
  });

  it('setup refuses a file that lists a controller only as a compute node', async () => {
    const config = withNodes(node(1), node(4, {hostname: 'server4', ip_address: '10.0.0.104'}));
    expect(codesOf(await plan(deploy(configWith(4)), config))).toEqual(['HostsDropped@cluster']);
  });

  it.each<[string, ActionInput]>([
    ['phases', {from: 4, to: 4}],
    ['adopt', {}],
    ['node', {comes: 'node001'}],
    ['upgrade', {to: '13', emptyQueue: true}],
    ['rotate', {secret: 'munge'}],
  ])('%s %j refuses it too', async (action, input) => {
    const result = await plan(deploy(withNodes(node(1), node(2))), current, {
      action,
      input,
      snapshot: withRunningUnits(),
    });
    expect(codesOf(result)).toEqual(['HostsDropped@cluster']);
  });

  it('an override names the host as lost', async () => {
    const overridden = planOf(await plan(deploy(withNodes(node(1), node(2))), current, {overrides: ['HostsDropped']}));
    expect([overridden.danger, String(overridden.mayLose)]).toEqual([
      'destructive',
      expect.stringMatching(/^The hosts node002, with their jobs\. Apart/),
    ]);
  });

  it('node remove drops the host that it names, and no other', async () => {
    const options = {action: 'node', input: {goes: 'node002'}};
    const config = withNodes(node(1), node(2));
    expect(String(planOf(await plan(deploy(config), config, options)).mayLose)).toMatch(/^Nothing\./);
    expect(await plan(deploy(withNodes(node(1), node(2), node(3))), config, options)).toMatchObject({
      findings: [{code: 'HostsDropped', params: {hosts: 'node003'}}],
    });
  });

  it('node replace ignores the old controller, and what the new one has from another cluster', async () => {
    const deployed = deploy(current);
    deployed.files['server4'] = {'/etc/hosts': '# BEGIN hpcha cluster\n10.9.9.9 other\n# END hpcha cluster\n'};
    const options = {action: 'node', input: {comes: 'server4', goes: 'server3'}, snapshot: withThirdDead()};
    expect(String(planOf(await plan(deployed, configWith(4), options)).mayLose)).toMatch(/^No data\./);
  });

  it('a controller whose files cannot be read blocks the plan', () => {
    const snapshot = {...servingCluster(), deployed: {server2: {unreadable: 'timed out'}}};
    const result = plannerOf('phases').plan({snapshot, config: current, input: {from: 0, to: 7}, overrides: []});
    expect(codesOf(result)).toEqual(['ControllerUnseen@server2']);
  });
});

describe('secrets', () => {
  const backup = {repository: '/mnt/far/my hpc', password: 'p-backup'};
  const database = {password: 'p-admin', auth_password: 'p-auth'};
  const web = {jwt_secret: 'p-jwt', session_secret: 'p-session'};
  const all = (over = {}) => configWith(3, {backup, web, ...over});

  it.each([
    ['database.password', 'database', {database: {...database, password: 'older'}}],
    ['database.auth_password', 'database', {database: {...database, auth_password: 'older'}}],
    ['database.auth_password', 'database', {database: {password: 'p-admin'}}],
    ['slurm.db_password', 'database', {slurm: {db_password: 'older'}}],
    ['redis.password', 'redis', {redis: {password: 'older'}}],
    ['web.jwt_secret', 'web', {web: {...web, jwt_secret: 'older'}}],
    ['web.session_secret', 'web', {web: {jwt_secret: 'p-jwt'}}],
    ['backup.password', 'backup', {backup: {...backup, password: 'older'}}],
  ])('setup refuses another %s and names rotate %s', async (keys, secret, over) => {
    expect(await plan(deploy(all()), all(over))).toMatchObject({
      findings: [{code: 'SecretChanged', params: {keys, secret}}],
    });
  });

  it('no value or hash enters the snapshot', async () => {
    const deployed = deploy(all());
    const text = JSON.stringify(
      (await withDeployed(servingCluster(), deployed, all({redis: {password: 'older'}}))).deployed,
    );
    expect(text).toContain('"isSame":false');
    expect(text).not.toMatch(/p-(admin|auth|slurm|redis|jwt|session|backup)|older|value-of-|[0-9a-f]{40}/i);
  });

  it('setup repairs a single damaged copy', async () => {
    const deployed = deploy(all());
    deployed.files['server2']['/etc/hpcha/web/secrets/session_key'] = 'damaged';
    expect((await plan(deployed, all())).kind).toBe('plan');
  });

  it('a restic password may change if it never opened the repository, or with the repository', async () => {
    const mistyped = {...deploy(all()), repositoryOpens: false};
    expect((await plan(mistyped, all({backup: {...backup, password: 'corrected'}}))).kind).toBe('plan');
    expect((await plan(deploy(all()), all({backup: {repository: '/mnt/new', password: 'other'}}))).kind).toBe('plan');
  });

  it('services can be started during an unfinished rotation', async () => {
    const options = {snapshot: servingCluster({underWay: ['rotate_redis']}), overrides: ['RotationUnfinished']};
    expect((await plan(deploy(all()), all({redis: {password: 'newer'}}), options)).kind).toBe('plan');
  });

  it('rotate --from-config accepts the new value', async () => {
    const options = {action: 'rotate', input: {secret: 'redis'}, snapshot: withRunningUnits()};
    expect((await plan(deploy(all()), all({redis: {password: 'newer'}}), options)).kind).toBe('plan');
  });

  it("with the database stopped, the administrator's password is set only if the account is missing", async () => {
    const stopped = Object.fromEntries(hosts.map((host) => [host, seen(rested(9n, host === 'server1'))]));
    const snapshot = withReadings(servingCluster(), 'mariadb', stopped);
    const config = all({database: {...database, password: 'older'}});
    const {steps} = planOf(await plan(deploy(all()), config, {snapshot}));
    const step = steps.find(({title}) => String(title) === 'create the account admin');
    expect(step?.operation).toMatchObject({look: {query: [expect.stringContaining('COUNT(*)')], expect: ['1']}});
  });

  it('the note about a shell variable accompanies a plan and this refusal', async () => {
    const refused = withShellVariableNote(await plan(deploy(all()), all({redis: {password: 'x'}})), ['REDIS_PASSWORD']);
    expect(codesOf(refused)).toEqual(['SecretChanged@cluster', 'ShellOverridesFile@cluster']);
    const {notes} = planOf(withShellVariableNote(await plan(deploy(all()), all()), ['SITE']));
    expect(notes[0]).toMatchObject({code: 'ShellOverridesFile', params: {names: 'SITE'}});
  });
});

describe('the statement of losses', () => {
  const slurm = (more: object) => ({slurm: {db_password: 'p-slurm', ...more}});
  const slack = (url: string) => ({type: 'slack', url});
  const alerts = (more: object) => ({alerts: {channels: [slack('https://a.test/1')], ...more}});
  const gluster = {brick_path: '/brick'};

  it.each([
    ['slurm.partitions[long]', slurm({partitions: [{name: 'normal', default: true}, {name: 'long'}]}), {}],
    ['slurm.options.Licenses', slurm({options: {Licenses: 'lsdyna:8'}}), {}],
    ['storage.mounts[/nas]', {storage: {gluster, mounts: [{path: '/nas'}]}}, {}],
    [
      'network.trusted[10.1.0.0/16, 10.2.0.1]',
      {network: {vip: '10.0.0.100', trusted: ['10.1.0.0/16', '10.2.0.1']}},
      {},
    ],
    ['alerts.channels[slack]', alerts({channels: [slack('https://a.test/1'), slack('https://a.test/2')]}), alerts({})],
    ['alerts.heartbeat_url', alerts({heartbeat_url: 'https://a.test/beat'}), alerts({})],
    ['backup.repository', {backup: {repository: '/mnt/far', password: 'p-backup'}}, {}],
    ['backup.at', {}, {backup: {at: false}}],
    [
      'users[kim].groups[cae]',
      {users: [{name: 'kim', uid: 3000, groups: ['cae']}]},
      {users: [{name: 'kim', uid: 3000}]},
    ],
    [
      'nodes.controllers[server3].services.web',
      {},
      {
        nodes: {
          controllers: controllers.map((each, index) => ({...each, services: {web: index < 2}})),
          compute_nodes: [node(1)],
        },
      },
    ],
  ])('names %s', async (setting, newer, older) => {
    const {mayLose, danger} = planOf(await plan(deploy(configWith(3, newer)), configWith(3, older)));
    expect(String(mayLose)).toContain(`The file lacks or disables ${setting}. Apart from that:`);
    expect(danger).toBe('disruptive');
  });

  it('names replaced values, and shows none that may contain a password', async () => {
    const site = (keep: number, secret: string) =>
      configWith(3, {
        backup: {keep, repository: `rest:https://kim:${secret}@far.test/`, password: 'p-backup'},
        alerts: {channels: [slack(`https://a.test/${secret}`)]},
      });
    const text = String(planOf(await plan(deploy(site(30, 'hush-1')), site(7, 'hush-2'))).mayLose);
    expect(text).toContain('The file replaces backup.keep (30 → 7), backup.repository, alerts.0.');
    expect(text).not.toContain('hush');
  });

  it('names the groups from which phase 0 removes users', async () => {
    const note = {
      code: 'UsersLeaveGroup',
      level: 'warning',
      where: 'cluster',
      params: {group: 'cae', hosts: 'server1', users: 'kim'},
    } as const;
    const withNote = {...planOf(await plan(deploy(current), current)), notes: [note]};
    const {mayLose} = withLossesStated(withNote, {snapshot: servingCluster(), config: current});
    expect(String(mayLose)).toMatch(/^Memberships of the groups cae\. Apart/);
  });

  it('names a partition that only start --phase 4 has added, which changes the hash of the plan', async () => {
    const deployed = deploy(current);
    const before = planOf(await plan(deployed, current));
    deployed.files['server1']['/var/lib/hpcha/written/slurm.conf'] += 'PartitionName=long Nodes=ALL\n';
    const after = planOf(await plan(deployed, current));
    expect(String(after.mayLose)).toContain('slurm.partitions[long]');
    expect(planHash(after)).not.toBe(planHash(before));
  });

  it('ignores what differs between operators, and how a range of nodes is written', () => {
    const nodes = (...names: string[]) => ({
      compute_nodes: names.map((hostname, index) => ({hostname, ip_address: `10.0.0.${index}`, ssh: {user: hostname}})),
    });
    const mine = {ssh: {user: 'kim'}, slurm: {prolog: '/home/kim/prolog'}, nodes: nodes('n1', 'n2')};
    expect(settingDifferences(mine, {slurm: {prolog: '/home/lee/prolog'}, nodes: nodes('n[1-2]')})).toEqual([]);
  });
});

describe('the checks that can stop a run', () => {
  const titlesOfFirstStage = (action: string, input: ActionInput, config: ClusterConfig, found = {}) => {
    const {stages, steps} = planOf(
      plannerOf(action).plan({snapshot: servingCluster(found), config, input, overrides: []}),
    );
    return steps.filter(({stage}) => stage === stages[0]?.id).map(({title}) => String(title));
  };

  it('come before the first change of setup', () => {
    const config = configWith(3, {
      slurm: {db_password: 'p-slurm', options: {Licenses: 'x:1'}},
      database: {password: 'p-admin', options: {max_connections: 500}},
    });
    const found = {packages: {slurmctld: '22.05', 'mariadb-server': '10.11', 'iputils-ping': '3'}, redisData: true};
    expect(new Set(titlesOfFirstStage('phases', {from: 0, to: 7}, config, found))).toEqual(
      new Set([
        'validate database.options with MariaDB',
        'check that no other option file turns TLS off',
        'validate the new slurm.conf with Slurm',
        'start a scratch slurmctld with the new settings',
        'check that the new slurm.conf kills no job',
        'check for foreign Redis data and foreign owners of the VIP',
        'check that the mounts hide no files',
        'check that keepalived accepts its new configuration',
        'check that nginx accepts its new configuration',
      ]),
    );
  });

  it('come before the first change of node add', () => {
    expect(titlesOfFirstStage('node', {comes: 'server4'}, configWith(4))).toContain(
      'check that the new slurm.conf kills no job',
    );
  });
});

describe('the parsers', () => {
  it('find exactly the hosts in our block of /etc/hosts', () => {
    const names = fc.uniqueArray(fc.stringMatching(/^[a-z]{1,6}\d{1,3}$/));
    const property = fc.property(names, fc.string(), (list, other) => {
      const lines = [
        ...list.map((name) => `10.0.0.1 ${name}.site ${name}`),
        ...list.map((name) => `10.1.0.1 ${name}-storage`),
      ];
      const text = [
        '10.9.9.9 before',
        other,
        '# BEGIN hpcha cluster',
        ...lines,
        '# END hpcha cluster',
        '10.9.9.8 after',
      ];
      expect(clusterHostsIn(text.join('\n'))).toEqual(list.map((name) => `${name}.site`));
    });
    fc.assert(property, {seed: 1});
  });

  it('read a Redis password as setup writes it and as Redis rewrites it', () => {
    const property = fc.property(fc.stringMatching(/^[a-z0-9 #'$비밀é]{1,20}$/), (password) => {
      const rewritten = [...Buffer.from(password)].map((byte) =>
        byte < 127 ? String.fromCharCode(byte) : `\\x${byte.toString(16)}`,
      );
      for (const spelling of [password, rewritten.join('')])
        expect(redisPasswordIn(`port 6379\nrequirepass "${spelling}"\nmasterauth "x"\n`)).toBe(password);
    });
    fc.assert(property, {seed: 1});
  });
});
