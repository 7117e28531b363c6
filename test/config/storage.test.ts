// The checks of the section `storage`.

import {expect, it} from 'vitest';
import {checkStorage} from '../../src/engine/config/check-storage.ts';
import {configOf} from '../actions/support/cluster.ts';
import {nas, onSiteStorage} from '../actions/support/site-storage.ts';

function messagesOf(config) {
  const messages = [];
  checkStorage(config, (level, path) => messages.push(`${level} ${path.join('.')}`));
  return messages;
}

it.each([
  ['nothing', {}, []],
  ['a path that is listed twice', {mounts: [nas, nas]}, ['error storage.mounts.1.path']],
  ['a mount that would hide /var/lib', {mounts: [nas, {path: '/var'}]}, ['error storage.mounts.1.path']],
  ['a source without a type', {mounts: [{path: '/nas', source: 'a:/b'}]}, ['error storage.mounts.0.type']],
  ['options without a source', {mounts: [{path: '/nas', options: 'hard'}]}, ['error storage.mounts.0.options']],
  ['homes on no shared file system', {homes: '/home'}, ['error storage.homes']],
  ['homes that the nodes do not mount', {mounts: [{...nas, hosts: 'controllers'}]}, ['error storage.homes']],
  ['a local state', {slurm_state: '/var/spool/state'}, ['warning storage.slurm_state']],
  [
    'a backup and the state under root_squash',
    {mounts: [{...nas, root_squash: true, backup: true}]},
    ['error storage.mounts.0.backup', 'error storage.slurm_state'],
  ],
])('reports %s', (_, storage, expected) => {
  expect(messagesOf(onSiteStorage(2, storage))).toEqual(expected);
});

it('accepts an absolute root of the portal only on a mount', () => {
  const web = {files: {roots: ['/nas/{user}', '/etc']}};
  expect(messagesOf(onSiteStorage(2, {}, {web}))).toEqual(['error web.files.roots.1']);
});

it('refuses a mount inside the Gluster volume', () => {
  expect(messagesOf(configOf(3, {storage: {mounts: [{path: '/mnt/glusterfs/nas'}]}}))).toEqual([
    'error storage.mounts.0.path',
  ]);
});
