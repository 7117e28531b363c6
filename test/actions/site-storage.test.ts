// The plans for the site's file systems. test/long/site-storage*.test.ts run them on real ones.

import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {unitFiles} from '../../src/actions/web/deploy-units.ts';
import {bareSnapshot, codesOf, configOf, planOf} from './support/cluster.ts';
import {nas, onSiteStorage, withStateAt} from './support/site-storage.ts';

const setup = (config) =>
  plannerOf('phases').plan({snapshot: bareSnapshot(config), config, input: {from: 0, to: 7}, overrides: []});
const mountsOf = (config) =>
  planOf(setup(config)).steps.flatMap(({on, operation}) =>
    operation.kind === 'mount' ? `${on} ${operation.path} ${operation.options}` : [],
  );

describe('setup', () => {
  it('mounts a file system only on its hosts, outer mounts first, and leaves one without a source alone', () => {
    const mounts = [{...nas, path: '/nas/apps', hosts: 'nodes', read_only: true}, nas, {path: '/scratch'}];
    const options = '_netdev,nofail,x-systemd.mount-timeout=90';
    expect(mountsOf(onSiteStorage(1, {mounts}))).toEqual([
      `server1 /nas defaults,${options}`,
      `node001 /nas defaults,${options}`,
      `node001 /nas/apps defaults,ro,${options}`,
    ]);
  });

  it.each([
    [2, ['state', '3']],
    [3, ['files', '90']],
  ])('with %i controllers tests the mount with the limits %j', (controllers, limits) => {
    const {steps} = planOf(setup(onSiteStorage(controllers)));
    expect(steps.find(({stage}) => stage === 'storage-reread').operation.act.argv.slice(6, 8)).toEqual(limits);
  });

  it('refuses a local state directory only if two controllers would have to share it', () => {
    const refusals = (controllers) => {
      const result = setup(onSiteStorage(controllers, {slurm_state: '/var/spool/state'}));
      return result.kind === 'plan' ? [] : codesOf(result);
    };
    expect([1, 2, 3].map(refusals)).toEqual([[], ['SlurmWithoutGluster@server1', 'SlurmWithoutGluster@server2'], []]);
  });

  it('refuses to import a state that is a mount point', () => {
    expect(codesOf(setup(onSiteStorage(3, {slurm_state: '/nas'})))).toEqual(['SlurmStateIsMountPoint@cluster']);
  });

  it.each([
    ["the site's storage", onSiteStorage(1, {mounts: [nas, {...nas, path: '/home'}], homes: '/home'})],
    ['the volume', configOf(1, {storage: {gluster: {mount_point: '/home'}, homes: '/home'}})],
  ])("lets the portal's helper write to homes if %s is mounted on /home", (_name, config) => {
    const files = unitFiles(config, config.nodes.controllers[0]);
    const unit = files.find(({path}) => path.endsWith('hpcha-as@.service')).content.join('');
    expect(unit.match(/^(ReadWritePaths|ProtectHome)=.*/gm)).toEqual(['ReadWritePaths=-/home']);
  });
});

describe('move-slurm-state', () => {
  const move = (context) => plannerOf('move-slurm-state').plan(context);

  it('tests the new place before it stops Slurm, and starts Slurm again even if the copy fails', () => {
    const {stages} = planOf(move(withStateAt('/old/state')));
    const shown = stages.filter(({id}) => /^(slurm-move|storage-reread|slurm-ground)/.test(id));
    expect(shown.map(({id, when}) => (when === 'always' ? `${id} always` : id))).toEqual([
      'storage-reread',
      'slurm-move-check',
      'slurm-move-stop',
      'slurm-move-copy',
      'slurm-move-seen',
      'slurm-move-start always',
      'slurm-ground',
      'slurm-move-kept',
    ]);
  });

  it('starts no slurmctld on a controller that sees another directory than the one that copied', () => {
    const starts = planOf(move(withStateAt('/old/state'))).steps.filter(({stage}) => stage === 'slurm-move-start');
    const seesMove = {name: 'slurm-sees-same-link', args: {path: '/old/state', as: 'server1'}};
    expect(starts.length).toBeGreaterThan(0);
    for (const {before} of starts) expect(before).toContainEqual(expect.objectContaining(seesMove));
  });

  it('is refused if the state is in its place, or in the state stores', () => {
    for (const path of ['/nas/slurm/state', '/nas/slurm/state/'])
      expect(codesOf(move(withStateAt(path)))).toEqual(['SlurmStateInPlace@cluster']);
    expect(codesOf(move({...withStateAt('/old/state'), config: onSiteStorage(3)}))).toEqual([
      'SlurmStateInStores@cluster',
    ]);
  });
});
