// Partitions and packet loss, as nftables rules on the lab's switch. The machines' own firewalls are not touched.

import type {LabContext} from '../context.ts';
import {switchNamespace} from '../naming.ts';
import {run} from '../run-program.ts';
import type {Direction} from './schedule.ts';

const TABLE = 'bridge hpcha_chaos';

/** Ports of the switch have the names of their machines. The console's port is never affected. */
export function partitionRules(host: string, peers: readonly string[], drops: Direction): readonly string[] {
  return peers.flatMap((peer) => [
    ...(drops === 'incoming' ? [] : [`iifname "${host}" oifname "${peer}"`]),
    ...(drops === 'outgoing' ? [] : [`iifname "${peer}" oifname "${host}"`]),
  ]);
}

export function packetLossRules(host: string, peers: readonly string[], percent: number): readonly string[] {
  return partitionRules(host, peers, 'both').map((rule) => `${rule} numgen random mod 100 < ${percent}`);
}

/**
 * Drops the IP packets that match these rules and no others. ARP passes, or a one-way partition would become two-way.
 */
export async function dropPackets(lab: LabContext, rules: readonly string[]): Promise<void> {
  const table = [
    `add table ${TABLE}`,
    `add chain ${TABLE} forward { type filter hook forward priority 0; }`,
    ...rules.map((rule) => `add rule ${TABLE} forward ether type ip ${rule} drop`),
  ];
  const commands = [`add table ${TABLE}`, `delete table ${TABLE}`, ...(rules.length === 0 ? [] : table)];
  await run(['ip', 'netns', 'exec', switchNamespace(lab.store.get().index), 'nft', commands.join('; ')]);
}
