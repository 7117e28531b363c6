// The IDs of the slurm and munge accounts: the site's own are created before the packages, and existing ones never
// change.

import {describe, expect, it} from 'vitest';
import {planPhases} from '../../../src/actions/setup.ts';
import type {AccountIds} from '../../../src/base/core/facts/survey.ts';
import type {ClusterConfig} from '../../../src/engine/config/schema.ts';
import {bareSnapshot, codesOf, configOf, planOf, seen, survey, withReadings} from '../support/cluster.ts';
import {expectWords, findingOf} from '../support/words.ts';

type Accounts = Readonly<Record<string, AccountIds>>;

function planned(config: ClusterConfig, found: Readonly<Record<string, Accounts>> = {}, phases = {from: 0, to: 4}) {
  const surveys = Object.fromEntries(
    [...config.nodes.controllers, ...config.nodes.compute_nodes].map(({hostname, ip_address}) => [
      hostname,
      seen(survey(ip_address, {accounts: found[hostname] ?? {}})),
    ]),
  );
  const snapshot = withReadings(bareSnapshot(config), 'survey', surveys);
  return planPhases({snapshot, config, input: phases, overrides: []});
}

const old = {uid: 64001, gid: 64001};
const usual = {uid: 64030, gid: 64030};

function accountsOn(host: string, result: ReturnType<typeof planned>) {
  const steps = planOf(result).steps.filter(({on}) => on === host);
  const packages = steps.findIndex(({operation}) => operation.kind === 'package');
  return steps.flatMap(({operation}, index) =>
    operation.kind === 'user' && ['slurm', 'munge'].includes(operation.name)
      ? [`${operation.name} ${operation.uid}:${operation.gid} ${index < packages ? 'before' : 'after'} the packages`]
      : [],
  );
}

describe('the accounts of Slurm', () => {
  it('have the default IDs if none are configured', () => {
    for (const result of [
      planned(configOf()),
      planned(configOf(), {server1: {slurm: usual, munge: {uid: 105, gid: 110}}}),
    ])
      expect(accountsOn('node001', result)).toEqual(['slurm 64030:64030 after the packages']);
  });

  it('have the configured IDs, and are created before the packages are installed', () => {
    const config = configOf(3, {accounts: {slurm: {uid: 64001}, munge: {uid: 64002, gid: 64003}}});
    for (const host of ['server1', 'node001']) {
      const accounts = accountsOn(host, planned(config));
      expect(new Set(accounts.slice(0, 2))).toEqual(
        new Set(['slurm 64001:64001 before the packages', 'munge 64002:64003 before the packages']),
      );
    }
    expect(accountsOn('node001', planned(config, {}, {from: 4, to: 4}))).toEqual([
      'slurm 64001:64001 before the packages',
      'munge 64002:64003 before the packages',
    ]);
  });

  it('have the IDs that existing hosts already use', () => {
    const result = planned(configOf(), {server1: {slurm: old}, server2: {slurm: old, munge: {uid: 64002, gid: 64002}}});
    expect(accountsOn('node001', result).slice(0, 2)).toEqual([
      'slurm 64001:64001 before the packages',
      'munge 64002:64002 before the packages',
    ]);
  });

  it('are refused where the machines do not agree', () => {
    const result = planned(configOf(), {server1: {slurm: old}, server2: {slurm: usual}, node001: {slurm: old}});
    expect(codesOf(result)).toEqual(['AccountNumbersDiffer@cluster']);
    expect(findingOf(result, 'AccountNumbersDiffer').params).toEqual({
      account: 'slurm',
      numbers: '64001:64001 on server1 node001; 64030:64030 on server2',
    });
    expectWords(findingOf(result, 'AccountNumbersDiffer'), {
      en: [/different IDs/, /usermod -u/],
      ko: [/uid:gid가 호스트마다 달라/, /맞춘 뒤/],
    });
  });

  it('are refused if a host has other IDs than the configured ones', () => {
    const config = configOf(3, {accounts: {munge: {uid: 64002}}});
    const result = planned(config, {
      server2: {munge: {uid: 105, gid: 64002}},
      server1: {munge: {uid: 64002, gid: 64002}},
    });
    expect(codesOf(result)).toEqual(['AccountNumbersTaken@server2']);
    expect(findingOf(result, 'AccountNumbersTaken').params).toMatchObject({found: '105:64002', wanted: '64002:64002'});
  });
});

it('a time zone is set where the configuration names one, and the kernel is never told of it', () => {
  const zone = (result: ReturnType<typeof planned>) =>
    planOf(result).steps.flatMap(({on, title, operation}) =>
      String(title) === 'set the time zone' && operation.kind === 'exec' ? [`${on} ${operation.argv.at(-1)}`] : [],
    );
  expect(zone(planned(configOf()))).toEqual([]);
  const named = planned(configOf(1, {cluster: {name: 'test', timezone: 'Asia/Seoul'}}), {}, {from: 0, to: 0});
  expect(zone(named)).toEqual(['server1 Asia/Seoul', 'node001 Asia/Seoul']);
  // In a container that is the kernel of the machine below, and its clock may jump.
  expect(JSON.stringify(planOf(named).steps)).not.toMatch(/timedatectl|hwclock/);
});
