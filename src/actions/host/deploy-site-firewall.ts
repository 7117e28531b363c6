// Opens the site's own firewall (ufw or firewalld) for the cluster's traffic.

import type {SurveyFacts} from '../../base/core/facts/survey.ts';
import {addressBlocks} from '../../base/core/ipv4.ts';
import {memoizeByObject} from '../../base/core/memoize.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {appPortRanges, formatPortRange} from '../../base/core/web/app-ports.ts';
import {t} from '../../base/text/phrases.ts';
import {clusterAddresses, controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {idempotentProgram} from '../command-operations.ts';
import {step} from '../step.ts';

const clusterAddressBlocks = memoizeByObject((config: ClusterConfig) =>
  addressBlocks([...clusterAddresses(config), config.network.vip]),
);

type SiteFirewall = NonNullable<SurveyFacts['firewall']>;

/** Allows all traffic from the cluster's hosts and the trusted ones, and the portal's ports on web controllers. */
function allowedSourcesAndPorts(on: HostName, config: ClusterConfig, tool: SiteFirewall): readonly string[] {
  const servesWeb = controllersWith(config, 'web').some(({hostname}) => hostname === on);
  const appRanges = config.web.apps ? appPortRanges(config.web.apps) : [];
  const appPorts = appRanges.map((range) => formatPortRange(range, tool === 'ufw' ? ':' : '-'));
  const ports = servesWeb ? [80, 443, ...appPorts] : [];
  return [...clusterAddressBlocks(config), ...(config.network.trusted ?? []), ...ports.map((port) => `${port}/tcp`)];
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
      operation: idempotentProgram('host/firewall-rules', 'add', tool, ...allowedSourcesAndPorts(on, config, tool)),
    }),
  ];
}

/** The same rules as a command line, for sites that manage the firewall themselves. */
export function siteFirewallCommands(on: HostName, config: ClusterConfig, tool: SiteFirewall): string {
  const lines = allowedSourcesAndPorts(on, config, tool).map((each) => {
    const isPort = each.endsWith('/tcp');
    if (tool === 'ufw') return `ufw allow ${isPort ? '' : 'from '}${each}`;
    return `firewall-cmd --permanent ${isPort ? '--add-port' : '--zone=trusted --add-source'}=${each}`;
  });
  return [...lines, ...(tool === 'ufw' ? [] : ['firewall-cmd --reload'])].join('; ');
}
