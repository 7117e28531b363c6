// The plan of `resolve-split-brain` for servers that form one cluster, but have different tables.

import type {Finding} from '../../base/core/finding.ts';
import {type GaleraComparison, sidesText, type TableCopy} from '../../base/core/galera-comparison.ts';
import type {Text} from '../../base/core/message.ts';
import type {EvidenceTable, PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {BootstrapCase} from '../../engine/cluster/galera-bootstrap/bootstrap-case.ts';
import {isPrimary, isSynced, reportedStateUuid} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {galeraFinding} from '../../engine/cluster/galera-bootstrap/findings.ts';
import type {ActionContext} from '../action.ts';
import {inSequence} from '../plan-fragment.ts';
import {compareTables} from './compare-galera.ts';
import {discardSidesPlan} from './discard-sides.ts';

type Differences = {readonly comparison: GaleraComparison; readonly comparedOn: HostName};

/** The majority is not always right, because an SST copies the damage of its donor. So the operator chooses. */
export function planResolveDifferences(
  {config, input: {keep}}: ActionContext<{readonly keep?: string}>,
  {seen, unseen}: BootstrapCase,
  {comparison, comparedOn}: Differences,
): PlanResult {
  const evidence = differencesTable(comparison);
  const refuse = (...findings: Finding[]): PlanResult => ({kind: 'refusal', findings, evidence});
  const keptHosts = comparison.sides.find((hosts) => hosts.some((host) => host === keep));
  if (keptHosts === undefined)
    return refuse(galeraFinding('GaleraChooseData', 'cluster', {sides: sidesText(comparison)}));
  const kept = seen.filter(({host, facts}) => keptHosts.includes(host) && isPrimary(facts) && isSynced(facts));
  const needed = new Set([...keptHosts, ...unseen.map(({host}) => host)]);
  const notReady = [...needed].filter((host) => !kept.some((node) => node.host === host));
  if (notReady.length > 0) return refuse(...notReady.map((host) => galeraFinding('GaleraMustBeSynced', host, {})));
  const discarded = seen
    .filter((node) => !kept.includes(node))
    .map(({host, facts}) => ({host, uuid: reportedStateUuid(facts)}));
  const plan = discardSidesPlan(config, {kept, discarded, isOneComponent: true});
  return {
    kind: 'plan',
    plan: {
      ...plan,
      ...inSequence(plan, compareTables(comparedOn)),
      evidence,
      decidedBy: {...plan.decidedBy, comparedAt: comparison.at},
    },
  };
}

function differencesTable({sides, different}: GaleraComparison): EvidenceTable {
  const hosts = sides.flat();
  return {
    head: [t('different table'), ...hosts],
    rows: different.map(({table, copies}) => [table, ...hosts.map((host) => copyText(copies[host] ?? 'unreadable'))]),
  };
}

function copyText(copy: TableCopy): Text {
  if (typeof copy === 'number') return t('rows: {count}', {count: copy});
  return copy === 'missing' ? t('no such table') : t('unreadable');
}
