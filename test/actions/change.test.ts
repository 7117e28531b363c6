// A change of the configuration runs only the steps that it affects, also while hosts are down.

import {describe, expect, it} from 'vitest';
import {describeChanges} from '../../src/actions/change/summary.ts';
import {filesWrittenBy} from '../../src/actions/reference-copies.ts';
import {plannerOf} from '../../src/actions/registry.ts';
import {translate} from '../../src/base/core/message.ts';
import {findingText} from '../../src/engine/findings/catalogue.ts';
import {planText, previewText} from '../../src/terminal/cli/run/plan-text.ts';
import {codesOf, lost, planOf, seen, survey, unit, withReadings} from './support/cluster.ts';
import {controller} from './support/healthy.ts';
import {configWith, servingCluster} from './support/serving-cluster.ts';

const controllers = ['server1', 'server2', 'server3'];
const everyHost = [...controllers, 'node001'];
const kim = {name: 'kim', uid: 2001, account: 'cae'};
const partition = (max_time: string) => ({
  db_password: 'p',
  partitions: [{name: 'short', nodes: ['node001'], max_time}],
});
const webhook = (url: string) => ({channels: [{type: 'webhook', url}]});
const settings = {
  users: [kim],
  slurm: partition('4:00:00'),
  alerts: webhook('https://chat.example.com/first'),
  backup: {repository: 'sftp:backup@vault.example.com:/restic', password: 'p-backup'},
};
const configOf = (edit = {}) => configWith(3, {...settings, ...edit});
const addUser = {users: [kim, {name: 'lee', uid: 2002, account: 'cae'}]};
const raiseLimit = {slurm: partition('8:00:00')};
const addNode = {
  nodes: {
    controllers: controllers.map((hostname, index) => ({hostname, ip_address: `10.0.0.${101 + index}`})),
    compute_nodes: [1, 2].map((n) => ({hostname: `node00${n}`, ip_address: `10.0.0.20${n}`, cpus: 4, memory: 8000})),
  },
};
const upToDate = [{config: configOf(), siteFiles: {}, hosts: everyHost}];
const cluster = () => withReadings(servingCluster(), 'survey', {node002: seen(survey('10.0.0.202'))});

function plan(edit, {snapshot = cluster(), applied = upToDate, action = 'phases', input = {}} = {}) {
  const given = action === 'phases' ? {from: 0, to: 7, scope: 'auto', ...input} : input;
  return plannerOf(action).plan({snapshot, config: configOf(edit), input: given, overrides: [], applied});
}

function withDown(hosts: readonly string[], {respondsToPing = false} = {}) {
  const each = (value) => Object.fromEntries(hosts.map((host) => [host, value]));
  const ping = controllers.map((host) => ({role: '', host, up: !hosts.includes(host)}));
  let snapshot = withReadings(
    cluster(),
    'slurm',
    Object.fromEntries(controllers.map((host) => [host, seen(controller({ping}))])),
  );
  for (const probe of ['reach', 'survey', 'glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived'] as const)
    snapshot = withReadings(snapshot, probe, each(lost('off')));
  const witness = controllers.find((host) => !hosts.includes(host));
  return withReadings(snapshot, 'reach', {
    [witness]: seen({user: 'root', root: true, rttMs: 1, hears: each(respondsToPing)}),
  });
}

const withUnit = (host: string, name: string, active: string) =>
  withReadings(cluster(), 'host', {[host]: seen({units: [unit(name, active)], disks: []})});
const titles = ({steps}, host?: string) => steps.filter(({on}) => on === (host ?? on)).map(({title}) => String(title));
const stageIds = ({stages}) => stages.map(({id}) => id);
const paths = ({steps}) => steps.flatMap(filesWrittenBy).map(({path}) => path);
const restarts = ({steps}) =>
  steps.flatMap(({on, operation: {kind, unit}}) => (kind === 'restart' ? `${unit} ${on}` : []));
const unrelated = /restic|first administrator|keepalived|redis|database node/i;

