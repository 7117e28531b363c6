// Names the network that has failed, and where, in a cluster with several networks.

import type {Finding} from '../../base/core/finding.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import {addressKeys, type NetworkRole, networkRoles} from '../../engine/config/networks.ts';
import type {JudgeInput} from '../judge-types.ts';

type Path = {readonly from: HostName; readonly peer: HostName; readonly responds: boolean};

const networkNames = {
  management: t('management network'),
  storage: t('storage network'),
  public: t('public network'),
} as const;

export function networkFindings(input: JudgeInput): readonly Finding[] {
  return networkRoles.flatMap((role): readonly Finding[] => {
    const paths = pathsIn(input, role);
    const failed = paths.filter(({responds}) => !responds);
    if (failed.length === 0) return [];
    const network = networkNames[role];
    const base = {level: 'warning', service: 'host'} as const;
    // If only one controller was read, its own link may be the cause.
    const hasSeveralObservers = new Set(paths.map(({from}) => from)).size > 1;
    // A site may filter pings in its public network, so that is no proof of an outage.
    if (failed.length === paths.length && hasSeveralObservers)
      return [
        {
          ...base,
          code: 'NetworkDown',
          level: role === 'public' ? 'warning' : 'critical',
          where: 'cluster',
          params: {network},
        },
      ];
    const cutOff = controllersCutOff(input, role);
    return [
      ...cutOff.map((where): Finding => {
        const address = controllerNamed(input.config, where)?.[addressKeys[role]] ?? '';
        return {...base, code: 'NetworkLinkLost', where, params: {network, address}};
      }),
      ...failed
        .filter(({from, peer}) => !cutOff.includes(from) && !cutOff.includes(peer))
        .map(({from, peer}): Finding => ({...base, code: 'NetworkPathLost', where: from, params: {network, peer}})),
    ];
  });
}

/** The running controllers that have no working path in a network that works between others. */
export function controllersCutOff(input: JudgeInput, role: NetworkRole): readonly HostName[] {
  const paths = pathsIn(input, role);
  if (!paths.some(({responds}) => responds)) return [];
  return input.config.nodes.controllers
    .map(({hostname}) => hostname)
    .filter((host) => {
      const own = paths.filter(({from, peer}) => from === host || peer === host);
      return own.length > 0 && own.every(({responds}) => !responds);
    });
}

/** A peer that responds in no network is down or isolated, which other rules report. */
function pathsIn({snapshot, config}: JudgeInput, role: NetworkRole): readonly Path[] {
  return config.nodes.controllers.flatMap(({hostname: from}) => {
    const paths = readingValue(readingOf(snapshot, 'host', from))?.paths ?? [];
    return paths
      .filter(({network, peer}) => network === role && paths.some((each) => each.peer === peer && each.responds))
      .map(({peer, responds}) => ({from, peer, responds}));
  });
}
