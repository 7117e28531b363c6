// Surveys a host's Unix groups, and the memberships that `setup` has granted there.

import * as z from 'zod';
import {HpchaError} from '../../base/core/error.ts';
import type {GroupFacts, UnixGroup} from '../../base/core/facts/survey.ts';
import {
  type Membership,
  membershipRecordPath,
  membershipsOf,
  parseMembershipRecord,
} from '../../base/core/memberships.ts';
import {t} from '../../base/text/phrases.ts';
import {peopleOf} from '../../engine/config/people.ts';
import {publicConfigPath} from '../../engine/config/public-config.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {SiteReader} from './site-reader.ts';

const groupFile = '/etc/group';

export const groupPaths: readonly string[] = [groupFile, membershipRecordPath, publicConfigPath];

export async function readGroups(site: SiteReader, config: ClusterConfig): Promise<GroupFacts | undefined> {
  if (!site.has(groupFile)) return undefined;
  const names = membershipsOf(peopleOf(config)).map(({group}) => group);
  const keys = [...new Set([...names, ...Object.entries(config.groups ?? {}).flat()])].map(String);
  const hasRecord = site.has(membershipRecordPath);
  const [withMembers, named, granted, grantedByPortalConfig] = await Promise.all([
    site.run('group-members', 'grep', '-v', ':$', groupFile),
    keys.length === 0 ? '' : site.run('named-groups', 'getent', 'group', ...keys),
    hasRecord ? readRecord(site) : undefined,
    !hasRecord && site.has(publicConfigPath) ? readPortalConfig(site) : undefined,
  ]);
  return {
    local: parseGroups(withMembers),
    ids: Object.fromEntries(parseGroups(named).map(({name, gid}) => [name, gid])),
    ...(granted && {granted}),
    ...(grantedByPortalConfig && {grantedByPortalConfig}),
  };
}

export function parseGroups(text: string): readonly UnixGroup[] {
  return [...text.matchAll(/^([^:\n]+):[^:\n]*:(\d+):(.*)$/gm)].map(([, name = '', gid, members = '']) => ({
    name,
    gid: Number(gid),
    members: members.split(',').filter((member) => member !== ''),
  }));
}

async function readRecord(site: SiteReader): Promise<readonly Membership[]> {
  const memberships = parseMembershipRecord(await site.run('memberships', 'cat', membershipRecordPath));
  if (memberships === undefined) throw unreadable(site, membershipRecordPath);
  return memberships;
}

const portalUsers = z.object({
  users: z
    .array(z.object({name: z.string(), uid: z.number().optional(), groups: z.array(z.string()).optional()}))
    .default([]),
});

/** Before there was a record, `setup` added only users with a UID to groups. */
async function readPortalConfig(site: SiteReader): Promise<readonly Membership[]> {
  const text = await site.run('portal-config', 'cat', publicConfigPath);
  try {
    return membershipsOf(portalUsers.parse(JSON.parse(text)).users.filter(({uid}) => uid !== undefined));
  } catch (cause) {
    throw unreadable(site, publicConfigPath, cause);
  }
}

function unreadable({host}: SiteReader, path: string, cause?: unknown): HpchaError {
  const what = t('{path} is damaged, or was written by a newer version', {path});
  return new HpchaError({code: 'parse', where: host, what, hint: t('delete it, and run hpcha-tui setup'), cause});
}