describe('the steps of a change', () => {
  it('creates a new user on every host, and leaves Slurm, the backup server and the other services alone', () => {
    const added = planOf(plan(addUser));
    expect(added.steps.filter(({title}) => `${title}` === 'create the users').map(({on}) => on)).toEqual(everyHost);
    expect(titles(added)).toContain('add lee to the Slurm account cae');
    expect(titles(added)).toContain('create the home directories');
    expect(titles(added).join('\n')).not.toMatch(unrelated);
    expect(restarts(added).join()).not.toMatch(/slurm|hpcha-web/);
    expect(paths(added)).toContain('/etc/hpcha/web/cluster.json');
    expect(added.covers).toEqual(everyHost);
  });

  it("restarts nothing because of another administrator's login and directories", () => {
    const on = (home) => ({
      ssh: {identity_file: `${home}/key`, known_hosts: `${home}/known_hosts`},
      files: [{source: `${home}/motd`, to: '/etc/motd'}],
    });
    const applied = [{config: configOf(on('/home/ann')), siteFiles: {}, hosts: everyHost}];
    const added = planOf(plan({...addUser, ...on('/home/bob')}, {applied}));
    expect(restarts(added).join()).not.toMatch(/hpcha-web/);
    expect(JSON.stringify(added.steps.flatMap(filesWrittenBy))).not.toContain('/home/bob');
  });

  it.each([
    ['gets a first Slurm account', [], ['lee']],
    ['loses the last Slurm account', ['lee'], []],
  ])('updates the fallback account for a user who %s', (_name, before, after) => {
    const edit = (users) => ({
      users: [kim, {name: 'lee', uid: 2002}],
      slurm: {...settings.slurm, accounts: {cae: {users}}},
    });
    const applied = [{config: configOf(edit(before)), siteFiles: {}, hosts: everyHost}];
    expect(stageIds(planOf(plan(edit(after), {applied})))).toContain('slurm-users');
  });

  it('checks the jobs before it writes slurm.conf, keeps a reference copy, and restarts its readers', () => {
    const raised = planOf(plan(raiseLimit));
    expect(stageIds(raised)[0]).toBe('preflight');
    expect(titles(raised)[0]).toBe('check that the new slurm.conf kills no job');
    expect(titles(raised, 'node001')).toContain('save a reference copy of /etc/slurm/slurm.conf');
    expect(restarts(raised).filter((each) => each.startsWith('slurm'))).toEqual([
      ...controllers.toReversed().map((host) => `slurmctld.service ${host}`),
      'slurmd.service node001',
    ]);
    expect(titles(raised).join('\n')).not.toMatch(unrelated);
  });

  it('takes no reference copy of a file that it does not write, which would hide a manual edit', () => {
    expect(titles(planOf(plan(raiseLimit))).join('\n')).not.toMatch(/reference copy of .*(cgroup|hpcha-site)/);
  });

  it('restarts the portal for a setting that its services use', () => {
    const alerts = {...settings.alerts, quiet_hours: '22:00-07:00'};
    expect(String(planOf(plan({...addUser, alerts})).changes.at(-1))).toContain('hpcha-web (server[1-3])');
  });

  it('writes a secret whose value alone has changed, and shows the value nowhere', () => {
    const changed = planOf(plan({alerts: webhook('https://chat.example.com/second')}));
    expect(new Set(paths(changed))).toEqual(new Set(['/etc/hpcha/web/secrets/alert_0']));
    expect(restarts(changed)).toContain('hpcha-web.target server1');
    expect(JSON.stringify(changed)).not.toMatch(/example\.com\/(first|second)/);
  });

  it('opens the repository when the change is about the repository', () => {
    const backup = {...settings.backup, repository: 'sftp:backup@vault.example.com:/other'};
    expect(titles(planOf(plan({backup})))).toContain('open the restic repository');
  });

  it('copies the files of the site in a plain setup, because their content may have changed too', () => {
    const files = [{source: '/images', to: '/opt/images'}];
    const applied = [{config: configOf({files}), siteFiles: {}, hosts: everyHost}];
    expect(titles(planOf(plan({files, ...addUser}, {applied})))).toContain('copy files to /opt/images');
    const change = planOf(plan({files, ...addUser}, {applied, input: {scope: 'change'}}));
    expect(titles(change)).not.toContain('copy files to /opt/images');
  });

  it('gives a host that missed a revision what it missed, and the others nothing', () => {
    const applied = [
      {config: configOf(raiseLimit), hosts: everyHost},
      {config: configOf(), hosts: ['server3']},
    ];
    const caughtUp = planOf(plan(raiseLimit, {applied, input: {scope: 'change'}}));
    expect(new Set(caughtUp.steps.map(({on}) => on))).toEqual(new Set(['server3']));
    expect(restarts(caughtUp)).toContain('slurmctld.service server3');
  });

  it('undoes a failed run on the hosts that it may have reached', () => {
    const applied = [{config: configOf(raiseLimit), hosts: ['node001']}, ...upToDate];
    expect(titles(planOf(plan({}, {applied})), 'node001')).toContain('write /etc/slurm/slurm.conf');
  });

  it('gives every step to a host of which nothing is known', () => {
    const applied = [{config: configOf(), hosts: controllers}];
    const all = planOf(plan(addUser, {input: {scope: undefined}}));
    expect(titles(planOf(plan(addUser, {applied})), 'node001').toSorted()).toEqual(titles(all, 'node001').toSorted());
  });

  it('is not blocked by a service that does not respond, unless it concerns that service', () => {
    const snapshot = withReadings(cluster(), 'redis', {server2: lost('timed out')});
    expect(titles(planOf(plan(addUser, {snapshot})))).toContain('create the users');
    const redis = {password: 'p-redis', options: {timeout: 30}};
    expect(codesOf(plan({redis}, {snapshot}))).toEqual(['RedisUnclear@server2']);
  });

  it('does not wait for the restart of a unit that is stopped', () => {
    const snapshot = withUnit('server2', 'slurmctld.service', 'inactive');
    const raised = planOf(plan(raiseLimit, {snapshot, input: {scope: 'change'}}));
    expect(titles(raised, 'server2')).toContain('write /etc/slurm/slurm.conf');
    expect(restarts(raised)).not.toContain('slurmctld.service server2');
  });
});

