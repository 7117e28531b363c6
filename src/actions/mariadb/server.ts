// Names and checks that all Galera plans share.

import {arbitratorOf} from '../../cluster/mariadb.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Check, ExecOperation} from '../../core/operation.ts';
import {check} from '../step.ts';

/** So many servers in one Primary component. An arbitrator that runs finds it by itself, sooner or later, and counts as well. */
export function serversTogether(size: number, config: ClusterConfig): Check {
  return check('galera-size', arbitratorOf(config) === undefined ? {size} : {size, arbitrators: 1});
}

export const mariadbUnit = 'mariadb.service';
/** Left where a running server's settings changed; a server at rest reads its settings when it is started. */
export const mariadbMark = 'mariadb';

/** The `unless` of whatever makes a Primary component. */
export const isPrimaryAlready: ExecOperation['unless'] = {
  argv: ['mariadb', '-N', '-B', '-e', "SHOW GLOBAL STATUS LIKE 'wsrep_cluster_status'"],
  expect: {kind: 'stdout-matches', pattern: '^wsrep_cluster_status\\s+Primary$'},
};
