// Opens the site's own firewall (ufw or firewalld) for the cluster's traffic.

import {controllersOf, hostsOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {SurveyFacts} from '../../core/facts/host.ts';
import {addressBlocks, memoized} from '../../core/many.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {converge} from '../command-operations.ts';
import {step} from '../step.ts';

const clusterAddressBlocks = memoized((config: ClusterConfig) =>
  addressBlocks([...hostsOf(config).map(({ip_address}) => ip_address), config.network.vip]),
);

type SiteFirewall = NonNullable<SurveyFacts['firewall']>;

/** Allows all traffic from the cluster's hosts, including VRRP, and the portal's ports on web controllers. */
function allowedSourcesAndPorts(on: HostName, config: ClusterConfig): readonly string[] {
  const servesWeb = controllersOf(config, 'web').some(({hostname}) => hostname === on);
  const ports = servesWeb ? [80, 443, ...(config.web.apps ? [config.web.apps.port] : [])] : [];
  return [...clusterAddressBlocks(config), ...ports.map((port) => `${port}/tcp`)];
}

/** A packet must pass every nftables table, so our table cannot accept what the site's firewall drops. */
export function siteFirewallSteps(
  stage: string,
  on: HostName,
  config: ClusterConfig,
  tool: SiteFirewall | undefined,
): readonly Step[] {
  if (tool === undefined || config.network.firewall === 'off') return [];

  return [
    step({
      stage,
      on,
      title: t('allow cluster traffic in {tool}', {tool}),
      operation: converge('host/firewall-rules', 'add', tool, ...allowedSourcesAndPorts(on, config)),
    }),
  ];
}

/** The same rules as a command line, for sites that manage the firewall themselves. */
export function siteFirewallCommands(on: HostName, config: ClusterConfig, tool: SiteFirewall): string {
  const lines = allowedSourcesAndPorts(on, config).map((each) => {
    const isPort = each.endsWith('/tcp');
    if (tool === 'ufw') return `ufw allow ${isPort ? '' : 'from '}${each}`;
    return `firewall-cmd --permanent ${isPort ? '--add-port' : '--zone=trusted --add-source'}=${each}`;
  });
  return [...lines, ...(tool === 'ufw' ? [] : ['firewall-cmd --reload'])].join('; ');
}
