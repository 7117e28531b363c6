// Steps that create the configured QOS, Slurm accounts and user associations.

import type {Text} from '../../base/core/message.ts';
import type {Step} from '../../base/core/plan.ts';
import {accountsParentsFirst} from '../../base/core/slurm-account-order.ts';
import {t} from '../../base/text/phrases.ts';
import {accountingHosts} from '../../engine/config/hosts.ts';
import {associationsOf, peopleOf} from '../../engine/config/people.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {step} from '../step.ts';
import {qosSettings} from './job-policy.ts';
import {slurmPaths} from './paths.ts';

type Entity = {
  readonly title: Text;
  readonly identity: readonly [kind: 'qos' | 'account' | 'user', name: string, account: string];
  /** Arguments for sacctmgr, such as `Priority=10`. */
  readonly settings: readonly string[];
};

/**
 * These run before slurmctld starts. It exits if a partition's QOS does not exist, and with AccountingStorageEnforce it
 * rejects the queued jobs of users who have no association.
 */
export function associationSteps(stage: string, config: ClusterConfig): readonly Step[] {
  return entitiesOf(config).flatMap((each) =>
    convergeStep(stage, config, each.settings.some(limitsResource) ? {...each, settings: []} : each),
  );
}

/**
 * These run after slurmctld has started with the new slurm.conf. Only then has it registered resources such as
 * gres/gpu, and sacctmgr rejects a limit on an unregistered resource.
 */
export function resourceLimitSteps(stage: string, config: ClusterConfig): readonly Step[] {
  return entitiesOf(config)
    .filter(({settings}) => settings.some(limitsResource))
    .flatMap((each) => convergeStep(stage, config, each));
}

function limitsResource(setting: string): boolean {
  return /\b(bb|fs|gres|ic|license)\//i.test(setting);
}

function convergeStep(stage: string, config: ClusterConfig, {title, identity, settings}: Entity): readonly Step[] {
  const on = accountingHosts(config)[0]?.hostname;
  if (on === undefined) return [];
  const sacctmgr = `${slurmPaths(config).bin}sacctmgr`;
  const operation = idempotentProgram('slurm/converge-entity', 'set', sacctmgr, ...identity, ...settings);
  return [step({stage, on, title, operation})];
}

function entitiesOf(config: ClusterConfig): readonly Entity[] {
  const {slurm} = config;
  const users = peopleOf(config);
  const membersOf = Map.groupBy(associationsOf(config), ({account}) => account);
  const accounts = [
    ...new Set([...accountsParentsFirst(slurm.accounts ?? {}), ...users.flatMap(({account}) => account ?? [])]),
  ];
  return [
    ...[...qosSettings(slurm)].map(([name, settings]) =>
      entity(t('configure the QOS {name}', {name}), ['qos', name, ''], settings),
    ),
    ...accounts.flatMap((name) => {
      const {parent, fairshare, qos: allowed, limits} = slurm.accounts?.[name] ?? {};
      return [
        entity(t('configure the Slurm account {name}', {name}), ['account', name, ''], {
          parent,
          fairshare,
          'qos+': allowed?.join(),
          ...limits,
        }),
        ...(membersOf.get(name) ?? []).map(({user, isDefault}) =>
          entity(
            t('add {user} to the Slurm account {name}', {user, name}),
            ['user', user, name],
            isDefault ? {DefaultAccount: name} : {},
          ),
        ),
      ];
    }),
  ];
}

function entity(title: Text, identity: Entity['identity'], values: object = {}): Entity {
  const settings = Object.entries(values).flatMap(([key, value]) => (value === undefined ? [] : `${key}=${value}`));
  return {title, identity, settings};
}
