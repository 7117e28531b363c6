// Judges a member in the state Donor/Desynced, which is either serving a state transfer or was left desynced.

import type {Finding} from '../../base/core/finding.ts';
import type {GaleraView, RespondingMember} from '../../engine/cluster/mariadb.ts';
import {galeraView} from '../../engine/cluster/mariadb.ts';
import {confirmation} from '../debounce.ts';
import type {JudgeInput} from '../judge-types.ts';
import {nodeFinding} from './findings.ts';

/**
 * Galera shows the same state for a donor and a desynced node (gcs_group.cpp: a desynced member becomes its own donor),
 * so `wsrep_desync_count` cannot distinguish them. A node counts as left desynced if wsrep_desync was set manually, or
 * if the count persists although there is no joiner.
 */
export function donorFindings(input: JudgeInput, view: GaleraView, speaker: RespondingMember): readonly Finding[] {
  const {status} = speaker;
  const count = Number(status['wsrep_desync_count'] ?? 0);
  const donor =
    status['wsrep_local_state'] === '2'
      ? [
          nodeFinding(speaker, 'warning', {
            code: 'GaleraDonor',
            params: {state: status['wsrep_local_state_comment'] ?? ''},
          }),
        ]
      : [];
  if (!isLeftDesynced(view, speaker)) return donor;
  const desyncedBefore = confirmation(input, (earlier) => {
    const before = galeraView(earlier, input.config);
    const same = before.primaries.find(({host}) => host === speaker.host);
    return same === undefined ? undefined : isLeftDesynced(before, same);
  });
  if (desyncedBefore === 'confirmed')
    return [nodeFinding(speaker, 'warning', {code: 'GaleraDesynced', params: {count}})];
  return [...donor, nodeFinding(speaker, 'info', {code: 'GaleraDesynced', params: {count}})];
}

function isLeftDesynced(view: GaleraView, {status, facts}: RespondingMember): boolean {
  if (!(Number(status['wsrep_desync_count'] ?? 0) > 0) || facts.process === 'sst') return false;
  if (facts.variables?.['wsrep_desync'] === 'ON' || status['wsrep_local_state'] !== '2') return true;
  // A joiner does not respond to SQL during an SST. So there is certainly no joiner only if all members respond.
  return (
    view.primaries.length === view.members.length &&
    view.primaries.every((each) => ['2', '4'].includes(each.status['wsrep_local_state'] ?? ''))
  );
}
