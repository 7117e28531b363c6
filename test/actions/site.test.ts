// The refusals and notes of `setup` for a site's own settings, users, GPUs, firewall and bundle.

import {resolve} from 'node:path';
import {expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {allPhases, planSetup} from '../../src/actions/setup.ts';
import {readManifest} from '../../src/engine/bundle/manifest.ts';
import {bareSnapshot, configOf, seen, survey, withReadings} from './support/cluster.ts';
import {healthy, config as three} from './support/healthy.ts';
import {findingOf, saidBy} from './support/words.ts';

const {controllers, compute_nodes} = configOf().nodes;
const gpus = {nodes: {controllers, compute_nodes: [{...compute_nodes[0], gres: 'gpu:2'}]}};
const edited = (name: string, text: string) => ({edited: [{path: `/etc/slurm/${name}.conf`, isCompared: true, text}]});
const offline = {packages: {offline: '/b'}};

function setup(file: Record<string, unknown>, found: object) {
  const config = configOf(3, file);
  const surveys = [...controllers, ...compute_nodes].map((each) => [
    each.hostname,
    seen(survey(each.ip_address, found)),
  ]);
  return planSetup({
    config,
    snapshot: withReadings(bareSnapshot(config), 'survey', Object.fromEntries(surveys)),
    input: allPhases,
    overrides: [],
  });
}

it.each([
  ['SettingsByHand', 'refusal', {}, edited('slurm', 'Licenses=ansys:4')],
  ['SiteFileUnreadable', 'refusal', {slurm: {prolog: '/none'}}, {}],
  ['SlurmSettingGone', 'refusal', {slurm: {options: {CacheGroups: 0}}}, {}],
  ['SlurmSettingOurs', 'refusal', {slurm: {lines: ['StateSaveLocation=/tmp']}}, {}],
  ['UserNumbersTaken', 'refusal', {users: [{name: 'kim', uid: 2001}]}, {users: {kim: '1000:1000'}}],
  ['UserDiffers', 'plan', {users: [{name: 'kim'}]}, {}],
  ['GpuDevicesMissing', 'plan', gpus, {gpuDevices: ['/dev/nvidia0']}],
  ['GpuFileKept', 'plan', gpus, edited('gres', 'AutoDetect=nvml')],
  ['GpusNotConfined', 'plan', gpus, {cgroupControllersDelegated: false}],
  ['FirewallRulesByHand', 'plan', {network: {vip: '10.0.0.100', firewall: 'off'}}, {firewall: 'ufw'}],
  ['TrustedHostsNeedStamp', 'plan', {network: {vip: '10.0.0.100', trusted: ['10.9.0.5']}}, {}],
  ['RedisOtherProgram', 'refusal', {redis: {program: 'valkey'}}, {packages: {'redis-server': '7.0'}}],
  ['BundleUnreadable', 'refusal', offline, {bundle: {unreadable: 'ENOENT'}}],
  ['BundleNotUsed', 'plan', {packages: {offline: '/b', offline_optional: true}}, {}],
  ['BundleOtherSystem', 'refusal', offline, {bundle: {system: 'debian-12', architecture: 'arm64'}}],
  ['BundleLacks', 'refusal', offline, {bundle: {system: 'debian-12', architecture: 'amd64'}}],
])('reports %s in a %s', (code, kind, file, found) => {
  const result = setup(file, found);
  expect([result.kind, saidBy(result).map((each) => each.code)]).toEqual([kind, expect.arrayContaining([code])]);
  expect(saidBy(setup({}, {})).map((each) => each.code)).not.toContain(code);
});

it.each([
  ['SlurmNoRebootProgram', 'slurm-node', {nodes: 'node001', mode: 'reboot', why: 'kernel'}],
  ['SlurmRebootOfController', 'slurm-node', {nodes: 'server2', mode: 'reboot', why: 'kernel'}],
  ['AlertsNowhere', 'test-alerts', {}],
])('refuses with %s', (code, action, input) => {
  expect(
    findingOf(plannerOf(action).plan({config: three, snapshot: healthy(), input, overrides: []}), code).level,
  ).toBe('critical');
});

it('opens a bundle of format 1', async () => {
  expect(await readManifest(resolve(import.meta.dirname, '../bundle/format-1'))).toMatchObject({
    format: 1,
    architecture: 'amd64',
  });
});
