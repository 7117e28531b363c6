// Refuses a configuration that lacks a host of the cluster, or has other secrets than the cluster uses. It is probably
// an older copy of the file, and only `node` and `rotate` make these changes safely.

import {amendFinding, type Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {allHosts} from '../../engine/config/hosts.ts';
import {criticalFinding} from '../common-findings.ts';
import {hostnames} from '../hostnames.ts';
import {droppedUserBlockers} from '../people/deployed-people.ts';
import {type Comparison, deployedControllers} from './deployed.ts';
import {controllersIn, deployedSettings} from './deployed-settings.ts';
import {changedSecrets} from './secrets.ts';

export function outdatedFileBlockers(comparison: Comparison): readonly Finding[] {
  const rotated = changedSecrets(comparison).flatMap(({key, rotation}) =>
    rotation === undefined ? [] : {key, rotation},
  );
  return [
    ...droppedHostBlockers(comparison),
    ...droppedUserBlockers(comparison),
    ...[...Map.groupBy(rotated, ({rotation}) => rotation)].map(([secret, own]) =>
      amendFinding(criticalFinding('SecretChanged', {secret, keys: own.map(({key}) => key).join(', ')}), {
        overridable: true,
      }),
    ),
  ];
}

/** A controller whose files could not be read blocks too, because it may be the one that knows the host. */
export function droppedHostBlockers(comparison: Comparison): readonly Finding[] {
  const {snapshot, config} = comparison;
  const unread = hostnames(config.nodes.controllers).flatMap((host) => {
    const reading = snapshot.deployed?.[host];
    return reading !== undefined && 'unreadable' in reading
      ? [criticalFinding('ControllerUnseen', {why: reading.unreadable}, host)]
      : [];
  });
  const dropped = droppedHosts(comparison);
  if (dropped.length === 0) return unread;
  return [
    ...unread,
    amendFinding(criticalFinding('HostsDropped', {hosts: compressHostlist(dropped)}), {overridable: true}),
  ];
}

/** A controller that the configuration lists only as a node is dropped as well. */
export function droppedHosts(comparison: Comparison): readonly HostName[] {
  const {config, leaving = []} = comparison;
  const missingFrom = (listed: readonly HostName[], deployed: readonly HostName[]): readonly HostName[] => {
    const known = new Set([...listed, ...leaving].map(identityOf));
    return deployed.filter((host) => !known.has(identityOf(host)));
  };
  const hosts = deployedControllers(comparison).flatMap((each) => each.hosts);
  const controllers = deployedSettings(comparison).flatMap(controllersIn);
  return [
    ...new Set([
      ...missingFrom(hostnames(allHosts(config)), hosts),
      ...missingFrom(hostnames(config.nodes.controllers), controllers),
    ]),
  ];
}

/** A host stays the same host when its domain or its capitals are corrected. */
function identityOf(host: HostName): string {
  return shortName(host).toLowerCase();
}
