// Steps for what the site configures on its hosts: users with the same UID everywhere, extra packages, and uploaded
// files.

import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {isLoginNode, isSlurmNode} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {backupTimeoutMs} from '../mariadb/backup-steps.ts';
import {packageStep} from '../package-step.ts';
import {plannedComputeNodes} from '../platform.ts';
import {softwareSteps} from '../software/deploy.ts';
import {step} from '../step.ts';
import {userHosts, userSteps} from './deploy-users.ts';

export function siteSteps(stage: string, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const hosts = userHosts(snapshot, config);
  const nodes = plannedComputeNodes(snapshot, config);
  const names = (some: readonly {readonly hostname: HostName}[]) => some.map(({hostname}) => hostname);
  const groups = {
    all: hosts,
    compute: names(nodes.filter(isSlurmNode)),
    login: names(nodes.filter(isLoginNode)),
    viz: names(nodes.filter(({node_type}) => node_type === 'viz')),
    controllers: names(config.nodes.controllers),
  };
  const packages = config.packages?.nodes ?? [];
  return [
    ...userSteps(stage, snapshot, config),
    ...(packages.length === 0 ? [] : names(nodes).map((on) => packageStep(stage, on, packages))),
    ...softwareSteps(stage, hosts, snapshot, config),
    ...(config.files ?? []).flatMap(({source, to: path, mode, optional = false, nodes: where}) => {
      const chosen = new Set(typeof where === 'string' ? groups[where] : where);
      return hosts
        .filter((on) => chosen.has(on))
        .map((on) =>
          step({
            stage,
            on,
            title: t('copy files to {path}', {path}),
            operation: {kind: 'upload', source, path, mode, optional},
            timeoutMs: backupTimeoutMs,
          }),
        );
    }),
  ];
}
