// The `exec` action: runs one command line on many hosts. A failure on one host does not affect the others.

import type {PlanResult} from '../base/core/plan.ts';
import type {HostName} from '../base/core/service.ts';
import {compressHostlist, hostlistItems} from '../base/core/slurm-hostlist.ts';
import {t} from '../base/text/phrases.ts';
import {allHosts, isLoginNode, slurmNodes} from '../engine/config/hosts.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import type {ActionContext, InputOf} from './action.ts';
import {hostnames} from './hostnames.ts';
import {inputError, knownHosts} from './input-validation.ts';
import {step} from './step.ts';

/** Expands host names, ranges and groups such as `@nodes`. Throws a usage error for an unknown name or no host. */
export function selectHosts(config: ClusterConfig, list: string): readonly HostName[] {
  const groups = new Map([
    ['@all', hostnames(allHosts(config))],
    ['@controllers', hostnames(config.nodes.controllers)],
    ['@nodes', hostnames(slurmNodes(config))],
    ['@login', hostnames(config.nodes.compute_nodes.filter(isLoginNode))],
  ]);
  const hosts = hostlistItems(list).flatMap((item) => {
    if (!item.startsWith('@')) return knownHosts(config, item, 'exec');
    const members = groups.get(item);
    if (members !== undefined) return members;
    throw inputError('exec', t('{given}: must be one of {names}', {given: item, names: [...groups.keys()].join(', ')}));
  });
  if (hosts.length === 0) throw inputError('exec', t('{hosts} selects no host', {hosts: list}));
  return [...new Set(hosts)];
}

export function planExec({config, input}: ActionContext<InputOf<'exec'>>): PlanResult {
  const {command, user, seconds} = input;
  const hosts = selectHosts(config, input.hosts);
  const title = t('run as {user}: {command}', {user, command});
  const operation = {kind: 'shell', command, user} as const;
  return {
    kind: 'plan',
    plan: {
      action: 'exec',
      title: t('run on {hosts} as {user}: {command}', {hosts: compressHostlist(hosts), user, command}),
      danger: 'disruptive',
      target: input.hosts,
      stages: [{id: 'exec', title, mode: 'parallel'}],
      steps: hosts.map((on) => step({stage: 'exec', on, title, operation, timeoutMs: seconds * 1000})),
      failAlone: hosts,
      mayLose: t('Whatever the command changes. It cannot be rolled back.'),
      notes: [],
      decidedBy: {},
    },
  };
}
