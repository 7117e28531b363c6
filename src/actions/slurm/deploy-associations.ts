// Steps that create the configured QOS, Slurm accounts and user associations.

import type {ClusterConfig} from '../../config/schema.ts';
import type {Text} from '../../core/message.ts';
import type {Step} from '../../core/plan.ts';
import {t} from '../../text/phrases.ts';
import {idempotentProgram} from '../command-operations.ts';
import {step} from '../step.ts';
import {accountingHosts, slurmPaths} from './paths.ts';

/** These run before slurmctld starts, because it exits if a partition's QOS does not exist. */
export function associationSteps(stage: string, config: ClusterConfig): readonly Step[] {
  const on = accountingHosts(config)[0]?.hostname;
  if (on === undefined) return [];
  const {slurm, users = []} = config;
  const entity = (
    title: Text,
    identity: readonly [kind: string, name: string, account: string],
    settings: object = {},
  ): Step => {
    const assignments = Object.entries(settings).flatMap(([key, value]) =>
      value === undefined ? [] : `${key}=${value}`,
    );
    return step({
      stage,
      on,
      title,
      operation: idempotentProgram(
        'slurm/converge-entity',
        'set',
        `${slurmPaths(config).bin}sacctmgr`,
        ...identity,
        ...assignments,
      ),
    });
  };
  const qos = new Set([...Object.keys(slurm.qos ?? {}), ...slurm.partitions.flatMap((each) => each.qos ?? [])]);
  const accounts = [...new Set([...Object.keys(slurm.accounts ?? {}), ...users.flatMap(({account}) => account ?? [])])];
  return [
    ...[...qos].map((name) => entity(t('configure the QOS {name}', {name}), ['qos', name, ''], slurm.qos?.[name])),
    ...accounts.flatMap((name) => {
      const {parent, fairshare, qos: allowed, limits, users: members = []} = slurm.accounts?.[name] ?? {};
      const defaultUsers = users.filter(({account}) => account === name).map((user) => user.name);
      return [
        entity(t('configure the Slurm account {name}', {name}), ['account', name, ''], {
          parent,
          fairshare,
          'qos+': allowed?.join(),
          ...limits,
        }),
        ...[...new Set([...defaultUsers, ...members])].map((user) =>
          entity(
            t('add {user} to the Slurm account {name}', {user, name}),
            ['user', user, name],
            defaultUsers.includes(user) ? {DefaultAccount: name} : {},
          ),
        ),
      ];
    }),
  ];
}
