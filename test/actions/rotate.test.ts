// The order, completeness and refusals of `rotate`. test/long/rotate.test.ts runs it on real services.

import {describe, expect, it} from 'vitest';
import {filesWrittenBy} from '../../src/actions/reference-copies.ts';
import {plannerOf} from '../../src/actions/registry.ts';
import {rotations} from '../../src/actions/rotate/catalogue.ts';
import {programText} from '../../src/assets.ts';
import {secretsIn} from '../../src/base/core/secret.ts';
import {generatedSecretNames} from '../../src/engine/runner/generated-secrets.ts';
import {scratchHost} from '../support/scratch-host.ts';
import {bareSnapshot, codesOf, lost, planOf, withReadings} from './support/cluster.ts';
import {legacyContext} from './support/legacy-cluster.ts';
import {
  configWithAllSecrets as config,
  configToRotate,
  planRotation,
  withRunningUnits,
} from './support/rotating-cluster.ts';
import {configWith, servingCluster, withThirdDead} from './support/serving-cluster.ts';

const names = [...rotations.keys()];
const stagesOf = (...asked: Parameters<typeof planRotation>) =>
  planOf(planRotation(...asked)).stages.map(({id}) => id.replace('rotate-', ''));
const planSetup = (snapshot, overrides = [], own = config) =>
  plannerOf('phases').plan({config: own, snapshot, input: {from: 0, to: 7}, overrides});
const unfinished = (secret: string) => withRunningUnits(servingCluster({underWay: [`rotate_${secret}`]}));

it.each([
  ['database', 'mariadb-accept slurmdbd slurmdbd-restart web galera-recovery mariadb-retire mariadb-disconnect store'],
  ['redis', 'redis-accept redis-replicate redis-clients sentinels redis-retire redis-disconnect'],
  ['monitor', 'mariadb-accept redis-accept monitor monitor-sentinels mariadb-retire redis-retire store'],
  ['munge', 'munge-stage partitions-record partitions-pause munge-switch munge-wait partitions-reopen store'],
  ['slurm-ca', 'slurm-ca-trust slurm-ca-issue slurm-ca-retire slurm-ca store'],
])('%s: the old value is removed only after every user has the new one', (secret, stages) => {
  expect(stagesOf(secret)).toEqual(['begin', ...stages.split(' '), 'clean', 'finished']);
});

it.each(names)('%s: every file in which setup puts the secret is changed on the same hosts', (name) => {
  const secrets = rotations
    .get(name)
    .secrets(configToRotate(name))
    .map(({secret}) => secret);
  const holders = planOf(planSetup(bareSnapshot(config), [], configToRotate(name))).steps.flatMap((step) =>
    filesWrittenBy(step)
      .filter(({content}) => secretsIn(content).some((secret) => secrets.includes(secret)))
      .map(({path}) => `${step.on}:${path}`),
  );
  const changed = planOf(planRotation(name)).steps.flatMap((step) =>
    [...filesWrittenBy(step).map(({path}) => path), ...(step.operation.argv ?? [])].map((path) => `${step.on}:${path}`),
  );

  expect(holders.length).toBeGreaterThan(0);
  expect(holders.filter((holder) => !changed.includes(holder))).toEqual([]);
});

it.each(names)('%s: needs no old value, which may differ between the controllers after an interruption', (name) => {
  expect(generatedSecretNames(planOf(planRotation(name))).filter((each) => !each.endsWith('.next'))).toEqual([]);
});

it('galera-ca: the servers are restarted at the end, because a reload keeps the old CA trusted', () => {
  expect(stagesOf('galera-ca').join(' ')).toBe(
    'galera-ca-check begin galera-ca-portal-both galera-ca-trust galera-ca-issue galera-ca-retire galera-ca-restart ' +
      'galera-ca-portal-new store clean finished',
  );
});

