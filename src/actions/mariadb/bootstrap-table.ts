// The evidence table of a Galera recovery. It has one row per database node, so that the operator can check the choice.

import type {Text} from '../../base/core/message.ts';
import type {EvidenceTable} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {BootstrapCase} from '../../engine/cluster/galera-bootstrap/bootstrap-case.ts';
import {isUp, reportedStateUuid, type SeenNode, shortUuid} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {hasSafeToBootstrapFlag} from '../../engine/cluster/galera-bootstrap/position.ts';

/** Columns: node, server state, state UUID, seqno, safe_to_bootstrap, recovered position, and whether it was read. */
export function bootstrapTable(bootstrap: BootstrapCase, chosen?: HostName): EvidenceTable {
  return {
    head: ['', t('node'), t('server'), 'uuid', 'seqno', t('safe flag'), t('recovered'), t('probe')],
    rows: bootstrap.hosts.map((host) => [host === chosen ? '▶' : '', host, ...cells(host, bootstrap)]),
  };
}

function cells(host: HostName, bootstrap: BootstrapCase): readonly Text[] {
  const node = bootstrap.seen.find((each) => each.host === host);
  if (node !== undefined) return seenCells(node, bootstrap);
  const unseen = bootstrap.unseen.find((each) => each.host === host);
  if (unseen === undefined) return [t('not installed'), '-', '-', '-', '-', t('read')];
  const {why, answersTo} = unseen;
  const reach =
    answersTo.length === 0
      ? t('NOT READ: {why}', {why})
      : t('NOT READ: {why}; its MariaDB responds to {hosts}', {why, hosts: answersTo.join(', ')});
  return ['?', '?', '?', '?', '?', reach];
}

function seenCells(node: SeenNode, {recovery}: BootstrapCase): readonly Text[] {
  const {facts} = node;
  const {grastate} = facts;
  const readable = grastate === null || grastate === 'malformed' ? undefined : grastate;
  const recovered = recovery[node.host]?.recovered;
  const status = facts.status?.['wsrep_cluster_status'];
  return [
    isUp(facts) ? (status ?? t('no SQL')) : facts.unit.active,
    grastate === 'malformed' ? t('unreadable') : shortUuid(reportedStateUuid(facts)),
    status === undefined ? String(readable?.seqno ?? '-') : (facts.status?.['wsrep_last_committed'] ?? '?'),
    readable === undefined ? '-' : hasSafeToBootstrapFlag(node) ? t('yes') : t('no'),
    recovered == null
      ? '-'
      : recovered.kind === 'error'
        ? t('failed: {why}', {why: recovered.why})
        : `${shortUuid(recovered.uuid)}:${recovered.seqno}`,
    t('read'),
  ];
}
