// Finds the secrets that the configuration would change, and keeps `setup` from changing one that it cannot compare.

import type {Step} from '../../base/core/plan.ts';
import {secretsIn} from '../../base/core/secret.ts';
import type {Observed} from '../../engine/cluster/service-hosts.ts';
import {progressMarkers, rotationMarker} from '../progress-markers.ts';
import {deployedControllers} from './deployed.ts';

/** The argument of `rotate` for each key. `setup` itself applies the other secrets, which belong to outside services. */
const rotationsByKey: Readonly<Record<string, string>> = {
  'database.password': 'database',
  'database.auth_password': 'database',
  'slurm.db_password': 'database',
  'redis.password': 'redis',
  'web.jwt_secret': 'web',
  'web.session_secret': 'web',
  'backup.password': 'backup',
};

export function rotationOf(key: string): string | undefined {
  return rotationsByKey[key];
}

export type ChangedSecret = {readonly key: string; readonly rotation: string | undefined};

/**
 * A secret is unchanged if most of its copies have the configured value. `setup` then repairs the others. During an
 * unfinished rotation the copies differ by design, and `RotationUnfinished` decides.
 */
export function changedSecrets(observed: Observed): readonly ChangedSecret[] {
  const {snapshot, config} = observed;
  const markers = config.nodes.controllers.flatMap(({hostname}) => progressMarkers(snapshot, hostname));
  const comparisons = deployedControllers(observed).flatMap(({secrets}) => secrets);
  return [...Map.groupBy(comparisons, ({key}) => key)]
    .filter(([, copies]) => copies.filter(({isSame}) => isSame).length * 2 <= copies.length)
    .map(([key]) => ({key, rotation: rotationOf(key)}))
    .filter(({rotation}) => rotation === undefined || !markers.includes(rotationMarker(rotation)));
}

/**
 * Only a running database knows the administrator's password. If none could be queried, the step that would set it only
 * creates a missing account.
 */
export function keepingUncomparedPassword(steps: readonly Step[], observed: Observed): readonly Step[] {
  const key = 'database.password';
  const deployed = deployedControllers(observed);
  if (deployed.length === 0 || deployed.some(({secrets}) => secrets.some((each) => each.key === key))) return steps;
  const {user} = observed.config.database;
  const query = [`SELECT COUNT(*) AS n FROM mysql.global_priv WHERE User='${user}' AND Host='localhost'`];
  return steps.map((step) => {
    const {operation} = step;
    const setsPassword = operation.kind === 'sql' && secretsIn(operation.look.expect).includes(key);
    return setsPassword ? {...step, operation: {...operation, look: {query, expect: ['1']}}} : step;
  });
}