it('galera-ca: a resumed rotation waits for no controller that is down', () => {
  const snapshot = withReadings(unfinished('galera-ca'), 'survey', {server3: lost('off')});
  const {steps} = planOf(planRotation('galera-ca', snapshot));
  expect(
    steps.filter(({stage, operation}) => stage.endsWith('-restart') && operation.kind === 'restart').map(({on}) => on),
  ).toEqual(['server2', 'server1']);
  expect(JSON.stringify(steps)).not.toMatch(/server3|galera-size/);
});

it('munge: jobs on an unreachable node are looked for before anything changes', () => {
  const snapshot = withReadings(withRunningUnits(), 'survey', {node001: lost('off')});
  expect(stagesOf('munge', snapshot).slice(0, 2)).toEqual(['skipped-nodes', 'begin']);
});

describe('a rotation does not begin', () => {
  it('while a controller is unreachable', () => {
    expect(codesOf(planRotation('redis', withRunningUnits(withThirdDead())))).toEqual(['ControllerUnseen@server3']);
  });

  it('while a service that it needs is stopped', () => {
    expect(codesOf(planRotation('redis', withRunningUnits(undefined, 'nginx')))).toContain(
      'RotationNeedsService@server1',
    );
    expect(planRotation('munge', withRunningUnits(undefined, 'nginx')).kind).toBe('plan');
  });

  it('during another rotation, even with an override', () => {
    expect(codesOf(planRotation('redis', unfinished('munge')))).toEqual(['RotationUnfinished@cluster']);
  });

  it('on a cluster that other tools built', async () => {
    const legacy = await legacyContext();
    expect(codesOf(planRotation('munge', legacy.snapshot, legacy.config))).toEqual(['ClusterOfOthers@cluster']);
  });

  it.each([
    ['vrrp', 'without a VRRP password'],
    ['mysql', 'unknown secret "mysql"'],
    ['vip-ssh', 'this cluster has no secret "vip-ssh"'],
  ])('for %s, which this cluster does not have', (name, message) => {
    expect(() => planRotation(name, withRunningUnits(), configWith(3))).toThrow(message);
  });
});

describe('an unfinished rotation', () => {
  it('blocks setup, unless that is overridden', () => {
    expect(codesOf(planSetup(unfinished('redis')))).toEqual(['RotationUnfinished@cluster']);
    expect(planSetup(unfinished('redis'), ['RotationUnfinished']).kind).toBe('plan');
  });

  it.each(names)('of %s is finished without a controller that has failed', (name) => {
    const plan = planOf(planRotation(name, withReadings(unfinished(name), 'survey', {server3: lost('off')})));

    expect(plan.steps.filter(({on}) => on === 'server3')).toEqual([]);
    expect(plan.steps.filter(({stage}) => stage !== 'rotate-begin' && stage !== 'rotate-store').length).toBeGreaterThan(
      4,
    );
    expect(plan.notes).toMatchObject([{code: 'RotationSkipsController', where: 'server3'}]);
  });
});

describe('replace-line', () => {
  const program = programText('rotate/replace-line.sh');

  it('puts any password into that line as it is, and skips a missing copy', () => {
    const line = String.raw`StoragePass=a&\1/비밀 $x`;
    const host = scratchHost({}, {line, conf: 'A=1\nStoragePass=old\n#StoragePass=older\n'});
    const run = (verb: string) => host.run(program, verb, 'line', 'StoragePass=', 'conf', 'copy').status;

    expect([run('check'), run('apply'), run('check')]).toEqual([1, 0, 0]);
    expect(host.read('conf')).toBe(`A=1\n${line}\n#StoragePass=older\n`);
  });

  it('fails if the file has no such line', () => {
    const host = scratchHost({}, {line: 'StoragePass=new', conf: 'A=1\n'});
    expect(host.run(program, 'apply', 'line', 'StoragePass=', 'conf').stderr).toContain('has no line');
  });
});
