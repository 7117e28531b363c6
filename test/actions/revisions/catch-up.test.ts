// The programs and plans that keep a host out of service until it has caught up.

import {execFileSync} from 'node:child_process';
import {expect, it} from 'vitest';
import {renderPlain} from '../../../src/actions/render.ts';
import {withControllersReleased} from '../../../src/actions/revisions/holds.ts';
import {withRevisionRecorded} from '../../../src/actions/revisions/record.ts';
import {programText} from '../../../src/assets.ts';
import {behindFlag, heldReasonPrefix, releasedFile} from '../../../src/base/core/catch-up.ts';
import {appliedRevisionFile, backlogFile, parseBacklog} from '../../../src/base/core/revisions.ts';
import {revealContent} from '../../../src/base/core/secret.ts';
import {emptySnapshot} from '../../../src/base/core/snapshot.ts';
import {generateSecret} from '../../../src/engine/runner/generated-secrets.ts';
import {revisionStateRecords} from '../../../src/probes/host/revision.findings.ts';
import {labConfig} from '../../support/lab-config.ts';
import {scratchHost} from '../../support/scratch-host.ts';
import {samplePlans} from '../support/sample-plans.ts';

const held = 'version 1\nrevision 5\nheld server3 4 users[kim]\n';
const applied = (revision: number) => ({[appliedRevisionFile]: `version 1\napplied ${revision} b\n`});

/** The stand-in for systemd-notify fails, which ends the program after its first round. */
function watchOnce(self: string, peerSays: string, files: Record<string, string>) {
  const standIns = {timeout: 'cat peer', 'systemd-notify': 'exit 1', systemctl: 'echo "$@"'};
  const host = scratchHost(standIns, {...files, '/peer': peerSays});
  const data = {appliedRevisionFile, backlogFile, behindFlag, releasedFile, port: 7979, unit: 'hpcha-catch-up'};
  const {stdout} = host.run(
    renderPlain('catch-up/revision-watch.sh', {...data, host: self, peers: ['a', 'b'], enoughPeers: 1}),
  );
  return {flag: host.read(behindFlag).trim(), starts: stdout.includes('start --no-block hpcha-catch-up')};
}

it.each([
  ['a peer holds it', 'server3', held, applied(4), '1', false],
  ['its own backlog holds it, and no peer responds', 'server3', '', {...applied(4), [backlogFile]: held}, '1', false],
  ['it has caught up since', 'server3', held, applied(5), '0', false],
  ['a run has released it', 'server3', held, {...applied(4), [releasedFile]: '5\n'}, '0', false],
  ['it was reinstalled', 'server3', held, {}, '0', false],
  ['a run is in progress', 'server3', 'revision 5\nunfinished server3 4\n', applied(4), '0', false],
  ['another host is held', 'server1', held, {...applied(5), [backlogFile]: held}, '0', true],
])('the flag of a controller if %s', (_name, self, peerSays, files, flag, starts) => {
  expect(watchOnce(self, peerSays, files)).toEqual({flag, starts});
});

it("holds the nodes that would return to service, and never takes over an operator's drain", () => {
  const nodes = [
    'n1|none',
    'n2|Not responding',
    'n3|hpcha health: no mount',
    'n4|bad memory',
    `n5|${heldReasonPrefix}`,
  ];
  const host = scratchHost({sinfo: 'cat nodes', scontrol: 'echo "$@"'}, {'/nodes': nodes.join('\n')});
  const run = (change: string) =>
    host.run(programText('revisions/hold-nodes.sh'), 'apply', change, '', 'n[1-5]', heldReasonPrefix, 'hpcha health: ')
      .stdout;
  expect(run('hold')).toBe(`update NodeName=n1,n2,n3 State=DRAIN Reason=${heldReasonPrefix}\n`);
  expect(run('release')).toBe('update NodeName=n5 State=RESUME\n');
});

it('names the edited settings of a controller, and no value', () => {
  const written =
    '# a\nSlurmdTimeout=300\nStoragePass=old\nMpiDefault=none\nPartitionName=short MaxTime=60 Default=YES\n';
  const edited = '# b\nSlurmdTimeout=300\nStoragePass=hidden\nhidden\nPartitionName=short MaxTime=90 Default=YES\n';
  const host = scratchHost({}, {'/var/written/slurm.conf': written, '/etc/slurm.conf': edited});
  const program = renderPlain('catch-up/edited-settings.sh', {
    files: ['/etc/slurm.conf', '/etc/gres.conf'],
    written: '/var/written',
  });
  const names = host.run(program).stdout.replaceAll(`${host.root}/etc/slurm.conf `, '');
  expect(names.trim().split('\n').sort()).toEqual(['MpiDefault', 'PartitionName=short:MaxTime', 'StoragePass']);
});

