// Runs the checks that involve more than one key, after the schema has accepted the file.

import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {checkHosts} from './check-hosts.ts';
import {checkLoginNodes} from './check-login-nodes.ts';
import {checkNetworks} from './check-networks.ts';
import {checkPower} from './check-power.ts';
import {checkPlaceholders, checkSecrets} from './check-secrets.ts';
import {checkDataServices} from './check-services.ts';
import {checkSite} from './check-site.ts';
import {checkSlurm} from './check-slurm.ts';
import {checkStorage} from './check-storage.ts';
import {checkWeb} from './check-web.ts';
import type {ConfigMessage, KeyPath, Locations, Report} from './message.ts';
import type {ClusterConfig} from './schema.ts';
import {checkSoftware} from './software.ts';
import {checkTrustedHosts} from './trusted-hosts.ts';
import type {YamlSource} from './yaml-source.ts';
import {messageAt} from './yaml-source.ts';

/** `config` is the resolved configuration. `source` provides the line numbers. */
export function checkCluster(config: ClusterConfig, source: YamlSource): readonly ConfigMessage[] {
  const messages: ConfigMessage[] = [];
  const report: Report = (level, path, what, hint) => {
    messages.push(messageAt(source, path, level, what, hint));
  };
  const locations = hostLocations(source);
  checkHosts(config, locations, report);
  checkNetworks(config, locations, report);
  checkTrustedHosts(config, report);
  checkLoginNodes(config, locations, report);
  checkDataServices(config, report);
  checkStorage(config, report);
  checkSoftware(config, report);
  checkSlurm(config, locations, report);
  checkWeb(config, locations, report);
  checkSite(config, report);
  checkPower(config, report);
  checkSecrets(config, report);
  checkPlaceholders(config, report);
  return messages;
}

/** The resolved controllers are sorted by priority, so their positions must be looked up in the file. */
export function hostLocations(source: YamlSource): Locations {
  const names = (section: 'controllers' | 'compute_nodes'): readonly unknown[] => {
    const nodes =
      isRecord(source.value) && isRecord(source.value['nodes']) ? source.value['nodes'][section] : undefined;
    return Array.isArray(nodes) ? nodes.map((node: unknown) => (isRecord(node) ? node['hostname'] : undefined)) : [];
  };
  const finder = (section: 'controllers' | 'compute_nodes') => {
    const indexOfName = new Map(
      names(section)
        .flatMap((written, index) => expandHostlist(String(written)).map((name) => [name, index] as const))
        .reverse(),
    );
    return (name: string): KeyPath => ['nodes', section, indexOfName.get(name) ?? 0];
  };
  return {controller: finder('controllers'), compute: finder('compute_nodes')};
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
