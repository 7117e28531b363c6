// Steps that create the databases and accounts. Each account gets only the privileges that it needs, and passwords are
// sent as hashes.

import type {Step} from '../../base/core/plan.ts';
import type {Content, SecretRef} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {textWithSecrets} from '../render.ts';
import {authPassword, databasePassword, monitorPassword, slurmDatabasePassword} from '../secret-refs.ts';
import {step} from '../step.ts';

export type Account = {
  readonly user: string;
  readonly hosts: readonly string[];
  readonly password: SecretRef;
  /** `owner` has all privileges on one database. */
  readonly privileges:
    | {readonly kind: 'all'}
    | {readonly kind: 'monitor'}
    | {readonly kind: 'owner'; readonly database: string};
};

const localHosts: readonly string[] = ['localhost', '127.0.0.1'];

/** Runs on one node of the Primary component. Galera replicates the statements to the others. */
export function accountSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const databases = databaseAccounts(config).flatMap(({privileges}) =>
    privileges.kind === 'owner' ? [privileges.database] : [],
  );
  return [
    sstAccountStep(stage, on),
    databaseStep(stage, on, databases),
    ...databaseAccounts(config).map((account) => accountStep(stage, on, account)),
  ];
}

/** The accounts of the administrator, the monitor, slurmdbd and the auth service. */
export function databaseAccounts(config: ClusterConfig): readonly Account[] {
  const form = 'mysql-native';
  // A client on the VIP owner that connects to the VIP has the VIP as its source address.
  const clientHosts = [
    ...localHosts,
    ...config.nodes.controllers.map(({ip_address}) => ip_address),
    config.network.vip,
  ];
  const needsSlurmAccount = config.slurm.accounting && controllersWith(config, 'slurm').length > 0;
  const needsAuthAccount = config.database.auth_password !== undefined || controllersWith(config, 'web').length > 0;
  return [
    {
      user: config.database.user,
      hosts: clientHosts,
      password: databasePassword(config, form),
      privileges: {kind: 'all'},
    },
    {user: 'hpcha_monitor', hosts: localHosts, password: monitorPassword(form), privileges: {kind: 'monitor'}},
    ...(needsSlurmAccount
      ? [databaseOwner('slurm', 'slurm_acct_db', clientHosts, slurmDatabasePassword(config, form))]
      : []),
    ...(needsAuthAccount ? [databaseOwner('auth', 'auth_db', clientHosts, authPassword(config, form))] : []),
  ];
}

function databaseOwner(user: string, database: string, hosts: readonly string[], password: SecretRef): Account {
  return {user, hosts, password, privileges: {kind: 'owner', database}};
}

/** The account that SST uses. It authenticates the server's own Unix user by socket. An existing entry is kept. */
function sstAccountStep(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('create the SST account (unix_socket)'),
    operation: {
      kind: 'sql',
      look: {
        query: [
          "SELECT COUNT(*) AS n FROM mysql.global_priv WHERE User='mysql' AND Host='localhost' AND Priv LIKE '%unix_socket%'",
        ],
        expect: ['1'],
      },
      statements: [
        ['CREATE USER IF NOT EXISTS mysql@localhost IDENTIFIED VIA unix_socket'],
        ['GRANT RELOAD, PROCESS, LOCK TABLES, BINLOG MONITOR, REPLICA MONITOR ON *.* TO mysql@localhost'],
      ],
    },
  });
}

function databaseStep(stage: string, on: HostName, databases: readonly string[]): Step {
  const wanted = [...databases].sort();
  const list = wanted.map((name) => `'${name}'`).join(',') || "''";
  return step({
    stage,
    on,
    title: t('create the databases'),
    operation: {
      kind: 'sql',
      look: {
        query: [
          `SELECT SCHEMA_NAME AS name FROM information_schema.SCHEMATA WHERE SCHEMA_NAME IN (${list}) ORDER BY 1`,
        ],
        expect: [wanted.join('\n')],
      },
      statements: wanted.map((name) => [
        `CREATE DATABASE IF NOT EXISTS ${name} CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci`,
      ]),
    },
  });
}

/**
 * Compares the plugin, password hash and privileges of every entry of the account. If any differs, all entries are
 * rewritten. Extra privileges count as a difference.
 */
