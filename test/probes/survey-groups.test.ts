// Reading a host's groups and its record of memberships.

import {readFileSync} from 'node:fs';
import fc from 'fast-check';
import {expect, it} from 'vitest';
import {parseMembershipRecord} from '../../src/base/core/memberships.ts';
import {parseGroups, readGroups} from '../../src/probes/survey/read-groups.ts';
import {configOf} from '../actions/support/cluster.ts';

const name = fc.stringMatching(/^[a-z_][a-z0-9_.-]{0,12}$/);

const readFrom = (files: Readonly<Record<string, string>>) =>
  readGroups(
    {host: 'server1', has: (path) => path in files, run: async (_name, ...argv) => files[argv.at(-1) ?? ''] ?? ''},
    configOf(),
  );

it('parses any group file', () => {
  const groups = fc.array(fc.record({name, gid: fc.nat(), members: fc.array(name)}));
  const property = fc.property(groups, (written) => {
    const text = written.map((each) => `${each.name}:x:${each.gid}:${each.members.join()}\n`).join('');
    expect(parseGroups(text)).toEqual(written);
  });
  fc.assert(property, {seed: 1});
});

it('parses any record of memberships', () => {
  const property = fc.property(fc.array(fc.record({group: name, user: name})), (written) => {
    const lines = written.map(({group, user}) => `${group} ${user}\n`);
    expect(parseMembershipRecord(`version 1\n${lines.join('')}`)).toEqual(written);
  });
  fc.assert(property, {seed: 2});
});

it('opens a record of version 1', () => {
  const text = readFileSync(new URL('../compat/memberships/version-1', import.meta.url), 'utf8');
  expect(parseMembershipRecord(text)).toContainEqual({group: 'sudo', user: 'kim'});
});

it('fails on a record of an unknown version instead of forgetting its memberships', async () => {
  await expect(readFrom({'/etc/group': '', '/var/lib/hpcha/memberships': 'version 2\n'})).rejects.toThrow(/newer/);
});

it("takes the memberships of users with a UID from the portal's configuration if there is no record", async () => {
  const users = [
    {name: 'kim', uid: 2001, groups: ['sudo']},
    {name: 'lee', groups: ['sudo']},
  ];
  const facts = await readFrom({'/etc/group': '', '/etc/hpcha/web/cluster.json': JSON.stringify({users})});
  expect(facts?.grantedByPortalConfig).toEqual([{group: 'sudo', user: 'kim'}]);
});
