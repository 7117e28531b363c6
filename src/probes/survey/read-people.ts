// Surveys the accounts that hold the configured UIDs on a host, and whether `setup` has connected it to a directory.

import type {PeopleFacts} from '../../base/core/facts/survey.ts';
import {directorySettingsPath} from '../../base/core/people.ts';
import {peopleOf} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {SiteReader} from './site-reader.ts';

export async function readPeople(site: SiteReader, config: ClusterConfig): Promise<PeopleFacts> {
  const keys = peopleOf(config).flatMap(({name, uid}) => (uid === undefined ? [] : [name, String(uid)]));
  const passwd = keys.length > 0 && site.has('/etc/group') ? await site.run('uids', 'getent', 'passwd', ...keys) : '';
  const uids = [...passwd.matchAll(/^([^:\n]+):[^:\n]*:(\d+):/gm)].map(([, name, uid]) => [name, Number(uid)]);
  return {uids: Object.fromEntries(uids), usesDirectory: site.has(directorySettingsPath)};
}
