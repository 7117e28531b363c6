// A host's packages are chosen from its package sources or, until those are read, from what is known about its
// distribution.

import {describe, expect, it} from 'vitest';
import {planPhases} from '../../src/actions/setup.ts';
import {hasCapability} from '../../src/base/core/capabilities.ts';
import {distributionForHost, supportedTitles} from '../../src/base/core/distribution.ts';
import {bareSnapshot, configOf, seen, survey, withReadings} from './support/cluster.ts';

const ubuntu = (version: string) => ({id: 'ubuntu', version, codename: ''});
const debian = (version: string) => ({id: 'debian', version, codename: ''});
const rowOf = (over: Parameters<typeof survey>[1]) => {
  const row = distributionForHost(survey('10.0.0.1', over));
  if (row === undefined) throw new Error('no row');
  return row;
};

describe('the packages of a distribution', () => {
  it.each([
    ['Debian 11', debian('11'), false, false],
    ['Debian 12', debian('12'), true, true],
    ['Ubuntu 22.04', ubuntu('22.04'), true, false],
    ['Ubuntu 24.04', ubuntu('24.04'), true, true],
  ])('%s: only packages that exist in its archive', (_, os, cli, plugin) => {
    const {packages} = rowOf({os});
    expect(packages.glusterfs.includes('glusterfs-cli')).toBe(cli);
    expect(packages.slurmController.includes('slurm-wlm-mysql-plugin')).toBe(plugin);
  });

  it('follow the package sources once the host has read them', () => {
    const offered = {slurmctld: '22.05.8-4', 'slurm-wlm-mysql-plugin': '22.05.8-4', 'glusterfs-server': '9.2-1'};
    const {packages, versions} = rowOf({os: ubuntu('22.04'), offered});
    expect(packages.glusterfs).not.toContain('glusterfs-cli');
    expect(packages.slurmController).toContain('slurm-wlm-mysql-plugin');
    expect(versions.slurm).toBe('22.05.8-4');
  });

  it('keep the name under which they are installed, even if the sources change', () => {
    const packages = {'glusterfs-cli': '10.1-1', 'glusterfs-server': '10.1-1'};
    expect(rowOf({os: ubuntu('22.04'), packages, offered: {}}).packages.glusterfs).toContain('glusterfs-cli');
  });
});

describe('the capabilities of versions', () => {
  it.each([
    ['Debian 11', debian('11'), {sentinelPassword: false, unifiedCgroups: false, vrrpVersion3: true}],
    ['Debian 12', debian('12'), {sentinelPassword: true, unifiedCgroups: true, vrrpVersion3: true}],
    ['Ubuntu 22.04', ubuntu('22.04'), {sentinelPassword: false, unifiedCgroups: false, vrrpVersion3: false}],
    ['Ubuntu 24.04', ubuntu('24.04'), {sentinelPassword: true, unifiedCgroups: true, vrrpVersion3: true}],
  ])('%s', (_, os, expected) => {
    const {versions} = rowOf({os});
    const found = {
      sentinelPassword: hasCapability(versions, 'sentinelPassword'),
      unifiedCgroups: hasCapability(versions, 'unifiedCgroups'),
      vrrpVersion3: hasCapability(versions, 'vrrpVersion3'),
    };
    expect(found).toEqual(expected);
  });

  it('use the installed version first, and otherwise the available one', () => {
    const older = {packages: {'redis-server': '5:6.0.16-1'}, offered: {'redis-server': '5:7.0.15-1'}};
    expect(hasCapability(rowOf(older).versions, 'sentinelPassword')).toBe(false);
    expect(hasCapability(rowOf({...older, packages: {}}).versions, 'sentinelPassword')).toBe(true);
  });
});

describe('a distribution that is too old', () => {
  it('is refused, with the available and the required version', () => {
    const config = configOf();
    const old = seen(survey('10.0.0.101', {os: ubuntu('20.04')}));
    const snapshot = withReadings(bareSnapshot(config), 'survey', {server1: old});
    const result = planPhases({snapshot, config, input: {from: 0, to: 7}, overrides: []});
    const lacks = result.kind === 'refusal' ? result.findings.filter(({code}) => code === 'DistributionLacks') : [];
    expect(lacks.map(({service}) => service).sort()).toEqual(['mariadb', 'redis', 'slurm']);
    expect(String(lacks.find(({service}) => service === 'redis')?.params['reason'])).toMatch(
      /Redis 5\.0\.7.*6\.0 or later is required/,
    );
    expect(supportedTitles).toEqual([
      'Debian 11',
      'Debian 12',
      'Debian 13',
      'Ubuntu 22.04',
      'Ubuntu 24.04',
      'Ubuntu 26.04',
    ]);
  });
});