function accountStep(stage: string, on: HostName, account: Account): Step {
  const {user, password} = account;
  const hosts = [...account.hosts].sort();
  return step({
    stage,
    on,
    title: t('create the account {account}', {account: user}),
    operation: {
      kind: 'sql',
      look: {query: [accountQuery(account, hosts)], expect: expectedRows(hosts, password)},
      statements: hosts.flatMap((host) => statementsFor(account, `'${user}'@'${host}'`)),
    },
  });
}

function expectedRows(hosts: readonly string[], password: SecretRef): Content {
  return hosts.flatMap((host, index) => [...textWithSecrets`${index === 0 ? '' : '\n'}${host}\t${password}\t1`]);
}

/** Returns one row per host: the host, the password hash, and 1 if the privileges are exactly the required ones. */
function accountQuery({user, privileges}: Account, hosts: readonly string[]): string {
  const list = hosts.map((host) => `'${host}'`).join(',');
  return [
    "SELECT g.Host AS host, JSON_VALUE(g.Priv,'$.authentication_string') AS hash,",
    `(${privilegesCondition(privileges)}) AS rights FROM mysql.global_priv g`,
    `WHERE g.User='${user}' AND g.Host IN (${list}) AND JSON_VALUE(g.Priv,'$.plugin')='mysql_native_password' ORDER BY BINARY g.Host`,
  ].join(' ');
}

function privilegesCondition(privileges: Account['privileges']): string {
  const globalPrivilegesOf = (grantee: string) =>
    `(SELECT GROUP_CONCAT(PRIVILEGE_TYPE,IS_GRANTABLE ORDER BY PRIVILEGE_TYPE) FROM information_schema.USER_PRIVILEGES WHERE GRANTEE=${grantee})`;
  const globalPrivileges = globalPrivilegesOf(`CONCAT("'",g.User,"'@'",g.Host,"'")`);
  const schemas = '(SELECT COUNT(*) FROM mysql.db d WHERE d.User=g.User AND d.Host=g.Host)';
  switch (privileges.kind) {
    case 'all':
      return `${globalPrivileges} <=> ${globalPrivilegesOf(`"'root'@'localhost'"`)}`;
    case 'monitor':
      return `${globalPrivileges} IN ('BINLOG MONITORNO,PROCESSNO,SLAVE MONITORNO','BINLOG MONITORNO,PROCESSNO,REPLICA MONITORNO') AND ${schemas}=0`;
    case 'owner': {
      const all = `(SELECT COUNT(*) FROM mysql.db d WHERE d.User=g.User AND d.Host=g.Host AND d.Db='${privileges.database}' AND ${hasAllDatabasePrivileges})`;
      return `${globalPrivileges}='USAGENO' AND ${schemas}=1 AND ${all}=1`;
    }
  }
}

const hasAllDatabasePrivileges = [
  ...['Select', 'Insert', 'Update', 'Delete', 'Create', 'Drop', 'References', 'Index', 'Alter', 'Create_tmp_table'],
  ...['Lock_tables', 'Create_view', 'Show_view', 'Create_routine', 'Alter_routine', 'Execute', 'Event', 'Trigger'],
]
  .map((name) => `d.${name}_priv='Y'`)
  .join(' AND ');

function statementsFor({password, privileges}: Account, grantee: string): readonly Content[] {
  return [
    textWithSecrets`CREATE USER IF NOT EXISTS ${grantee} IDENTIFIED VIA mysql_native_password USING '${password}'`,
    textWithSecrets`ALTER USER ${grantee} IDENTIFIED VIA mysql_native_password USING '${password}'`,
    [`REVOKE ALL PRIVILEGES, GRANT OPTION FROM ${grantee}`],
    [grantFor(privileges, grantee)],
  ];
}

function grantFor(privileges: Account['privileges'], grantee: string): string {
  switch (privileges.kind) {
    case 'all':
      return `GRANT ALL PRIVILEGES ON *.* TO ${grantee} WITH GRANT OPTION`;
    case 'monitor':
      return `GRANT PROCESS, BINLOG MONITOR, REPLICA MONITOR ON *.* TO ${grantee}`;
    case 'owner':
      return `GRANT ALL PRIVILEGES ON ${privileges.database}.* TO ${grantee}`;
  }
}
