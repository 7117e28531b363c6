// What `setup` plans for people who are active, disabled or removed, and for a directory.

import {describe, expect, it} from 'vitest';
import {preparePhase} from '../../../src/actions/host/deploy.ts';
import {homeSteps} from '../../../src/actions/people/homes.ts';
import {portalUserSteps} from '../../../src/actions/people/portal-users.ts';
import {slurmAccess} from '../../../src/actions/people/slurm-access.ts';
import {plannerOf} from '../../../src/actions/registry.ts';
import {associationSteps} from '../../../src/actions/slurm/deploy-associations.ts';
import {maskContent} from '../../../src/base/core/secret.ts';
import {publicConfigText, readPublicConfig} from '../../../src/engine/config/public-config.ts';
import {firstPasswordText} from '../../../src/terminal/cli/run/first-password.ts';
import {codesOf, configOf, planOf} from '../support/cluster.ts';
import {deploy, withDeployed} from '../support/deployed-hosts.ts';
import {configWith, servingCluster} from '../support/serving-cluster.ts';
import {surveyed} from '../support/surveyed.ts';
import {publicKey} from './keys.ts';

const kim = {
  name: 'kim',
  uid: 2001,
  groups: ['hpc'],
  account: 'physics',
  ssh_keys: [`${publicKey(1)} :lee:`],
  portal: 'user',
};
const lee = {name: 'lee', uid: 2002, ssh_keys: [publicKey(2)]};

function prepare(file: object, found = {}) {
  const config = configOf(3, file);
  return preparePhase.plan(surveyed(config, found), config);
}
const argsOf = (steps, program: string, host: string) =>
  steps.find(({on, operation}) => on === host && operation.argv?.[3] === `hpcha-${program}`)?.operation.argv.slice(5);
const textOf = (steps, path: string) =>
  maskContent(steps.flatMap(({operation}) => operation.files ?? []).find((file) => file.path.endsWith(path)).content);

it("a key's own comment cannot make it a key of another user", () => {
  expect(textOf(prepare({users: [kim, lee]}).steps, 'user_keys')).toBe(
    `${publicKey(1)} :kim:\n${publicKey(2)} :lee:\n`,
  );
});

describe.each(['disabled', 'removed'])('a %s person', (state) => {
  const file = {users: [{...kim, state}, lee], slurm: {db_password: 'p', accounts: {biology: {users: ['kim', 'lee']}}}};
  const config = configOf(3, file);

  it('is locked and refused on every host, has no key, and keeps the UID', () => {
    const {steps} = prepare(file);
    for (const host of ['server3', 'node001']) {
      expect(argsOf(steps, 'people-lock', host)).toContain(`kim:${state}`);
      expect(argsOf(steps, 'people-sshd', host).slice(-2)).toEqual(['kim', 'lee']);
      expect(argsOf(steps, 'host-users', host).join(' ')).toMatch(
        state === 'removed' ? 'kim:2001:2001: ' : 'kim:2001:2001:hpc',
      );
    }
    expect(textOf(steps, 'user_keys')).not.toContain('kim');
    expect(argsOf(homeSteps('', 'server1', config), 'host-homes', 'server1').join()).not.toContain('kim');
  });

  it('loses the jobs first, then the processes on the nodes and the associations', () => {
    const snapshot = surveyed(config, {}, {server1: {slurmAssociations: [{user: 'kim', account: 'biology'}]}});
    const steps = slurmAccess(snapshot, config).steps.filter(({stage}) => stage !== 'slurm-records');
    expect(steps.map(({operation}) => operation.argv[3])).toEqual(
      ['people-cancel-jobs', 'people-kill-processes', 'slurm-revoke-association', 'people-slurm-users'].map(
        (name) => `hpcha-${name}`,
      ),
    );
    expect(associationSteps('', config).flatMap(({operation}) => operation.argv)).not.toContain('kim');
  });
});

it('with enforced associations, no user gets the fallback account', () => {
  const members = (options: object) => {
    const config = configOf(3, {users: [lee], slurm: {db_password: 'p', options}});
    return slurmAccess(surveyed(config, {}), config).steps.at(-1).operation.argv.slice(8);
  };
  expect([members({}), members({AccountingStorageEnforce: 'limits'})]).toEqual([['lee'], []]);
});

