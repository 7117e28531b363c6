// A reader refuses every statement and command that could change something.

import {describe, expect, it} from 'vitest';
import {assertReadOnlyRedis} from '../../src/engine/transport/redis-guard.ts';
import {assertReadOnlySql} from '../../src/engine/transport/sql-guard.ts';

describe('a reader of SQL', () => {
  it.each([
    "SHOW GLOBAL STATUS LIKE 'wsrep_%'",
    'SELECT @@wsrep_on, @@version;',
    "select 'insert; -- /* # */' as x",
    '(SELECT 1) UNION (SELECT 2)',
    'SELECT COUNT(*) FROM information_schema.tables WHERE update_time IS NULL',
    "SELECT 'it''s', \"a\\\"b\", `odd;name` FROM t",
    'WITH a AS (SELECT 1) SELECT * FROM a',
  ])('allows %s', (sql) => {
    expect(() => assertReadOnlySql(sql, 'server1')).not.toThrow();
  });

  it.each([
    'DROP TABLE x',
    'SELECT 1; DROP TABLE x',
    'SELECT 1 /*! INTO OUTFILE "/x" */',
    'SELECT 1 -- x\nDROP',
    "SELECT * FROM t INTO OUTFILE '/tmp/x'",
    'SELECT 1 INTO @a',
    'SELECT @a := 1',
    'SELECT * FROM t FOR UPDATE',
    'SELECT * FROM t LOCK IN SHARE MODE',
    "SELECT LOAD_FILE('/etc/shadow')",
    'SELECT SLEEP(100)',
    "SELECT GET_LOCK('a', 10)",
    'SELECT NEXTVAL(s)',
    'WITH a AS (SELECT 1) DELETE FROM t',
    'EXPLAIN UPDATE t SET a=1',
    'SET GLOBAL wsrep_on=OFF',
    "SELECT 'open",
    'SHUTDOWN',
    '',
  ])('refuses %s', (sql) => {
    expect(() => assertReadOnlySql(sql, 'server1')).toThrow(/not allowed on a read-only/);
  });
});

describe('a reader of Redis', () => {
  it.each([
    ['PING'],
    ['info', 'replication'],
    ['ROLE'],
    ['CONFIG', 'GET', '*'],
    ['cluster', 'nodes'],
    ['SENTINEL', 'masters'],
    ['SENTINEL', 'ckquorum', 'm'],
  ] as const)('allows %s %s', (...command) => {
    expect(() => assertReadOnlyRedis(command, 'server1')).not.toThrow();
  });

  it.each([
    ['SET', 'a', 'b'],
    ['CONFIG', 'SET', 'x', 'y'],
    ['CONFIG', 'REWRITE'],
    ['CONFIG'],
    ['CLUSTER', 'FAILOVER'],
    ['SENTINEL', 'FAILOVER', 'm'],
    ['SENTINEL', 'RESET', '*'],
    ['DEBUG', 'SLEEP', '9'],
    ['SHUTDOWN'],
    ['FLUSHALL'],
    ['EVAL', 'return 1', '0'],
    ['REPLICAOF', 'NO', 'ONE'],
    ['MONITOR'],
    ['SUBSCRIBE', 'x'],
    ['constructor'],
  ] as const)('refuses %s %s', (...command) => {
    expect(() => assertReadOnlyRedis(command, 'server1')).toThrow(/not allowed on a read-only/);
  });
});
