// Tells the operator which commits a bootstrap may lose.

import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {BootstrapDecision} from '../../engine/cluster/galera-bootstrap/decision.ts';

export function pcBootstrapLoss({seqno, without}: Extract<BootstrapDecision, {kind: 'pc-bootstrap'}>): Text {
  return lossOf(seqno, without, t('Nothing. Every node was read, and none can be ahead of this component.'));
}

export function bootstrapLoss({
  row,
  on,
  seqno,
  without,
  isNewHistory,
}: Extract<BootstrapDecision, {kind: 'bootstrap'}>): Text {
  const everyNodeWasRead = without.length === 0;
  if (row === 'B14' && everyNodeWasRead)
    return t('Any data that {host} does not have. The data of the other nodes is kept in /var/lib/hpcha-aside.', {
      host: on,
    });
  if (isNewHistory) return newStateUuidLoss(seqno, without);
  return lossOf(
    seqno,
    without,
    t('Nothing. Every node was read, and none has a higher seqno than {host}.', {host: on}),
  );
}

/** The sentence about what may be lost when some nodes are left out of the decision. */
function lossOf(seqno: bigint, excludedHosts: readonly HostName[], ifAllRead: Text): Text {
  if (excludedHosts.length === 0) return ifAllRead;
  return t('Commits after seqno {seqno} that may exist only on {hosts}.', {
    seqno: String(seqno),
    hosts: excludedHosts.join(', '),
  });
}

/** A new state UUID forces an SST on every other node. That takes longer, so the operator is warned. */
function newStateUuidLoss(seqno: bigint, excludedHosts: readonly HostName[]): Text {
  return t(
    'Commits after seqno {seqno} that may exist only on {hosts}. The cluster gets a new state UUID, so every other node needs an SST. A node that returns later either receives an SST too or is reported as a split brain.',
    {seqno: String(seqno), hosts: excludedHosts.join(', ')},
  );
}
