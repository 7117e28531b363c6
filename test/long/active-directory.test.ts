// A user who exists only in Samba's Active Directory logs in by ssh and in the portal, and runs jobs. The tests run in
// order.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {afterAll, beforeAll, expect, it} from 'vitest';
import {directoryPackages} from '../../src/actions/people/directory.ts';
import {type OwnLab, ownLab} from '../lab/support/own-lab.ts';
import {WebVisitor} from '../lab/support/web-visitor.ts';
import {offerPackages} from './support/offer-packages.ts';
import {asUser, newKey, userSsh} from './support/user-ssh.ts';

const controllers = ['server1', 'server2', 'server3'];
const hosts = [...controllers, 'node001', 'node002'];
const domainController = 'node002';
const park = {name: 'park', password: 'Only-The-Domain-Knows-1'};
let site: OwnLab;
let visitor: WebVisitor;
let parkWithKey: {name: string; key: string};

const signIn = async (json: object) => (await visitor.ask('POST', '/api/auth/login', {json})).status;

beforeAll(async () => {
  site = await ownLab('ad', '--controllers', '3', '--compute', '2', '--traits', 'quick');
  visitor = new WebVisitor(`${site.net}.100`);
  await offerPackages(site.lab, hosts, [...directoryPackages, 'samba-ad-dc', 'samba-ad-provision']);
  const script = readFileSync(join(import.meta.dirname, 'support/install-samba.sh'), 'utf8');
  const ca_certificate = await site.on(domainController, 'cat >/root/samba.sh && sh /root/samba.sh </dev/null', script);
  const key = await newKey(site, 'park');
  parkWithKey = {name: park.name, key: key.path};
  const editor = `#!/bin/sh\nsed -i '1a altSecurityIdentities: ${key.line}' "$1"\n`;
  await site.on(domainController, 'cat >edit && chmod +x edit && samba-tool user edit Park --editor=./edit', editor);
  // The lab's hosts accept only keys.
  for (const host of controllers)
    await site.on(
      host,
      "echo 'PasswordAuthentication yes' >/etc/ssh/sshd_config.d/05-site.conf && systemctl reload ssh",
    );
  site.edit((file) => {
    const directory = {
      ...{type: 'ad', servers: [`ldaps://${domainController}`], base: 'dc=lab,dc=test', ca_certificate},
      ...{bind_user: 'reader@lab.test', bind_password: 'Reads-Only-1;#x', allow_groups: ['hpc users']},
      options: {ldap_user_ssh_public_key: 'altSecurityIdentities'},
    };
    file.set('directory', file.createNode(directory));
    file.setIn(['web', 'pam'], file.createNode({roles: {'hpc users': 'user'}}));
  });
  await site.run('setup');
});
afterAll(() => site.end());

it('logs in by ssh with the password, gets a home, and runs a job on nodes that have never seen the user', async () => {
  const output = await asUser(site, park, 'pwd && stat -c "%U %a" . && ls .bashrc && srun --nodes=2 id -un');
  expect(output.split('\n')).toEqual(['/mnt/glusterfs/home/park', 'park 700', '.bashrc', 'park', 'park']);
  const uids = await Promise.all(hosts.map((host) => site.on(host, '! grep ^park: /etc/passwd && id -u park')));
  expect(new Set(uids).size).toBe(1);
});

it('refuses a wrong password, and a user of the domain who is in no allowed group', async () => {
  for (const login of [
    {...park, password: 'Another-Password-1'},
    {...park, name: 'choi'},
  ]) {
    expect((await userSsh(site, login, 'true')).exitCode).toBe(255);
    expect(await signIn(login)).toBe(401);
  }
});

it('signs in to the portal with the same password, and runs a job there', async () => {
  expect(await signIn(park)).toBe(200);
  const json = {script: '#!/bin/sh\nid -un\n', options: {name: 'domain'}};
  const id = String((await visitor.expect(201, 'POST', '/api/jobs', {json})).field('id'));
  const state = async () => (await visitor.ask('GET', `/api/jobs/${id}`)).field('state');
  await expect.poll(state, {timeout: 180_000, interval: 1000}).toBe('COMPLETED');
  expect(String((await visitor.expect(200, 'GET', `/api/jobs/${id}/output`)).field('text')).trim()).toBe('park');
});

it('accepts a key from the directory, but not while the domain has disabled the account', async () => {
  const exitCode = async () => (await userSsh(site, parkWithKey, 'true')).exitCode;
  await expect.poll(exitCode, {timeout: 30_000, interval: 2000}).toBe(0);
  await site.on(domainController, 'samba-tool user disable Park');
  await expect.poll(exitCode, {timeout: 30_000, interval: 2000}).toBe(255);
  await site.on(domainController, 'samba-tool user enable Park');
  await expect.poll(exitCode, {timeout: 30_000, interval: 2000}).toBe(0);
});

it('ends the access and the jobs with user disable, although the file did not list the user', async () => {
  await asUser(site, park, "sbatch --wrap 'sleep 900'");
  await site.run('user disable park');
  for (const login of [park, parkWithKey, {...park, name: 'PARK'}])
    expect((await userSsh(site, login, 'true')).exitCode).toBe(255);
  expect(await site.on('server1', 'squeue --noheader --user=park')).toBe('');
  await expect.poll(async () => (await visitor.ask('GET', '/api/jobs')).status, {timeout: 10_000}).toBe(401);
  expect(await signIn(park)).toBe(401);
});

it('leaves the directory when its section is deleted', async () => {
  site.edit((file) => {
    file.delete('directory');
    file.deleteIn(['web', 'pam']);
  });
  await site.run('setup');
  for (const host of hosts)
    expect(
      await site.on(
        host,
        'getent passwd choi; grep -rl Reads-Only /etc/sssd /var/lib/hpcha /var/lib/sss; grep ingroup /etc/pam.d/common-account; true',
      ),
    ).toBe('');
});
