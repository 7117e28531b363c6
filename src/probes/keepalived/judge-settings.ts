// Judges how keepalived is set up: whether a failure moves the address at all (L07–L09, docs/services.md#posture-lints).

import type {VipHost, VipView} from '../../cluster/keepalived.ts';
import type {KeepalivedSetup} from '../../core/facts/services.ts';
import type {Finding, FindingLevel} from '../../core/finding.ts';
import type {HostName} from '../../core/service.ts';
import {keepalivedConfPath} from './conf.ts';

export function judgeSetup(view: VipView): readonly Finding[] {
  return [
    ...view.hosts.flatMap(hostSetup),
    ...view.hosts.flatMap((host) => [...tooLight(view, host), ...unheard(view, host)]),
    ...bornMasters(view),
  ];
}

function hostSetup({host, facts}: VipHost): readonly Finding[] {
  const setup = facts?.setup;
  if (setup === undefined) return [];
  const {nopreempt, weighted, shallow, scripts} = setup;
  return [
    // A backup that does not preempt ignores every valid advert, also one of a lower priority (keepalived, vrrp_state_backup).
    ...(nopreempt && weighted.length > 0
      ? [found('VipNeverMovesOnFailure', 'warning', host, {checks: weighted.join(', ')}, weighted.join('\n'))]
      : []),
    ...(scripts.length === 0 ? [found('VipUnchecked', 'warning', host, {}, 'no vrrp_script')] : []),
    ...shallow.map((command) => found('VipCheckShallow', 'warning', host, {command}, command)),
  ];
}

/** L09: whoever is born MASTER takes the address when it starts; two of them take it from each other. */
function bornMasters({hosts}: VipView): readonly Finding[] {
  const masters = hosts.flatMap(({host, facts}) => (facts?.setup?.state === 'MASTER' ? [host] : []));
  if (masters.length < 2) return [];
  const raw = masters.map((host) => `${host}: state MASTER`).join('\n');
  return [found('VipTwoBornMasters', 'warning', 'cluster', {hosts: masters.join(', ')}, raw)];
}

function found(
  code: string,
  level: FindingLevel,
  where: HostName | 'cluster',
  params: Finding['params'],
  raw: string,
): Finding {
  const evidence = {command: keepalivedConfPath, raw};
  return {code, level, where, service: 'keepalived', params, evidence, remedy: 'start'};
}

function weightOf(check: string): number {
  return Number(check.split(' ').at(-1));
}

/** With all checks passing: a positive weight is added while its check does. */
function healthyPriority({priority = 0, weighted}: KeepalivedSetup): number {
  return weighted.reduce((sum, check) => sum + Math.max(0, weightOf(check)), priority);
}

/** A failing check moves the address only if the priority falls below that of a healthy peer: 150 - 20 against 100 never does. */
function tooLight({hosts}: VipView, {host, facts}: VipHost): readonly Finding[] {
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

/** Whoever gets no adverts takes the address as well. Lists of another network say nothing, unless aliases name it. */
function unheard({hosts}: VipView, {host, facts}: VipHost): readonly Finding[] {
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
