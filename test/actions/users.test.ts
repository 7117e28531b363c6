// What `setup` plans when the configuration changes users and groups.

import {describe, expect, it} from 'vitest';
import {preparePhase} from '../../src/actions/host/deploy.ts';
import {derivedGid} from '../../src/actions/host/revoked-memberships.ts';
import type {GroupFacts} from '../../src/base/core/facts/survey.ts';
import {bareSnapshot, configOf, seen, survey, withReadings} from './support/cluster.ts';

const kim = (...groups: string[]) => ({name: 'kim', uid: 2001, groups});
const group = (name: string, gid: number, ...members: string[]) => ({name, gid, members});

/** Every host has `found`, and server1 also has `onServer1`. */
function prepare(file: object, found: Partial<GroupFacts>, onServer1: Partial<GroupFacts> = {}, more = {}) {
  const config = configOf(3, file);
  const surveys = [...config.nodes.controllers, ...config.nodes.compute_nodes].map(({hostname, ip_address}) => {
    const groups = {local: [], ids: {}, ...found, ...(hostname === 'server1' && onServer1)};
    return [hostname, seen(survey(ip_address, {groups, ...more}))];
  });
  const part = preparePhase.plan(withReadings(bareSnapshot(config), 'survey', Object.fromEntries(surveys)), config);
  const steps = part.kind === 'part' ? part.steps.filter(({on}) => on === 'node001') : [];
  const argsOf = (program: string) =>
    steps.flatMap(({operation: {argv}}) => (argv?.[3] === `hpcha-host-${program}` ? argv.slice(5) : []));
  return {kind: part.kind, findings: part.kind === 'part' ? part.notes : part.findings, steps, argsOf};
}

const revoked = (...args: Parameters<typeof prepare>) => prepare(...args).argsOf('leave-groups');

describe('a membership that the configuration lacks', () => {
  it('is removed before the record is rewritten, and the plan names it', () => {
    const {findings, steps} = prepare({groups: {hpc: 3000}, users: [kim()]}, {local: [group('hpc', 3000, 'kim')]});
    expect(findings).toContainEqual(
      expect.objectContaining({
        code: 'UsersLeaveGroup',
        params: {group: 'hpc', users: 'kim', hosts: expect.stringContaining('node001')},
      }),
    );
    const programs = steps.map(({operation}) => operation.argv?.[3]).filter((name) => /users|groups/.test(name));
    expect(programs).toEqual(['hpcha-host-leave-groups', 'hpcha-host-users']);
  });

  it('is removed if setup granted it, even after the user and the group have left the file', () => {
    const found = {local: [group('sudo', 27, 'kim', 'admin')], granted: [{group: 'sudo', user: 'kim'}]};
    expect(revoked({}, found)).toEqual(['sudo:kim']);
    expect(prepare({}, found).argsOf('users')).not.toEqual([]);
  });

  it('is removed without a record if the GID shows that setup created the group', () => {
    expect(revoked({users: [kim()]}, {local: [group('lab', derivedGid('lab'), 'kim')]})).toEqual(['lab:kim']);
  });

  it("is removed without a record if the portal's copy of the configuration has it", () => {
    const onServer1 = {grantedByPortalConfig: [{group: 'sudo', user: 'kim'}]};
    const local = [group('sudo', 27, 'kim')];
    expect(revoked({users: [kim()]}, {local}, onServer1)).toEqual(['sudo:kim']);
    expect(revoked({users: [kim()]}, {local, granted: []}, onServer1)).toEqual([]);
  });

  it('is kept if the file does not manage the group, or does not manage the user', () => {
    const local = [group('docker', 998, 'kim'), group('hpc', 3000, 'kim', 'guest', 'lee')];
    expect(revoked({users: [kim('hpc'), {name: 'lee'}]}, {local, granted: []})).toEqual([]);
  });

  it('is kept for the account that hpcha-tui logs in as, unless setup granted it', () => {
    const file = {ssh: {user: 'admin'}, users: [kim('sudo'), {name: 'admin', uid: 1000}]};
    expect(revoked(file, {local: [group('sudo', 27, 'kim', 'admin')]})).toEqual([]);
  });
});

it.each([
  ['another GID', {hpc: 3001}],
  ['a GID that belongs to another group', {physics: 3000}],
])('a group with %s is refused', (_case, ids) => {
  const {kind, findings} = prepare({groups: {hpc: 3000}}, {ids});
  expect([kind, findings.map(({code}) => code)]).toEqual(['refusal', ['GroupNumberTaken']]);
});

it("a primary group that is named after its user does not block the group's configured name", () => {
  const file = {groups: {hpc: 3000}, users: [{name: 'kim', uid: 2001, gid: 3000}]};
  expect(prepare(file, {ids: {kim: 3000}}, {}, {users: {kim: '2001:3000'}}).kind).toBe('part');
});

it('a group without members is created, and a directory user joins its groups', () => {
  const args = prepare({groups: {hpc: 3000, empty: 3001}, users: [{name: 'lee', groups: ['hpc']}]}, {}).argsOf('users');
  expect(args.slice(2)).toEqual(['hpc=3000,empty=3001', 'lee:::hpc=3000', 'hpcha-probe:61101:61101:']);
});

it('a new host gets the GID that a group without a configured one has on the other hosts', () => {
  expect(prepare({users: [kim('hpc')]}, {}, {ids: {hpc: 3000}}).argsOf('users')).toContain('kim:2001:2001:hpc=3000');
});

it.each([
  ['UserHomeElsewhere', kim(), {homes: {kim: '/home/kim'}}],
  ['UserDiffers', {name: 'kim', gid: 5}, {users: {kim: '2001:2001'}}],
])('a property that setup does not change is reported as %s', (code, user, found) => {
  expect(prepare({users: [user]}, {}, {}, found).findings.map((each) => each.code)).toContain(code);
});
