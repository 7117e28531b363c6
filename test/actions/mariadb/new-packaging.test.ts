// Debian's MariaDB packages from 11.8.6-5 keep their data in /var/lib/mariadb, and enforce an AppArmor profile.

import {existsSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import {decideGalera} from '../../../src/actions/mariadb/deploy-decide.ts';
import {planPhases} from '../../../src/actions/setup.ts';
import {programText} from '../../../src/assets.ts';
import {HpchaError} from '../../../src/base/core/error.ts';
import type {ReadCommand} from '../../../src/base/core/read-command.ts';
import type {HostReader, Output} from '../../../src/engine/transport/host.ts';
import {galeraProbe} from '../../../src/probes/mariadb/read.ts';
import {fileHost} from '../../support/file-host.ts';
import {scratchHost} from '../../support/scratch-host.ts';
import {isSynced, syncStandIn} from '../../support/synced-files.ts';
import {bareSnapshot, configOf, planOf, running, stopped} from '../support/cluster.ts';

const config = configOf();
const systemTables = {'/var/lib/mariadb/mysql/db.frm': ''};
const ownDatabase = {...systemTables, '/var/lib/mariadb/shop/db.opt': ''};

it.each(['pin-datadir', 'apparmor'])('setup runs %s on every database node before it starts one', (program) => {
  const {steps} = planOf(planPhases({snapshot: bareSnapshot(config), config, input: {from: 0, to: 2}, overrides: []}));
  const places = steps
    .filter(({operation}) => operation.kind === 'exec' && operation.argv.includes(`hpcha-mariadb-${program}`))
    .map(({stage, on}) => `${stage} ${on}`);
  expect(places).toEqual(['mariadb-server server1', 'mariadb-server server2', 'mariadb-server server3']);
});

describe('the data directory', () => {
  const program = programText('mariadb/pin-datadir.sh');
  const setting = '/etc/mysql/mariadb.conf.d/99-hpcha-datadir.cnf';
  const installation = (files: Readonly<Record<string, string>>) =>
    scratchHost(
      {
        mariadbd: 'echo "datadir  $PWD/var/lib/mariadb/"',
        'mariadb-install-db': '',
        install: '',
        mountpoint: 'exit 1',
        pgrep: 'exit 1',
      },
      {'/etc/mysql/mariadb.conf.d/50-server.cnf': '', ...files},
    );

  it('of a new installation is set to /var/lib/mysql', () => {
    const {run, read, root} = installation(systemTables);
    expect(['check', 'pin', 'check'].map((verb) => run(program, verb).status)).toEqual([1, 0, 0]);
    expect(read(setting)).toContain(`datadir = ${root}/var/lib/mysql\n`);
  });

  it('is not changed if /var/lib/mariadb contains a database', () => {
    const {run, root} = installation(ownDatabase);
    expect(run(program, 'pin')).toMatchObject({status: 1, stderr: expect.stringContaining('contains data (shop)')});
    expect(existsSync(root + setting)).toBe(false);
  });

  function stoppedServer(files: Readonly<Record<string, string>>): HostReader {
    const host = fileHost(files);
    const unit = 'LoadState=loaded\nActiveState=inactive\nSubState=dead\n';
    const printed: Readonly<Record<string, string>> = {
      'galera-units': `${unit}\n${unit}`,
      'galera-processes': '',
      'service-manager': '',
    };
    const read: HostReader['read'] = async (command, signal): Promise<Output> => {
      const stdout = printed[command.name];
      if (stdout === undefined) return host.read(command, signal);
      return {exitCode: 0, stdout, stderr: '', tookMs: 1, truncated: false};
    };
    return {
      ...host,
      read,
      readAll: (commands: readonly ReadCommand[], signal) =>
        Promise.all(
          commands.map(async (command) => ({kind: 'output' as const, command, output: await read(command, signal)})),
        ),
      query: () => Promise.reject(new HpchaError({code: 'command', where: host.host, what: 'not running'})),
    };
  }

  it.each([
    ['70-hpcha.cnf', 'off'],
    ['60-galera.cnf', undefined],
  ])('configured by %s has the managed TLS mode %s', async (name, managedTls) => {
    const files = {...systemTables, [`/etc/mysql/mariadb.conf.d/${name}`]: '[mariadb]\nwsrep_on = ON\n'};
    const query = async () => [{Variable_name: 'wsrep_provider_options', Value: 'socket.checksum = 2'}];
    const facts = await galeraProbe.read({...stoppedServer(files), query}, {config}, new AbortController().signal);
    expect(facts.managedTls).toBe(managedTls);
  });

  it.each([
    ['a database', ownDatabase, '/var/lib/mariadb'],
    ['only system tables', systemTables, undefined],
  ])('with %s in /var/lib/mariadb is probed correctly', async (_content, files, otherDatadir) => {
    const facts = await galeraProbe.read(stoppedServer(files), {config}, new AbortController().signal);
    expect(facts === 'not-deployed' ? facts : facts.otherDatadir).toBe(otherDatadir);
  });

  it('that is a symbolic link to another disk is probed with its databases', async () => {
    const files = {'/var/lib/mysql': '-> /srv/db', '/srv/db/ibdata1': 'x', '/srv/db/shop/db.opt': ''};
    const facts = await galeraProbe.read(stoppedServer(files), {config}, new AbortController().signal);
    expect(facts).toMatchObject({datadir: 'data', databases: ['shop']});
  });

  it('that is a link to a disk that is not mounted does not count as empty', async () => {
    const server = stoppedServer({'/var/lib/mysql': '-> /srv/db'});
    await expect(galeraProbe.read(server, {config}, new AbortController().signal)).rejects.toThrow(/symbolic link/);
  });

  it('prevents a join if it is elsewhere, because the state transfer could overwrite it', () => {
    const facts = stopped({datadir: 'absent', databases: null, otherDatadir: '/var/lib/mariadb'});
    const primary = {host: 'server2', kind: 'seen', facts: running()} as const;
    expect(decideGalera([{host: 'server1', kind: 'seen', facts}, primary], 'test')).toMatchObject({
      kind: 'refuse',
      findings: [{code: 'GaleraDatadirElsewhere', where: 'server1'}],
    });
  });
});

describe('AppArmor', () => {
  const rules = '/etc/apparmor.d/local/mariadbd';
  const siteRules = '/srv/import/** r,\n';
  function enforcingHost(parser: string) {
    const host = scratchHost(
      {apparmor_parser: parser, sync: syncStandIn('synced')},
      {
        '/etc/apparmor.d/mariadbd': 'profile mariadbd /usr/sbin/mariadbd {}\n',
        '/sys/kernel/security/apparmor/profiles': 'mariadbd (enforce)\n',
        [rules]: siteRules,
      },
    );
    return {
      ...host,
      exitCodeOf: (verb: string) => host.run(programText('mariadb/apparmor.sh'), verb, `${host.root}/backups`).status,
      areRulesSynced: () => isSynced(`${host.root}${rules}`, `${host.root}/synced`),
    };
  }

  it("allows the backup directory, keeps the site's rules and reloads the profile", () => {
    const {exitCodeOf, areRulesSynced, read, root} = enforcingHost('echo "$1" >>reloads');
    expect(['check', 'allow', 'check'].map(exitCodeOf)).toEqual([1, 0, 0]);
    expect(read(rules)).toBe(`${siteRules}"${root}/backups/.part/{,**}" rwk, # hpcha-tui backup verify\n`);
    expect(read('/reloads')).toBe('--replace\n');
    expect(areRulesSynced()).toBe(true);
  });

  it("restores the site's rules if the profile cannot be loaded", () => {
    const {exitCodeOf, areRulesSynced, read} = enforcingHost('exit 1');
    expect(exitCodeOf('allow')).toBe(1);
    expect(read(rules)).toBe(siteRules);
    expect(areRulesSynced()).toBe(true);
  });
});
