// Removes users from the Slurm accounts that `setup` has added them to, once the configuration no longer does.

import type {Finding} from '../../base/core/finding.ts';
import type {Step} from '../../base/core/plan.ts';
import {type Association, associationRecordPath} from '../../base/core/slurm-associations.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts, controllersWith} from '../../engine/config/hosts.ts';
import {associationsOf, inactiveNames} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {surveyOf} from '../platform.ts';
import {step} from '../step.ts';
import {slurmPaths} from './paths.ts';

/** Slurm ignores the case of an account's name. */
function keyOf({user, account}: Association): string {
  return `${user} ${account.toLowerCase()}`;
}

/** Each record is on the controller that added the association. */
function revokedAssociations(snapshot: Snapshot, config: ClusterConfig) {
  if (accountingHosts(config).length === 0) return [];
  const wanted = new Set(associationsOf(config).map(keyOf));
  return hostnames(controllersWith(config, 'slurm')).flatMap((on) =>
    (surveyOf(snapshot, on)?.slurmAssociations ?? [])
      .filter((each) => !wanted.has(keyOf(each)))
      .map((each) => ({...each, on})),
  );
}

/** These need a running slurmctld, and come after the steps that set the users' new default accounts. */
export function revokeAssociationSteps(stage: string, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const {bin} = slurmPaths(config);
  return revokedAssociations(snapshot, config).map(({on, user, account}) => {
    const record = associationRecordPath({user, account});
    return step({
      stage,
      on,
      title: t('remove {user} from the Slurm account {name}', {user, name: account}),
      operation: idempotentProgram('slurm/revoke-association', 'remove', bin, record, user, account),
    });
  });
}

export function revokedAssociationNotes(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const inactive = new Set(inactiveNames(config));
  const ofActiveUsers = revokedAssociations(snapshot, config).filter(({user}) => !inactive.has(user));
  const byAccount = Map.groupBy(ofActiveUsers, ({account}) => account);
  return [...byAccount].map(([account, members]) => {
    const params = {account, users: [...new Set(members.map(({user}) => user))].join(', ')};
    return {code: 'UsersLeaveSlurmAccount', level: 'warning', where: 'cluster', service: 'slurm', params};
  });
}
