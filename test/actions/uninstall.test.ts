// The refusals of `uninstall`, and what its plan and its programs may delete. test/long/uninstall.test.ts runs it.

import {existsSync, symlinkSync} from 'node:fs';
import {join, matchesGlob} from 'node:path';
import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {installedServices, ownData, ownFiles} from '../../src/actions/uninstall/inventory.ts';
import {programText} from '../../src/assets.ts';
import {scratchHost} from '../support/scratch-host.ts';
import {planOf} from './support/cluster.ts';
import {legacyContext} from './support/legacy-cluster.ts';
import {samplePlans} from './support/sample-plans.ts';
import {configWith, servingCluster, withThirdDead} from './support/serving-cluster.ts';
import {saidBy} from './support/words.ts';

const ask = (input = {}, snapshot = servingCluster(), config = configWith(3)) =>
  plannerOf('uninstall').plan({config, snapshot, input, overrides: []});
const refusals = (...asked: Parameters<typeof ask>) => {
  const result = ask(...asked);
  return result.kind === 'refusal' ? [...new Set(saidBy(result).map(({code}) => code))] : [];
};
const commandsOf = (...asked: Parameters<typeof ask>) =>
  planOf(ask(...asked)).steps.flatMap(({operation}) => operation.argv?.slice(3) ?? []);

describe('uninstall refuses', () => {
  it('while a controller is unreachable', () => {
    expect(refusals({}, withThirdDead())).toEqual(['ControllerUnseen']);
  });

  it('a cluster that other tools built', async () => {
    const {snapshot, config} = await legacyContext();
    expect(refusals({}, snapshot, config)).toEqual(['UninstallNotOurs']);
  });

  it('a host that has another name than in the file', () => {
    expect(refusals({}, servingCluster({hostname: 'mail'}))).toEqual(['UninstallOtherHost']);
  });

  it("to stop a glusterd that serves the site's other volumes", () => {
    const glusterVolumes = [{name: 'archive', type: 'Replicate', replica: 3, bricks: []}];
    expect(refusals({}, servingCluster({glusterVolumes}))).toEqual(['UninstallOtherVolumes']);
  });

  it('to purge the volume that holds the backups', () => {
    const config = configWith(3, {backup: {path: '/mnt/glusterfs/backups'}});
    expect(refusals({purge: true}, servingCluster(), config)).toEqual(['UninstallBackupsOnVolume']);
    expect(refusals({}, servingCluster(), config)).toEqual([]);
  });
});

describe('the plan', () => {
  it('names the data only with --purge', () => {
    const data = ['/brick', '/var/lib/mysql', '/var/lib/redis', '/etc/hpcha/secrets', '/var/lib/hpcha-slurm'];
    expect(commandsOf({purge: true})).toEqual(expect.arrayContaining(data));
    expect(commandsOf().filter((word) => data.includes(word))).toEqual([]);
  });

  it('keeps a brick_path that Gluster has never used', () => {
    expect(commandsOf({purge: true}, servingCluster({brick: 'used'}))).not.toContain('/brick');
  });

  it('covers every path that setup writes, or keeps it on purpose', async () => {
    const reverted = ['/etc/hosts', '/etc/default/mariadb'];
    expect(commandsOf()).toEqual(expect.arrayContaining(reverted));
    const kept = [...reverted, '/etc/hpcha', '/var/log/**', '/var/backups/**', '/run/**', '/mnt/**', '/data/**'];
    const purgedWithPackage = '/etc/nginx/nginx.conf';
    const data = installedServices(configWith(3)).flatMap(({data, secrets = []}) => [...data, ...secrets]);
    const patterns = [...ownFiles, ...ownData, ...data, purgedWithPackage].flatMap((path) => [path, `${path}/**`]);
    const plans = await Promise.all(
      Object.entries(samplePlans).flatMap(([name, plan]) => (/^setup( of| with a login|$)/.test(name) ? plan() : [])),
    );
    const written = plans
      .flatMap(({steps}) => steps)
      .flatMap(({operation}) => operation.files ?? [operation])
      .flatMap(({path}) => path ?? []);
    expect(written.length).toBeGreaterThan(200);
    const isCovered = (path: string) => [...patterns, ...kept, '/brick'].some((each) => matchesGlob(path, each));
    expect([...new Set(written)].filter((path) => !isCovered(path))).toEqual([]);
  });
});

describe('the program that deletes', () => {
  const program = programText('uninstall/delete.sh');
  const ifOurs = programText('uninstall/if-ours.sh');
  const standIns = {systemctl: '', mountpoint: 'exit 1'};

  it('keeps the data of a service that setup has not configured on this host', () => {
    const host = scratchHost(standIns, {
      '/data/mysql/rows': '',
      '/data/redis/keys': '',
      '/var/lib/hpcha/uninstalled/redis': '',
    });
    for (const name of ['mysql', 'redis'])
      expect(host.run(ifOurs, 'run', name, '--', 'sh', '-c', program, 'delete', 'apply', `data/${name}`).status).toBe(
        0,
      );
    expect(['mysql', 'redis'].map((name) => existsSync(join(host.root, 'data', name)))).toEqual([true, false]);
  });

  it('reports the data as a change in a dry run, which has not recorded the service', () => {
    const host = scratchHost(standIns, {'/data/rows': '', '/ours.cnf': '# Written by hpcha-tui'});
    const check = (evidence: string) =>
      host.run(ifOurs, 'run', 'mysql', evidence, '--', 'sh', '-c', program, 'delete', 'check', 'data').status;
    expect([check('*.cnf'), check('*.conf')]).toEqual([1, 0]);
  });

  it('follows no symbolic link, and does not split a path at a space', () => {
    const host = scratchHost(standIns, {'/site/thesis': '', '/site old/file': ''});
    symlinkSync(join(host.root, 'site'), join(host.root, 'link'));
    expect(host.run(program, 'apply', `${host.root}/link`, `${host.root}/site old`).status).toBe(0);
    expect(['site/thesis', 'link', 'site old'].map((path) => existsSync(join(host.root, path)))).toEqual([
      true,
      false,
      false,
    ]);
  });
});