describe('a plain setup', () => {
  const all = stageIds(planOf(plan({}, {input: {scope: undefined}})));

  it('checks everything if the file has no edit', () => {
    expect(stageIds(planOf(plan({})))).toEqual(all);
  });

  it('checks everything if no revision is known, as after an upgrade of the program', () => {
    expect(stageIds(planOf(plan(addUser, {applied: []})))).toEqual(all);
  });

  it('also starts a stopped service after an edit', () => {
    const snapshot = withUnit('server2', 'redis-server.service', 'failed');
    expect(stageIds(planOf(plan(addUser, {snapshot})))).toEqual(all);
  });
});

// server1 runs most commands for the whole cluster, and server2 those for accounting.
describe.each(['server1', 'server2'])('while %s is down', (down) => {
  const snapshot = withDown([down]);
  const hostsNeeded = ({steps}) =>
    steps.flatMap((step) => [step, ...step.before, ...step.after].flatMap(({on}) => on ?? []));

  it.each([
    ['a user', addUser],
    ['a limit', raiseLimit],
    ['a QOS', {slurm: {...settings.slurm, qos: {long: {MaxWall: '7-0'}}}}],
    ['a group', {groups: {cae: 3001}}],
    ['a compute node', addNode],
    ['an alert', {alerts: {...settings.alerts, quiet_hours: '22:00-07:00'}}],
    ['the portal', {web: {domain: 'hpc.example.com'}}],
  ])('changes %s without it', (_name, edit) => {
    const changed = planOf(plan(edit, {snapshot}));
    expect(changed.steps.length).toBeGreaterThan(0);
    expect(hostsNeeded(changed)).not.toContain(down);
    expect(changed.unreached).toEqual([down]);
    expect(changed.covers).not.toContain(down);
    expect(changed.notes).toContainEqual(expect.objectContaining({code: 'ControllerLeftOut', where: down}));
  });

  it('runs the commands for the whole cluster once, on a running controller', () => {
    const once = titles(planOf(plan(addUser, {snapshot}))).filter((title) => /home directories|add lee/.test(title));
    expect(once).toHaveLength(2);
    expect(titles(planOf(plan(addNode, {snapshot})))).toEqual(
      expect.arrayContaining(['set quorum and options', 'wait until the nodes accept jobs']),
    );
  });

  it('runs no phases concurrently, as a first deployment does', () => {
    expect(planOf(plan(raiseLimit, {snapshot})).stages.filter(({lane}) => lane !== undefined)).toEqual([]);
  });

  it('does not wait for its brick when the volume gets a new client', () => {
    expect(titles(planOf(plan(addNode, {snapshot})))).not.toContain('start offline bricks and self-heal daemons');
  });

  it('writes the same slurm.conf as with all controllers', () => {
    const conf = ({steps}) => steps.flatMap(filesWrittenBy).find(({path}) => path === '/etc/slurm/slurm.conf').content;
    expect(conf(planOf(plan(addNode, {snapshot})))).toEqual(conf(planOf(plan(addNode))));
  });

  it.each([
    ['the database', {database: {password: 'p-admin', auth_password: 'p-auth', options: {max_connections: 900}}}],
    ['Redis', {redis: {password: 'p-redis', options: {timeout: 30}}}],
    ['the VIP', {network: {vip: '10.0.0.99'}}],
    ['the order of the controllers', {nodes: {...addNode.nodes, controllers: addNode.nodes.controllers.toReversed()}}],
  ])('refuses to change %s, and names node replace', (_name, edit) => {
    const result = plan(edit, {snapshot});
    expect(codesOf(result)).toEqual([`ChangeNeedsAllControllers@${down}`]);
    expect(findingText(result.findings[0], 'en')).toContain(`node replace ${down}`);
  });

  it('refuses if its peers still reach it', () => {
    const unreachable = withDown([down], {respondsToPing: true});
    expect(codesOf(plan(addUser, {snapshot: unreachable}))).toEqual([`ControllerUnseen@${down}`]);
  });

  it('refuses a setup without an edit', () => {
    expect(codesOf(plan({}, {snapshot}))).toEqual([`ControllerUnseen@${down}`]);
  });
});

