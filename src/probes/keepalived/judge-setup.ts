// Judges whether keepalived's configuration moves the VIP on a failure (L07–L09,
// docs/development/services.md#posture-lints).

import type {KeepalivedSetup} from '../../base/core/facts/keepalived.ts';
import type {Finding, FindingCode, FindingParams} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import type {FindingLevel} from '../../base/core/level.ts';
import type {HostName} from '../../base/core/service.ts';
import type {VipHost, VipView} from '../../engine/cluster/keepalived.ts';
import {keepalivedConfPath} from './conf.ts';

export function judgeSetup(view: VipView): readonly Finding[] {
  return [
    ...view.hosts.flatMap(hostSetupFindings),
    ...view.hosts.flatMap((host) => [...smallWeightFindings(view, host), ...unlistedPeerFindings(view, host)]),
    ...initialMasterFindings(view),
  ];
}

function hostSetupFindings({host, facts}: VipHost): readonly Finding[] {
  const setup = facts?.setup;
  if (setup === undefined) return [];
  const {nopreempt, weighted, shallow, scripts} = setup;
  return [
    // A backup with nopreempt defers to every valid advertisement, even of lower priority (keepalived,
    // vrrp_state_backup).
    ...(nopreempt && weighted.length > 0
      ? [found('VipNeverMovesOnFailure', 'warning', host, {checks: weighted.join(', ')}, weighted.join('\n'))]
      : []),
    ...(scripts.length === 0 ? [found('VipUnchecked', 'warning', host, {}, 'no vrrp_script')] : []),
    ...shallow.map((command) => found('VipCheckShallow', 'warning', host, {command}, command)),
  ];
}

/**
 * L09: an instance configured with `state MASTER` takes the VIP when it starts. Two of them take it from each other.
 */
function initialMasterFindings({hosts}: VipView): readonly Finding[] {
  const masters = hosts.flatMap(({host, facts}) => (facts?.setup?.state === 'MASTER' ? [host] : []));
  if (masters.length < 2) return [];
  const raw = masters.map((host) => `${host}: state MASTER`).join('\n');
  return [found('VipTwoBornMasters', 'warning', 'cluster', {hosts: masters.join(', ')}, raw)];
}

function found<Code extends FindingCode>(
  code: Code,
  level: FindingLevel,
  where: HostName | 'cluster',
  params: FindingParams<Code>,
  raw: string,
): Finding {
  const evidence = {command: keepalivedConfPath, raw};
  return asFinding({code, level, where, service: 'keepalived', params, evidence, remedy: 'start'});
}

function weightOf(check: string): number {
  return Number(check.split(' ').at(-1));
}

/** Returns the priority while all checks pass. A positive weight is added as long as its check succeeds. */
function healthyPriority({priority = 0, weighted}: KeepalivedSetup): number {
  return weighted.reduce((sum, check) => sum + Math.max(0, weightOf(check)), priority);
}

/** A failing check moves the VIP only if the priority drops below a healthy peer's. 150 - 20 never drops below 100. */
function smallWeightFindings({hosts}: VipView, {host, facts}: VipHost): readonly Finding[] {
  const own = facts?.setup;
  const peers = hosts.flatMap((peer) =>
    peer.host === host || peer.facts?.setup === undefined ? [] : [peer.facts.setup],
  );
  if (own?.priority === undefined || own.nopreempt || peers.length === 0 || peers.length < hosts.length - 1) return [];
  const preempting = peers.filter(({nopreempt}) => !nopreempt);
  const best = Math.max(0, ...preempting.map(healthyPriority));
  const checks = own.weighted.filter((check) => healthyPriority(own) - Math.abs(weightOf(check)) >= best).join(', ');
  if (checks === '') return [];
  if (preempting.length === 0) return [found('VipNeverMovesOnFailure', 'warning', host, {checks}, checks)];
  return [
    found(
      'VipWeightTooSmall',
      'warning',
      host,
      {checks, priority: healthyPriority(own), best},
      `priority ${own.priority}\n${checks}`,
    ),
  ];
}

/**
 * A peer that receives no advertisements also takes the VIP. A list that matches no peer may refer to another network,
 * so it is not reported.
 */
function unlistedPeerFindings({hosts}: VipView, {host, facts}: VipHost): readonly Finding[] {
  const listed = facts?.setup?.unicastPeers ?? [];
  const peers = hosts.filter((peer) => peer.host !== host);
  const missing = peers.filter(({addresses}) => !addresses.some((address) => listed.includes(address)));
  if (listed.length === 0 || missing.length === 0 || (missing.length === peers.length && listed.length >= peers.length))
    return [];
  return [
    found(
      'VipPeerUnlisted',
      'warning',
      host,
      {hosts: missing.map((peer) => peer.host).join(', ')},
      `unicast_peer ${listed.join(' ')}`,
    ),
  ];
}