it.each([
  ['UserIsNeeded', {ssh: {user: 'admin'}, users: [{name: 'admin', state: 'disabled'}]}, {}],
  ['UserIsNeeded', {users: [{name: 'mysql', state: 'removed'}]}, {users: {mysql: '104:104'}}],
  ['UserNumberInUse', {users: [lee]}, {people: {uids: {former: 2002}, usesDirectory: false}}],
])('refuses with %s: %j', (code, file, found) => {
  expect(codesOf(prepare(file, found))).toEqual([`${code}@cluster`]);
});

describe('compared with the deployed configuration', () => {
  async function plan(before: readonly object[], users: readonly object[]) {
    const config = configWith(3, {users});
    const snapshot = await withDeployed(servingCluster(), deploy(configWith(3, {users: before})), config);
    return plannerOf('phases').plan({snapshot, config, input: {from: 0, to: 7}, overrides: []});
  }

  it.each([[lee], [{name: 'park', state: 'disabled'}]])('deleting the entry %j is refused', async (person) => {
    expect(codesOf(await plan([person], []))).toEqual(['UsersDropped@cluster']);
  });

  it('an active user of a directory needs no entry', async () => {
    expect((await plan([{name: 'park'}], [])).kind).toBe('plan');
  });

  it('the plan states that a person loses the jobs, but only once', async () => {
    const disabled = [{...lee, state: 'disabled'}];
    expect(String(planOf(await plan([lee], disabled)).mayLose)).toMatch(/^All sessions, processes and jobs of lee\./);
    expect(String(planOf(await plan(disabled, disabled)).mayLose)).not.toContain('lee');
  });
});

describe('a directory', () => {
  const directory = {
    ...{type: 'ad', servers: ['ldaps://dc1', 'ldap://dc2'], base: 'dc=example', allow_groups: ['hpc users', 'staff']},
    ...{bind_user: 'reader@example', bind_password: 'p-bind', options: {ldap_id_mapping: 'false'}},
  };
  const file = {directory, users: [{name: 'park', state: 'disabled'}]};

  it('requires TLS, admits only the groups, and refuses disabled people', () => {
    const {steps} = prepare(file);
    expect(textOf(steps, 'sssd.conf').split('\n')).toEqual(
      expect.arrayContaining([
        'ldap_uri = ldaps://dc1, ldap://dc2',
        'ldap_id_use_start_tls = true',
        'ldap_tls_reqcert = hard',
        'ldap_default_authtok = •••',
        'ldap_access_filter = (&(objectClass=*)(!(sAMAccountName=park)))',
        'ldap_id_mapping = false',
      ]),
    );
    expect(textOf(steps, 'pam-profile')).toContain('user ingroup [hpc users:staff]');
  });

  it("has its password neither in the plan nor in the portal's copy of the configuration", () => {
    const copy = publicConfigText(configOf(3, file));
    expect(JSON.stringify(prepare(file)) + copy).not.toContain('p-bind');
    expect(readPublicConfig(copy).directory.base).toBe('dc=example');
  });

  it('is left only by the hosts that setup has connected', () => {
    const argsWith = (usesDirectory: boolean) =>
      argsOf(prepare({}, {people: {uids: {}, usesDirectory}}).steps, 'people-directory', 'node001');
    expect([argsWith(true), argsWith(false)]).toEqual([['/var/lib/hpcha/directory'], undefined]);
  });
});

it('only the passwords of the portal users that the run has created are shown', () => {
  const steps = portalUserSteps('web-users', configOf(3, {users: [kim, {...lee, portal: 'user'}]}));
  const once = new Map(['kim', 'lee'].map((name) => [`once.portal_user.${name}`, {reveal: () => `secret-${name}`}]));
  const progress = {
    started: {plan: {steps}},
    steps: {[steps[0].id]: {state: 'changed', saw: 'one-time passwords: lee'}},
  };
  expect(firstPasswordText(progress, once, 'en').match(/secret-\w+/g)).toEqual(['secret-lee']);
});
