// The defaults of slurm.conf and of ssh to the nodes, on new and on existing clusters.

import {describe, expect, it} from 'vitest';
import {slurmPhase} from '../../../src/actions/slurm/deploy.ts';
import {trackingNotes} from '../../../src/actions/slurm/process-tracking.ts';
import {pamAdoptComment} from '../../../src/base/core/deployed-choices.ts';
import {configOf} from '../support/cluster.ts';
import {surveyed} from '../support/surveyed.ts';

const fresh = {deployedSlurm: null};
const deployed = (found = {}) => ({
  deployedSlurm: {usesCgroups: true, adoptsSessions: false, runsUnconfinedJobs: false, ...found},
});
const v1 = {cgroupControllersDelegated: false, cgroupV1Writable: true};
const readOnlyV1 = {...v1, cgroupV1Writable: false};

function plan(everywhere: object, slurm = {}, byHost = {}, nodes?: object) {
  const config = configOf(3, {slurm: {db_password: 'p', ...slurm}, ...(nodes && {nodes})});
  const snapshot = surveyed(config, everywhere, byHost);
  const part = slurmPhase.plan(snapshot, config);
  const steps = part.kind === 'part' ? part.steps : [];
  return {
    conf: steps.find(({operation}) => operation.path === '/etc/slurm/slurm.conf')?.operation.content.join(''),
    pam: steps.filter(({stage}) => stage === 'slurm-pam').flatMap(({operation}) => operation.argv?.slice(5) ?? []),
    codes: (part.kind === 'part' ? trackingNotes(snapshot, config) : part.findings).map(({code}) => code),
  };
}

it('jobs survive a network outage of five minutes, and nodes can be rebooted', () => {
  expect(plan(fresh).conf.split('\n')).toEqual(
    expect.arrayContaining(['SlurmdTimeout=300', 'RebootProgram=/sbin/reboot', 'ResumeTimeout=900']),
  );
});

it("a site's own reboot program and power saving are left alone", () => {
  const {conf} = plan(fresh, {lines: ['RebootProgram=/site/reboot']});
  expect(conf.match(/^(RebootProgram|ResumeTimeout)=.*/gm)).toEqual(['RebootProgram=/site/reboot']);
  expect(plan(fresh, {options: {ResumeProgram: '/site/resume'}}).conf).not.toContain('ResumeTimeout');
});

it.each([
  [{}, ['MessageTimeout=20']],
  [{wait_for_replication: false}, null],
  [{options: {messagetimeout: 60}}, ['messagetimeout=60']],
  [{lines: ['MessageTimeout=15']}, ['MessageTimeout=15']],
])('with %j, clients wait for a held reply as %j says', (slurm, settings) => {
  expect(plan(fresh, slurm).conf.match(/^MessageTimeout=.*/gim)).toEqual(settings);
});

describe('process_tracking: auto', () => {
  const {controllers, compute_nodes} = configOf().nodes;
  const second = {...compute_nodes[0], hostname: 'node002', ip_address: '10.0.0.202'};
  const twoNodes = {controllers, compute_nodes: [...compute_nodes, second]};
  const unconfined = {...v1, ...deployed({usesCgroups: false})};
  const busy = {node002: deployed({usesCgroups: false, runsUnconfinedJobs: true})};
  const jammy = {os: {id: 'ubuntu', version: '22.04', codename: 'jammy'}};

  it.each([
    ['cgroup v1', {...fresh, ...v1}, {}, 'cgroup', []],
    ['cgroup v1 and an old Slurm', {...fresh, ...v1, ...jammy}, {}, 'cgroup', []],
    ['both cgroup versions', fresh, {node002: v1}, 'cgroup', []],
    ['one new node without cgroups', fresh, {node002: readOnlyV1}, undefined, ['SlurmConfinementImpossible']],
    [
      'confined nodes that lose their cgroups',
      {...deployed(), ...readOnlyV1},
      {},
      undefined,
      ['SlurmConfinementImpossible'],
    ],
    [
      'unconfined nodes, one without cgroups',
      unconfined,
      {node002: readOnlyV1},
      'linuxproc',
      ['SlurmNodesWithoutCgroups'],
    ],
    ['cgroup v2 and an old Slurm', {...fresh, ...jammy}, {}, 'linuxproc', ['SlurmNodesWithoutCgroups']],
    ['idle unconfined nodes', unconfined, {}, 'cgroup', ['SlurmConfinementBegins']],
    ['a running unconfined job', unconfined, busy, 'linuxproc', ['SlurmConfinementPostponed']],
    ['one node that missed the change', {...v1, ...deployed()}, busy, 'cgroup', []],
  ])('with %s', (_case, everywhere, byHost, plugin, notes) => {
    const {conf, codes} = plan(everywhere, {}, byHost, twoNodes);
    expect([/ProctrackType=proctrack\/(\w+)/.exec(conf)?.[1], codes]).toEqual([plugin, notes]);
  });

  it('refuses nothing once the site has chosen linuxproc', () => {
    expect(plan(fresh, {process_tracking: 'linuxproc'}, {node002: readOnlyV1}, twoNodes).codes).toEqual([]);
  });
});

describe('without slurm.pam_adopt', () => {
  it('a new cluster gets the module, and exempts the ssh account and all administrators', () => {
    const {conf, pam} = plan(fresh);
    expect(pam).toEqual(['on', 'root', 'sudoers', 'sudo']);
    expect(conf).toContain('PrologFlags=Contain');
    expect(conf).toContain(pamAdoptComment);
  });

  it('the second setup plans the same, also if the first one reached only a node', () => {
    const adopting = deployed({adoptsSessions: true});
    expect(plan(adopting)).toEqual(plan(fresh));
    expect(plan(fresh, {}, {node001: adopting})).toEqual(plan(fresh));
  });

  it.each([
    ['an existing cluster', deployed(), {}, {}],
    ['an existing cluster with a new node and a new controller', deployed(), {}, {node001: fresh, server3: fresh}],
    ['a cluster that turned it off while a node was down', deployed(), {}, {node001: deployed({adoptsSessions: true})}],
    ['a new cluster without cgroups', {...fresh, ...readOnlyV1}, {}, {}],
    ["a new cluster with the site's own PrologFlags", fresh, {options: {PrologFlags: 'Alloc'}}, {}],
    ['a new cluster with its own build', {...fresh, slurmPrefixVersion: '24.11.5'}, {prefix: '/opt/slurm'}, {}],
  ])('%s is left alone', (_case, everywhere, slurm, byHost) => {
    const {pam, codes} = plan(everywhere, slurm, byHost);
    expect([pam, codes.filter((code) => code !== 'SlurmNodesWithoutCgroups')]).toEqual([[], []]);
  });

  it.each([
    ['SlurmPamNeedsCgroups', {process_tracking: 'linuxproc'}],
    ['SlurmPamNeedsContain', {options: {PrologFlags: 'Alloc'}}],
  ])('a change that would lock the users out is refused with %s', (code, slurm) => {
    expect(plan(deployed({adoptsSessions: true}), slurm).codes).toEqual([code]);
  });
});

it('pam_adopt: false removes the module, and the comment that would bring it back', () => {
  const {conf, pam} = plan(deployed({adoptsSessions: true}), {pam_adopt: false});
  expect([pam, conf.includes(pamAdoptComment)]).toEqual([['off'], false]);
});