describe('while server1 is in maintenance', () => {
  function inMaintenance(facts = {}) {
    const {keepalived, survey: surveys} = cluster().hosts;
    const maintenance = {owner: 'root', reason: 'maintenance', since: 1};
    const flagged = withReadings(cluster(), 'keepalived', {server1: seen({...keepalived.server1.value, maintenance})});
    return withReadings(flagged, 'survey', {server1: seen({...surveys.server1.value, ...facts})});
  }
  const hostsOf = ({steps}, title: RegExp) => steps.filter((step) => title.test(step.title)).map(({on}) => on);

  it('runs the commands for the whole cluster on another controller', () => {
    expect(hostsOf(planOf(plan(addUser, {snapshot: inMaintenance()})), /home directories/)).toEqual(['server2']);
  });

  it('removes a user from a Slurm account there, if it has the record', () => {
    const snapshot = inMaintenance({slurmAssociations: [{user: 'kim', account: 'cae'}]});
    const changed = planOf(plan({users: [{...kim, account: 'cfd'}]}, {snapshot}));
    expect(hostsOf(changed, /remove kim from/)).toEqual(['server1']);
  });

  it('removes a user from a group there, if the other controllers have done so earlier', () => {
    const groups = {
      ids: {},
      local: [{name: 'sudo', gid: 27, members: ['kim']}],
      granted: [{user: 'kim', group: 'sudo'}],
    };
    const applied = [...upToDate, {config: configOf({users: [{...kim, groups: ['sudo']}]}), hosts: ['server1']}];
    const caughtUp = planOf(plan({}, {snapshot: inMaintenance({groups}), applied, input: {scope: 'change'}}));
    expect(hostsOf(caughtUp, /remove users from groups/)).toEqual(['server1']);
  });
});

