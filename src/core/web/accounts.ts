// Accounts of the web services: roles, the tables of auth_db, the account of the web test, why an outside sign-in failed.

import type {HostName} from '../service.ts';

export const roles = ['user', 'operator', 'admin'] as const;
export type Role = (typeof roles)[number];

/** Whether somebody with role `has` may do what needs role `needed`: an admin is an operator, an operator a user. */
export function includesRole(has: Role, needed: Role): boolean {
  return roles.indexOf(has) >= roles.indexOf(needed);
}

// The tables of auth_db: made by phase 6 and, again, by Auth itself when it starts; every statement may run any number of times.

/**
 * Galera (docs/services.md#galera-facts): InnoDB, a primary key in every table, keys that every node can give out. `admin_guard` is one row that
 * every change of an administrator writes, so that two nodes cannot each take away "the other" administrator: certification sees only
 * rows that both wrote.
 */
export const authSchema: readonly string[] = [
  `CREATE TABLE IF NOT EXISTS users (
    id BIGINT UNSIGNED NOT NULL AUTO_INCREMENT PRIMARY KEY,
    name VARCHAR(64) CHARACTER SET ascii COLLATE ascii_general_ci NOT NULL,
    display_name VARCHAR(120) NOT NULL DEFAULT '',
    unix VARCHAR(32) CHARACTER SET ascii COLLATE ascii_bin NULL,
    role ENUM('user','operator','admin') NOT NULL DEFAULT 'user',
    password_hash VARCHAR(255) CHARACTER SET ascii COLLATE ascii_bin NULL,
    must_change TINYINT NOT NULL DEFAULT 0,
    disabled TINYINT NOT NULL DEFAULT 0,
    epoch INT UNSIGNED NOT NULL DEFAULT 0,
    oidc_subject VARCHAR(255) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    created_at DATETIME(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3),
    last_login_at DATETIME(3) NULL,
    UNIQUE KEY users_name (name),
    UNIQUE KEY users_unix (unix),
    UNIQUE KEY users_oidc (oidc_subject)
  ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4`,
  `CREATE TABLE IF NOT EXISTS admin_guard (
    id TINYINT UNSIGNED NOT NULL PRIMARY KEY,
    changes BIGINT UNSIGNED NOT NULL DEFAULT 0
  ) ENGINE=InnoDB`,
  'INSERT IGNORE INTO admin_guard (id, changes) VALUES (1, 0)',
];

/** Names of the tables, sorted: what `SHOW TABLES` says once the schema is there. */
export const authTables: readonly string[] = ['admin_guard', 'users'];

// The Unix account that `test --test web` acts as: made on the controllers for the run, and taken away with everything that was its own.

/**
 * The number is one that nobody gives out: above UID_MAX of login.defs(5), between those of systemd-homed and those of DynamicUser
 * (systemd, UIDS-GIDS). It is the same on all controllers, because files and jobs know their owner by it.
 */
export const testAccount = {name: 'hpcha-test', uid: 61_100, comment: 'hpcha-tui test --test web'} as const;

/** Beginning of the name of folders in the account's first root and, for one controller, of its jobs. */
export const testWorkPrefix = 'hpcha-test-web-';

export function testJobName(node: HostName): string {
  return `${testWorkPrefix}${node}`;
}

// Why signing in at the outside provider came to nothing: a word in the address of the page that the browser is sent back to.

/** `failed`: the provider was away or said no, or the way back was not this browser's. */
export type OutsideReason = 'failed' | 'no-user';

export const outsideReasonKey = 'sign-in';
