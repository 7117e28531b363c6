// Databases and accounts with everything that makes a restore difficult, and a description by which to compare them.

import type {Lab} from '../../../src/lab/handle.ts';
import {on} from './run-on.ts';

const sql = (lab: Lab, host: string, statements: string) =>
  on(lab, host, 'mariadb --default-character-set=utf8mb4 -NB', `SET wsrep_sync_wait = 15; ${statements}`);

const lostAndFound = '/var/lib/mysql/lost+found';
const korean = "`m 연구실's 자료`";

/** The views and the foreign key refer to databases that sort after their own. The blob exceeds 64 MiB in a dump. */
export async function createDemandingData(lab: Lab): Promise<void> {
  // A data directory on its own ext4 file system has this. It is root's, unless MariaDB's package has changed the owner.
  await on(lab, 'server1', `install -d -m 700 ${lostAndFound}`);
  await on(lab, 'server2', `install -d -m 700 -o mysql ${lostAndFound}`);
  await sql(
    lab,
    'server1',
    `CREATE DATABASE z_source; CREATE DATABASE a_reports; CREATE DATABASE ${korean} CHARACTER SET utf8mb4;
CREATE TABLE z_source.runs (id INT PRIMARY KEY, hours INT, cost INT AS (hours * 3) STORED, days INT AS (hours DIV 24), output LONGBLOB);
INSERT INTO z_source.runs (id, hours, output) VALUES (1, 48, REPEAT(UNHEX(SHA2('a', 256)), 1100000)), (2, 5, 'x;\\nDROP TABLE runs;');
CREATE TABLE a_reports.notes (id INT PRIMARY KEY, CONSTRAINT of_run FOREIGN KEY (id) REFERENCES z_source.runs (id));
INSERT INTO a_reports.notes VALUES (2);
CREATE TABLE ${korean}.\`논문\` (\`번호\` INT PRIMARY KEY, \`제목\` TEXT); INSERT INTO ${korean}.\`논문\` VALUES (1, '병렬 계산 🚀');
CREATE FUNCTION z_source.twice (n INT) RETURNS INT DETERMINISTIC RETURN 2 * n;
CREATE PROCEDURE z_source.count_runs () SELECT COUNT(*) FROM z_source.runs;
CREATE TRIGGER z_source.notes_run AFTER INSERT ON z_source.runs FOR EACH ROW
INSERT INTO a_reports.notes VALUES (NEW.id);
CREATE EVENT z_source.tidy ON SCHEDULE EVERY 1 DAY STARTS '2035-01-01' DISABLE DO DELETE FROM z_source.runs WHERE hours < 0;
CREATE ROLE analyst; CREATE ROLE manager; GRANT analyst TO manager;
CREATE USER site_reader@localhost IDENTIFIED BY 'reads'; GRANT manager TO site_reader@localhost;
SET DEFAULT ROLE manager FOR site_reader@localhost;
GRANT SELECT ON z_source.runs TO site_reader@localhost;
CREATE DEFINER = site_reader@localhost VIEW z_source.costs AS SELECT id, cost, days FROM z_source.runs;
CREATE VIEW ${korean}.\`비용\` AS SELECT id, cost, days, \`제목\` FROM z_source.costs JOIN ${korean}.\`논문\` ON id = \`번호\`;
CREATE VIEW a_reports.totals AS SELECT z_source.twice(cost) AS total, days, \`제목\` FROM ${korean}.\`비용\`;
GRANT SELECT ON a_reports.totals TO analyst;`,
  );
}

export async function dropDemandingData(lab: Lab): Promise<void> {
  await sql(
    lab,
    'server1',
    `DROP DATABASE IF EXISTS a_reports; DROP DATABASE IF EXISTS z_source; DROP DATABASE IF EXISTS ${korean};
DROP USER IF EXISTS site_reader@localhost; DROP ROLE IF EXISTS analyst, manager;`,
  );
  await on(lab, 'server1', 'rm -rf /var/backups/hpcha/server1/demanding');
  for (const host of ['server1', 'server2']) await on(lab, host, `rm -rf ${lostAndFound}`);
}

/** Copies a backup of server1 to `demanding`, without the databases that the cluster's own services use. */
export async function onlyDemandingData(lab: Lab, name: string): Promise<void> {
  const copy = `cd /var/backups/hpcha/server1; cp -r ${name} demanding; cd demanding; rm auth_db.* slurm_acct_db.*`;
  await on(lab, 'server1', `set -e; ${copy}; sed -i '/auth_db\\|slurm_acct_db/d' SHA256SUMS`);
}

export async function describeDemandingData(lab: Lab, host: string): Promise<readonly string[]> {
  const content = await sql(
    lab,
    host,
    `SELECT id, hours, cost, days, SHA2(output, 256) FROM z_source.runs; SELECT * FROM a_reports.totals;
SHOW CREATE TABLE a_reports.notes; SELECT * FROM a_reports.notes; CALL z_source.count_runs();
SELECT TRIGGER_NAME, ACTION_STATEMENT FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = 'z_source';
SELECT EVENT_NAME, EVENT_DEFINITION FROM information_schema.EVENTS WHERE EVENT_SCHEMA = 'z_source';
SHOW GRANTS FOR site_reader@localhost; SHOW GRANTS FOR manager; SELECT @@GLOBAL.max_allowed_packet;`,
  );
  const throughDefaultRole = "mariadb -u site_reader -preads -NBe 'SELECT total FROM a_reports.totals'";
  return [...content.split('\n'), await on(lab, host, throughDefaultRole)];
}
