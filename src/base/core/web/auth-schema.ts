// The tables of auth_db. Phase 6 creates them, and so does the Auth service when it starts, so every statement is
// idempotent.

/**
 * Galera needs InnoDB, a primary key in every table, and keys that any node can generate
 * (docs/development/services.md#galera-facts).
 *
 * Every change to an administrator also writes the single row of `admin_guard`. Galera's certification detects
 * conflicts only on rows that both transactions wrote, so without that row two nodes could each remove "the other"
 * administrator.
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
  `CREATE TABLE IF NOT EXISTS second_factors (
    user_id BIGINT UNSIGNED NOT NULL PRIMARY KEY,
    format TINYINT UNSIGNED NOT NULL,
    encrypted_key VARCHAR(512) NOT NULL,
    last_step BIGINT UNSIGNED NOT NULL,
    recovery_hashes VARCHAR(1024) NOT NULL,
    failures INT UNSIGNED NOT NULL
  ) ENGINE=InnoDB DEFAULT CHARSET=ascii COLLATE=ascii_bin`,
  `CREATE TABLE IF NOT EXISTS user_changes (
    id BIGINT UNSIGNED NOT NULL AUTO_INCREMENT PRIMARY KEY,
    format TINYINT UNSIGNED NOT NULL,
    at DATETIME(3) NOT NULL,
    actor VARCHAR(64) NOT NULL,
    event VARCHAR(32) NOT NULL,
    user VARCHAR(64) NOT NULL,
    details VARCHAR(2048) NOT NULL,
    KEY user_changes_at (at)
  ) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4`,
];

/** The sorted table names, as `SHOW TABLES` lists them once the schema exists. */
export const authTables: readonly string[] = ['admin_guard', 'second_factors', 'user_changes', 'users'];
