// Finds compute nodes whose software differs from that of their peers. A job can fail or run slowly on just those.

import type {Finding} from '../../base/core/finding.ts';
import {t} from '../../base/text/phrases.ts';
import {gresOf, isController, slurmNodes} from '../../engine/config/hosts.ts';
import {hostFinding} from './finding.ts';
import type {Examination, InspectedHost} from './inspect-hosts.ts';

/** Nodes are peers if they have the same hardware in the configuration file. */
export function peerFindings({config, hosts}: Examination): readonly Finding[] {
  const inspected = new Map(hosts.map((each) => [each.host, each]));
  const nodes = slurmNodes(config).filter((node) => !isController(config, node));
  const kinds = Map.groupBy(nodes, (node) => `${node.cpus} ${node.memory} ${gresOf(node)}`);
  return [...kinds.values()].flatMap((kind) => {
    const peers = kind.flatMap(({hostname}) => inspected.get(hostname) ?? []);
    const names = new Set(peers.flatMap(({versions}) => [...versions.keys()]));
    return [...names].flatMap((name) => outliers(peers, name));
  });
}

function outliers(peers: readonly InspectedHost[], name: string): readonly Finding[] {
  const [most, ...others] = [...Map.groupBy(peers, ({versions}) => versions.get(name))].sort(
    ([, a], [, b]) => b.length - a.length,
  );
  const usual = most?.[0] ?? t('not installed');
  return others.flatMap(([version, hosts]) =>
    hosts.map(({host}) =>
      hostFinding('NodeDiffersFromPeers', 'warning', host, {name, found: version ?? t('not installed'), usual}),
    ),
  );
}
