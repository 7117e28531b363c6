// Judges the Gluster pool: asymmetric or missing connections between peers, and rejected peers.

import type {CodeWith, Finding} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {Pair, PeerMatrix} from '../../engine/cluster/gluster-peers.ts';
import {areDisconnected, isAsymmetric, pairsOf, peerMatrix} from '../../engine/cluster/gluster-peers.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {confirmation} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';

export function peerFindings(input: JudgeInput): readonly Finding[] {
  const members = controllersWith(input.config, 'glusterfs');
  const matrix = peerMatrix(input.snapshot, members);
  const before = input.history[0] === undefined ? undefined : peerMatrix(input.history[0], members);
  return [
    ...pairsOf(matrix.reporters).flatMap((pair) => pairFindings(input, matrix, before, pair)),
    ...ofOddMember(members.flatMap(({hostname}) => rejectedFindings(input, hostname))),
  ];
}

function pairFindings(
  input: JudgeInput,
  matrix: PeerMatrix,
  before: PeerMatrix | undefined,
  pair: Pair,
): readonly Finding[] {
  const [a, b] = pair;
  const isConfirmed = (rule: (matrix: PeerMatrix, pair: Pair) => boolean): boolean =>
    confirmation(input, () => (before === undefined ? undefined : rule(before, pair))) === 'confirmed';
  const evidence = {
    command: 'gluster pool list',
    raw: `${a} sees ${b}: ${matrix.see(a, b)}\n${b} sees ${a}: ${matrix.see(b, a)}`,
  };
  const peerFinding = (code: CodeWith<'peer'>, level: Finding['level']): readonly Finding[] => [
    asFinding({code, level, where: b, service: 'glusterfs', params: {peer: a}, evidence, remedy: 'start'}),
  ];
  if (matrix.see(a, b) === 'absent' || matrix.see(b, a) === 'absent')
    return peerFinding('GlusterPeerMissing', 'critical');
  // The two daemons are not read at the same instant, so they disagree briefly while a link goes down or comes up.
  if (isAsymmetric(matrix, pair))
    return peerFinding('GlusterPeerAsymmetry', isConfirmed(isAsymmetric) ? 'critical' : 'warning');
  return areDisconnected(matrix, pair) ? peerFinding('GlusterPeersApart', 'warning') : [];
}

/** Both sides reject each other. If one member rejects several peers and they reject only one, it is the one at fault. */
function ofOddMember(rejections: readonly Finding[]): readonly Finding[] {
  const [odd, ...others] = [...Map.groupBy(rejections, ({where}) => where).values()].filter(({length}) => length > 1);
  const [first] = odd ?? [];
  if (odd === undefined || first?.code !== 'GlusterPeerRejected' || others.length > 0) return rejections;
  return [{...first, params: {...first.params, peer: odd.map(({params}) => params['peer']).join(', ')}}];
}

function rejectedFindings(input: JudgeInput, host: HostName): readonly Finding[] {
  const reading = readingOf(input.snapshot, 'glusterfs', host);
  if (reading.kind !== 'seen') return [];
  return reading.value.peers
    .filter((peer) => /Rejected/i.test(peer.state))
    .map((peer) => ({
      code: 'GlusterPeerRejected',
      level: 'critical',
      where: host,
      service: 'glusterfs',
      params: {peer: peer.hostname, state: peer.state, volume: input.config.storage.gluster.volume_name},
      evidence: {command: 'gluster pool list', raw: `${peer.hostname} ${peer.uuid} ${peer.state}`, at: reading.at},
    }));
}
