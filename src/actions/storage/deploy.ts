// The part of phase 1 that mounts the site's file systems, proves them, and creates the home directories on them.

import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {isLoginNode} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {homesDirectory, siteMountOf, siteMounts, siteMountsOn} from '../../engine/config/storage.ts';
import {hostnames} from '../hostnames.ts';
import {homeSteps} from '../people/homes.ts';
import {inSequence, noStages, type PlanFragment, stageFragment, unassignedStage} from '../plan-fragment.ts';
import {plannedComputeNodes, plannedHosts} from '../platform.ts';
import {siteMountSteps, slurmdGateSteps} from './deploy-mounts.ts';
import {proveMounts} from './prove-mounts.ts';

export function siteStorage(snapshot: Snapshot, config: ClusterConfig): PlanFragment {
  if (siteMounts(config).length === 0) return noStages;
  const hosts = hostnames(plannedHosts(snapshot, config)).filter((host) => siteMountsOn(config, host).length > 0);
  const slurmdHosts = new Set(hostnames(plannedComputeNodes(snapshot, config).filter((node) => !isLoginNode(node))));
  const homesMount = siteMountOf(config, homesDirectory(config));
  const homeHosts = homesMount === undefined ? [] : hosts.slice(0, 1);
  return inSequence(
    stageFragment(
      'storage-mount',
      t("mount the site's file systems"),
      hosts.flatMap((on) => [
        ...siteMountSteps(on, config),
        ...(slurmdHosts.has(on) ? slurmdGateSteps(on, config) : []),
      ]),
    ),
    proveMounts(hosts, config),
    stageFragment(
      'storage-homes',
      t('create the home directories'),
      homeHosts.flatMap((on) => homeSteps(unassignedStage, on, config)),
    ),
  );
}
