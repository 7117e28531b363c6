// The plan of `compare-galera` (docs/database-recovery.md#servers-with-different-data).

import {script} from '../../base/core/argv.ts';
import {comparisonCommand} from '../../base/core/galera-comparison.ts';
import type {PlanResult} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {galeraEvidence} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {galeraFinding} from '../../engine/cluster/galera-bootstrap/findings.ts';
import {comparingHost, serversNotSynced} from '../../engine/cluster/galera-comparison.ts';
import type {ActionContext} from '../action.ts';
import {verifyCommand} from '../command-operations.ts';
import {type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {comparisonHours, comparisonServiceFile} from './deploy-comparison.ts';
import {splitBrainBlockers} from './split-brain.ts';

const title = t('compare the tables of all Galera servers');

export function planCompareGalera({snapshot, config}: ActionContext<object>): PlanResult {
  const on = comparingHost(config);
  if (on === undefined) return {kind: 'refusal', findings: [galeraFinding('GaleraCannotCompare', 'cluster', {})]};
  const findings = [
    ...splitBrainBlockers(galeraEvidence(snapshot, config)),
    ...serversNotSynced({snapshot, config}).map((host) => galeraFinding('GaleraMustBeSynced', host, {})),
  ];
  if (findings.length > 0) return {kind: 'refusal', findings};
  return {
    kind: 'plan',
    plan: {
      action: 'compare-galera',
      title,
      danger: 'safe',
      target: config.cluster.name,
      ...compareTables(on),
      mayLose: t('Nothing. The tables are only read, and clients can go on writing.'),
      notes: [],
      decidedBy: {on},
    },
  };
}

/** Fails unless all tables are equal. */
export function compareTables(on: HostName): PlanFragment {
  const ifInstalled = `[ -e ${comparisonServiceFile} ] && exec "$@"; echo 'Run hpcha-tui setup to install the comparison.'; exit 1`;
  const operation = verifyCommand(script('hpcha-compare', ifInstalled, ...comparisonCommand));
  return stageFragment('galera-compare', title, [{on, title, operation, timeoutMs: comparisonHours * 3_600_000}]);
}
