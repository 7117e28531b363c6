// Clusters that keep their home directories and Slurm's state on the site's file systems.

import {bareSnapshot, configOf, seen, withReadings} from './cluster.ts';
import {controller} from './healthy.ts';

export const nas = {path: '/nas', source: 'nas1:/export', type: 'nfs'};

export function onSiteStorage(controllers: number, storage = {}, over = {}) {
  const all = {mounts: [nas], homes: '/nas/home', slurm_state: '/nas/slurm/state', ...storage};
  return configOf(controllers, {storage: all, ...over}, Array(controllers).fill({glusterfs: false}));
}

/** Two controllers whose slurm.conf names `path`, although the configuration names /nas/slurm/state. */
export function withStateAt(path: string) {
  const config = onSiteStorage(2);
  const {conf, ...rest} = controller();
  const facts = {...rest, conf: conf && {...conf, stateSaveLocation: path}, stateLocation: {path, fstype: 'nfs4'}};
  const snapshot = withReadings(bareSnapshot(config), 'slurm', {server1: seen(facts), server2: seen(facts)});
  return {snapshot, config, input: {}, overrides: []};
}
