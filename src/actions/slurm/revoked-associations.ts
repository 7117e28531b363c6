// Removes users from the Slurm accounts that `setup` has added them to, once the configuration no longer does.

import {basename} from 'node:path';
import type {Finding} from '../../base/core/finding.ts';
import type {Text} from '../../base/core/message.ts';
import type {Step} from '../../base/core/plan.ts';
import {probeUser} from '../../base/core/probe-user.ts';
import type {HostName} from '../../base/core/service.ts';
import {type Association, associationRecordPath, sacctmgrRecordDirectory} from '../../base/core/slurm-associations.ts';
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

type AssociationRecord = Association & {readonly on: HostName};

function slurmControllers(config: ClusterConfig): readonly HostName[] {
  return accountingHosts(config).length === 0 ? [] : hostnames(controllersWith(config, 'slurm'));
}

/** The records of the associations that the configuration no longer has, on all controllers. */
function revokedAssociations(snapshot: Snapshot, config: ClusterConfig): readonly AssociationRecord[] {
  const wanted = new Set(associationsOf(config).map(keyOf));
  return slurmControllers(config).flatMap((on) =>
    (surveyOf(snapshot, on)?.slurmAssociations ?? [])
      .filter((each) => !wanted.has(keyOf(each)))
      .map((each) => ({...each, on})),
  );
}

function recordsByAssociation(snapshot: Snapshot, config: ClusterConfig): readonly (readonly AssociationRecord[])[] {
  return [...Map.groupBy(revokedAssociations(snapshot, config), keyOf).values()];
}

function revokeStep(stage: string, {on, user, account}: AssociationRecord, config: ClusterConfig, title: Text): Step {
  const record = associationRecordPath({user, account});
  const {bin} = slurmPaths(config);
  const operation = idempotentProgram('slurm/revoke-association', 'remove', bin, record, user, account);
  return step({stage, on, title, operation});
}

/** These need a running slurmctld, and come after the steps that set the users' new default accounts. */
export function revokeAssociationSteps(stage: string, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  return recordsByAssociation(snapshot, config)
    .flatMap((records) => records.slice(0, 1))
    .map((each) =>
      revokeStep(
        stage,
        each,
        config,
        t('remove {user} from the Slurm account {name}', {user: each.user, name: each.account}),
      ),
    );
}

/**
 * Gives every controller the records, so that a removal never waits for one that is down. The program that removes an
 * association also deletes the remaining records of it, because they must stay while the user has jobs in that account.
 * Two controllers must not run it concurrently.
 */
export function associationRecordSteps(stage: string, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const names = associationsOf(config)
    .filter(({account}) => account !== probeUser.account)
    .map((each) => basename(associationRecordPath(each)));
  const operation = idempotentProgram('slurm/record-associations', 'record', sacctmgrRecordDirectory, ...names);
  const title = t('record the users of the Slurm accounts');
  return [
    ...recordsByAssociation(snapshot, config)
      .flatMap((records) => records.slice(1))
      .map((each) =>
        revokeStep(
          stage,
          each,
          config,
          t('delete the record of {user} in {name}', {user: each.user, name: each.account}),
        ),
      ),
    ...(names.length === 0 ? [] : slurmControllers(config).map((on) => step({stage, on, title, operation}))),
  ];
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