it('refuses a change without a majority of the controllers', () => {
  expect(codesOf(plan(addUser, {snapshot: withDown(['server2', 'server3'])}))).toHaveLength(2);
});

it('changes the others while a compute node is down', () => {
  const added = planOf(plan(addUser, {snapshot: withReadings(cluster(), 'survey', {node001: lost('off')})}));
  expect(added.covers).toEqual(controllers);
  expect(added.notes.map(({code}) => code)).toContain('ComputeNodeSkipped');
});

describe('node add', () => {
  const action = 'node';

  it('installs the new compute node, and only tells the other hosts about it', () => {
    const added = planOf(plan(addNode, {action, input: {comes: 'node002'}}));
    expect(titles(added, 'node002')).toEqual(expect.arrayContaining(['install packages', 'start slurmd']));
    expect(titles(added, 'node001')).not.toContain('install packages');
    expect(added.changes.map(String)).toContain('run all steps on node002, with the restarts that they need');
    expect(String(added.changes.at(-1))).not.toContain('node002');
    expect(titles(added).join('\n')).not.toMatch(unrelated);
  });

  it('installs a node again that the cluster already knows', () => {
    const added = planOf(plan({}, {action, input: {comes: 'node001'}}));
    expect(titles(added, 'node001')).toContain('install packages');
    expect(titles(added, 'server2')).toEqual([]);
  });

  it('works while a controller is down, and so does node remove', () => {
    const snapshot = withDown(['server1']);
    const applied = [{config: configOf(addNode), hosts: [...everyHost, 'node002']}];
    const added = planOf(plan(addNode, {action, input: {comes: 'node002'}, snapshot}));
    const removed = planOf(plan(addNode, {action, input: {goes: 'node002'}, snapshot, applied}));
    expect(stageIds(removed)).toContain('members-drain');
    expect([...titles(added, 'server1'), ...titles(removed, 'server1')]).toEqual([]);
  });
});

describe('the summary', () => {
  const lines = (edit) => describeChanges(configOf(), configOf(edit)).map((line) => translate(line, 'en'));

  it.each([
    [{}, []],
    [{users: [...addUser.users, {name: 'park'}]}, ['add users[lee, park]']],
    [{users: []}, ['remove the entry users[kim]']],
    [{users: [{...kim, groups: ['cae']}]}, ['add users[kim].groups[cae]']],
    [raiseLimit, ['change slurm.partitions[short].max_time: 4:00:00 → 8:00:00']],
    [addNode, ['add nodes.compute_nodes[node002]']],
    [{slurm: {...settings.slurm, options: {Licenses: 'lsdyna:8'}}}, ['set slurm.options.Licenses: lsdyna:8']],
    [{slurm: {...settings.slurm, options: {JobCompPass: 'hidden'}}}, ['set slurm.options.JobCompPass']],
    [{alerts: webhook('https://chat.example.com/second')}, ['change the secret alerts.0']],
  ])('describes %j', (edit, expected) => {
    expect(lines(edit)).toEqual(expected);
  });

  it('replaces the list of stages, which --verbose still prints', () => {
    const raised = planOf(plan(raiseLimit));
    expect(planText(raised, 'en')).toMatch(/max_time: 4:00:00 → 8:00:00\n {2}restart .*slurmctld \(server\[1-3\]\)/);
    expect(planText(raised, 'en')).not.toContain('phase 4');
    expect(planText(raised, 'en', true)).toContain('phase 4');
  });

  it('leaves long differences out of a dry run, but no failure', () => {
    const all = planOf(plan({}));
    const previews = all.steps.map((step, index) =>
      index === 9 ? {step, would: 'fail', why: 'no such disk'} : {step, would: 'change', diff: '+ a line\n'.repeat(30)},
    );
    const text = previewText(all, previews, 'en');
    expect(text).not.toContain('+ a line');
    expect(text).toMatch(/no such disk[\s\S]*--verbose prints them/);
    expect(previewText(all, previews, 'en', true)).toContain('+ a line');
  });
});