it('derives the public key that ssh-keygen does', async () => {
  const secret = 'generated.catch_up_client_ssh';
  const key = await generateSecret(secret);
  const host = scratchHost({});
  host.write('/key', `${key.reveal()}\n`, 0o600);
  const expected = execFileSync('ssh-keygen', ['-y', '-f', `${host.root}/key`], {encoding: 'utf8'});
  expect(revealContent([{secret, form: 'ssh-public'}], new Map([[secret, key]]))).toBe(expected.trim());
});

function stagesFor(down: readonly string[], heldBefore: readonly string[]) {
  const hosts = ['server1', 'server2', 'server3', 'node001'];
  const up = hosts.filter((host) => !down.includes(host));
  const empty = emptySnapshot('c', 0);
  const survey = Object.fromEntries(
    hosts.map((host) => [host, up.includes(host) ? {kind: 'seen', value: {}} : {kind: 'lost'}]),
  );
  const conf = {stage: 'slurm-files', on: 'server3', operation: {kind: 'file', path: '/etc/slurm/slurm.conf'}};
  const stages = [
    {id: 'prepare', phase: 0},
    {id: 'slurm-files', phase: 4},
    {id: 'slurm-start', phase: 4},
  ];
  const facts = {
    ...{current: 5, isNew: true, hosts, controllers: hosts.slice(0, 3), names: [], joining: []},
    namesOn: new Map([['server1', []]]),
    recordOn: new Map(up.map((host) => [host, {revision: 5, build: 'b'}])),
    backlog: {revision: 5, entries: [{reason: 'held', hosts: heldBefore, applied: 4, settings: []}]},
    settingsChangedBy: new Map([[6, ['users[kim]']]]),
  };
  const observed = {snapshot: {...empty, hosts: {...empty.hosts, survey}}, config: labConfig()};
  const plan = withRevisionRecorded({stages, steps: [conf], covers: up} as never, observed as never, facts as never);
  return plan.stages.map(({id}) => id.replace('revision-', '')).join(' ');
}

it('drains a node that is down before the first change', () => {
  expect(stagesFor(['node001'], [])).toBe('store hold prepare slurm-files slurm-start hold-again applied backlog');
});

it("releases a controller after Slurm's files, and a node after its last step", () => {
  expect(stagesFor([], ['server3', 'node001'])).toBe(
    'store prepare slurm-files release slurm-start resume applied backlog',
  );
});

it('status names the hosts and settings that differ, and waits for a run in progress', () => {
  const backlog = parseBacklog(`${held}unfinished node[1-2] 4 users[kim]\nskipped node3 0\n`);
  const edited = [{path: '/etc/slurm/slurm.conf', name: 'MpiDefault'}];
  const reported = (locked: boolean) => {
    const empty = emptySnapshot('c', 0);
    const host = {
      server1: {kind: 'seen', value: {locked, revision: {backlog, edited}}},
      server3: {kind: 'seen', value: {revision: {backlog: {revision: 4, entries: []}}}},
    };
    const input = {snapshot: {...empty, hosts: {...empty.hosts, host}}, config: labConfig()};
    return Object.entries(revisionStateRecords).flatMap(([code, {when}]) =>
      when.occurrences(input).map(({level, where, params}) => [code, level, where, ...Object.values(params)].join(' ')),
    );
  };
  expect(reported(false)).toEqual([
    'HostBehind warning server3 server3 5 users[kim]',
    'RevisionNotApplied warning cluster node[1-2] 5 users[kim]',
    'RevisionNotApplied info cluster node3 5 *',
    'SettingsEdited warning server1 /etc/slurm/slurm.conf MpiDefault',
  ]);
  expect(reported(true)).toEqual(reported(false).slice(0, 1));
});

it('releases a controller in a whole setup before any step waits for its slurmctld or keepalived', async () => {
  const {stages} = withControllersReleased(await samplePlans.setup(), ['server3'], 2, {config: labConfig()} as never);
  const order = ['slurm-ground', 'revision-release', 'slurm-primary', 'vip-first'];
  expect(stages.map(({id}) => id).filter((id) => order.includes(id))).toEqual(order);
});
