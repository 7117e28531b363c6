// The stages that bring Slurm in line with the people: no jobs for those who are not active, and an association for
// the others. They need a running slurmctld.

import {sameKey} from '../../base/core/slurm-conf.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts, controllersWith} from '../../engine/config/hosts.ts';
import {associationsOf, inactiveNames, isActive} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {hostnames} from '../hostnames.ts';
import {type HostStep, inSequence, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {plannedSlurmNodes} from '../platform.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {associationRecordSteps, revokeAssociationSteps} from '../slurm/revoked-associations.ts';
import {killProcessSteps} from './access.ts';

const fallbackAccount = 'hpcha-default';
const savedScrontabs = '/var/lib/hpcha/scrontab';

export function slurmAccess(snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  const inactive = inactiveNames(config);
  const records = associationRecordSteps(unassignedStage, snapshot, config);
  return inSequence(
    stageFragment('slurm-cancel', t('Slurm: cancel the jobs of disabled users'), cancelSteps(config, inactive)),
    stageFragment('slurm-revoke', t('Slurm: withdraw access'), [
      // Slurm has given the jobs time to exit. This finds what they, or an ssh session, have left behind.
      ...hostnames(plannedSlurmNodes(snapshot, config)).flatMap((on) => killProcessSteps(on, inactive)),
      ...revokeAssociationSteps(unassignedStage, snapshot, config),
    ]),
    stageFragment('slurm-users', t('Slurm: users without an account'), accountingUserSteps(config)),
    stageFragment('slurm-records', t('record the users of the Slurm accounts'), records, {mode: 'rolling'}),
  );
}

function cancelSteps(config: ClusterConfig, inactive: readonly string[]): readonly HostStep[] {
  const [on] = hostnames(controllersWith(config, 'slurm'));
  if (on === undefined || inactive.length === 0) return [];
  const {bin} = slurmPaths(config);
  const operation = idempotentProgram('people/cancel-jobs', 'cancel', bin, savedScrontabs, ...inactive);
  return [{on, title: t('cancel the jobs and scrontab entries of disabled users'), operation}];
}

function accountingUserSteps(config: ClusterConfig): readonly HostStep[] {
  const people = config.users ?? [];
  const [on] = hostnames(accountingHosts(config));
  if (on === undefined || people.length === 0) return [];
  // The program also asks Slurm, because an included file may have this setting.
  const isEnforced = Object.entries(config.slurm.options ?? {}).some(
    ([key, value]) => sameKey(key, 'AccountingStorageEnforce') && !/^(0|none)?$/i.test(String(value)),
  );
  const removed = people.filter(({state}) => state === 'removed').map(({name}) => name);
  // The step must differ when a user gains or loses an account, or a change of only that would leave it out.
  const associated = new Set(associationsOf(config).map(({user}) => user));
  const active = isEnforced ? [] : people.filter(isActive).flatMap(({name}) => (associated.has(name) ? [] : name));
  const {bin} = slurmPaths(config);
  const operation = idempotentProgram(
    'people/slurm-users',
    'apply',
    bin,
    fallbackAccount,
    removed.join(' '),
    ...active,
  );
  return [{on, title: t('give every user an association, and delete those of removed users'), operation}];
}
