// Steps that list every host of the cluster in /etc/hosts, so that no service depends on DNS.

import {memoizeByObject} from '../../base/core/memoize.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import {t} from '../../base/text/phrases.ts';
import {allHosts, hostNamed} from '../../engine/config/hosts.ts';
import {glusterName, replicationAddress} from '../../engine/config/networks.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {step} from '../step.ts';

/**
 * Every client of the volume connects to the bricks by their storage names. On a host outside the storage network, those
 * names lead to the management addresses, where the bricks listen too.
 */
const hostsTexts = memoizeByObject((config: ClusterConfig) => {
  const hosts = allHosts(config).map(({hostname, ip_address}) => `${ip_address} ${nameAndAlias(hostname)}\n`);
  const withStorageNames = (addressOf: (controller: ControllerConfig) => string): readonly string[] => {
    const controllers = config.nodes.controllers.filter(({storage_address}) => storage_address !== undefined);
    return [[...hosts, ...controllers.map((each) => `${addressOf(each)} ${glusterName(each)}\n`)].join('')];
  };
  return {
    inStorageNetwork: withStorageNames(replicationAddress),
    outside: withStorageNames(({ip_address}) => ip_address),
  };
});

/** With `manage_etc_hosts: true`, cloud-init rebuilds /etc/hosts from this file at every boot, on Ubuntu too. */
const cloudInitTemplate = '/etc/cloud/templates/hosts.debian.tmpl';

export function hostsFiles(hasCloudInit: boolean): readonly string[] {
  return hasCloudInit ? ['/etc/hosts', cloudInitTemplate] : ['/etc/hosts'];
}

export function hostsFileSteps(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  {cloudInit}: {readonly cloudInit: boolean},
): readonly Step[] {
  const {inStorageNetwork, outside} = hostsTexts(config);
  const content = hostNamed(config, on)?.storage_address === undefined ? outside : inStorageNetwork;
  return hostsFiles(cloudInit).flatMap((path) => [
    step({
      stage,
      on,
      title: t('list all hosts in {path}', {path}),
      operation: {kind: 'block', path, name: 'cluster', content},
    }),
    loopbackNameStep(stage, on, path),
  ]);
}

/** A fully qualified name also gets its short name as an alias. */
function nameAndAlias(hostname: HostName): string {
  const short = shortName(hostname);
  return short === hostname ? hostname : `${hostname} ${short}`;
}

/**
 * The Debian installer maps the host's own name to 127.0.1.1, and the first matching line wins. Gluster and Slurm would
 * then announce an address that no other host can reach.
 */
function loopbackNameStep(stage: string, on: HostName, path: string): Step {
  return step({
    stage,
    on,
    title: t('disable the 127.0.1.1 entry in {path}', {path}),
    operation: {
      kind: 'exec',
      argv: ['sed', '-i', '-E', 's/^[[:space:]]*127\\.0\\.1\\.1[[:space:]]/# hpcha: &/', path],
      unless: {
        argv: ['grep', '-qE', '^[[:space:]]*127\\.0\\.1\\.1[[:space:]]', path],
        expect: {kind: 'exit', codes: [1]},
      },
    },
  });
}
