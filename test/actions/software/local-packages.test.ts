// The directory `packages.local`, and SchedMD's Slurm packages in it.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {preparePhase} from '../../../src/actions/host/deploy.ts';
import {distributionOn} from '../../../src/actions/platform.ts';
import {slurmPhase} from '../../../src/actions/slurm/deploy.ts';
import {planUpgrade} from '../../../src/actions/upgrade/plan.ts';
import type {SurveyFacts} from '../../../src/base/core/facts/survey.ts';
import {translate} from '../../../src/base/core/message.ts';
import {parsePackageFile} from '../../../src/base/core/software.ts';
import {readLocalPackages, withLocalPackages} from '../../../src/engine/bundle/local-packages.ts';
import {scratchHost} from '../../support/scratch-host.ts';
import {bareSnapshot, configOf, planOf} from '../support/cluster.ts';
import {partOf, refusedCodes} from '../support/parts.ts';
import {configWith, servingCluster} from '../support/serving-cluster.ts';

const parts = ['', '-client', '-slurmctld', '-slurmdbd', '-slurmd', '-libpam-slurm-adopt'];
const schedmd = parts.map((part) => `slurm-smd${part}_23.11.10-1_amd64.deb`);
const installed = (version: string) => ({packages: {'slurm-smd': version, 'slurm-smd-client': version}});

const directoryWith = (files: readonly string[]) =>
  `${scratchHost({}, Object.fromEntries(files.map((file) => [`/debs/${file}`, '']))).root}/debs`;

async function site(files: readonly string[], onHost: (host: string) => Partial<SurveyFacts> = () => ({})) {
  const config = configOf(3, {packages: {local: directoryWith(files)}});
  const bare = bareSnapshot(config);
  const survey = Object.entries(bare.hosts.survey).map(([host, reading]) => [
    host,
    reading.kind === 'seen' ? {...reading, value: {...reading.value, deployedSlurm: null, ...onHost(host)}} : reading,
  ]);
  const probed = {...bare, hosts: {...bare.hosts, survey: Object.fromEntries(survey)}};
  const snapshot = await withLocalPackages(probed, config.packages?.local);
  return {config, snapshot, prepare: preparePhase.plan(snapshot, config)};
}

it("installs SchedMD's packages instead of the distribution's, and plans for their version", async () => {
  const {config, snapshot, prepare} = await site(schedmd);
  const {steps} = partOf(slurmPhase.plan(snapshot, config));
  const names = steps.flatMap(({operation}) => (operation.kind === 'package' ? operation.names : []));
  expect([...new Set(names.filter((name) => name.includes('slurm')))].sort()).toEqual(
    parts
      .slice(1)
      .map((part) => `slurm-smd${part}`)
      .sort(),
  );
  expect(distributionOn(snapshot, 'node001')?.versions.slurm).toBe('23.11.10-1');
  const kinds = partOf(prepare).steps.flatMap(({on, operation}) => (on === 'node001' ? operation.kind : []));
  expect(kinds.filter((kind) => kind === 'upload' || kind === 'package').slice(0, 2)).toEqual(['upload', 'package']);
});

it.each([
  ['a newer version of the same series', schedmd, () => installed('23.11.4-1'), []],
  ['another series', schedmd, () => installed('23.02.7-1'), ['LocalSlurmDiffers']],
  ["the distribution's Slurm", schedmd, () => ({packages: {'slurm-client': '23.11.4-1'}}), ['LocalSlurmDiffers']],
  ['a missing part', schedmd.slice(0, -1), () => ({}), ['LocalSlurmIncomplete']],
  ['no directory and new hosts', [], () => ({}), ['LocalPackagesUnusable']],
  [
    'no Slurm for a new node',
    ['apptainer_1.4.5_amd64.deb'],
    (host: string) => (host === 'node001' ? {} : installed('23.11.4-1')),
    ['LocalSlurmMissing'],
  ],
])('with %s, the refusals are as expected', async (_case, files, onHost, codes) => {
  expect(refusedCodes((await site(files, onHost)).prepare)).toEqual(codes.map((code) => `${code}@cluster`));
});

it('upgrade sends the directory to a host before its download, and refuses without the directory', async () => {
  const upgrade = async (files: readonly string[]) => {
    const config = {...configWith(3), packages: {local: directoryWith(files)}};
    const snapshot = await withLocalPackages(servingCluster(), config.packages.local);
    return planUpgrade({config, snapshot, input: {emptyQueue: false}, overrides: []});
  };
  const {steps} = planOf(await upgrade(['apptainer_1.4.5_amd64.deb']));
  const kinds = steps.flatMap(({on, operation}) => (on === 'node001' ? operation.kind : []));
  expect(kinds).toEqual(['upload', 'exec', 'verify']);
  expect(await upgrade([])).toMatchObject({kind: 'refusal', findings: [{code: 'LocalPackagesUnusable'}]});
});

it('deployed hosts keep their packages if this computer lacks the directory', async () => {
  const deployedSlurm = {usesCgroups: true, adoptsSessions: false, runsUnconfinedJobs: false};
  const {steps, notes} = partOf((await site([], () => ({...installed('23.11.4-1'), deployedSlurm}))).prepare);
  expect(notes.map(({code}) => code)).toContain('LocalPackagesSkipped');
  expect(steps.filter(({id}) => /local-source|hpcha-packages/.test(id))).toEqual([]);
});

it.each([
  [['a2_1_all.deb', 'cluster.yaml'], 'cluster.yaml is not named NAME_VERSION_ARCHITECTURE.deb'],
  [['a2_1_all.deb', 'a2-doc_1_all.deb', 'a2_2_all.deb'], 'it has several files of the package a2'],
])('the directory with %j cannot be used', async (files, why) => {
  const local = await readLocalPackages(directoryWith(files));
  expect('unreadable' in local && translate(local.unreadable, 'en')).toBe(why);
});

it('reads the name and the version from any file name that dpkg gives', () => {
  const names = fc.stringMatching(/^[a-z0-9][a-z0-9+.-]+$/);
  const versions = fc.stringMatching(/^(\d:)?\d[A-Za-z0-9.+~-]*$/);
  const property = fc.property(names, versions, (name, version) => {
    const file = `${name}_${version.replace(':', '%3a')}_amd64.deb`;
    expect(parsePackageFile(file)).toEqual({file, name, version});
    expect(parsePackageFile(`../${file}`)).toBeUndefined();
  });
  fc.assert(property, {seed: 23});
});
