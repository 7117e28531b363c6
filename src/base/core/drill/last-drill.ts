// Keeps reporting a drill whose recovery time contradicted the prediction, until a newer drill of the same kind matches
// it.

import {type Finding, sortFindings} from '../finding.ts';
import type {Judgement} from '../verdict.ts';
import type {DrillReport} from './report.ts';

/** The stored summary of the latest completed drill of one kind. */
export type LastDrill = Pick<DrillReport, 'drill' | 'runId' | 'startedAt' | 'target' | 'findings'>;

/**
 * The level is `info`, because these findings concern the predictions and not the current state of the cluster. A
 * warning would also fail the preflight check of every later drill, including the one that could clear it.
 */
export function earlierDrillFindings(last: readonly LastDrill[]): readonly Finding[] {
  const findings = last.flatMap(({drill, runId, startedAt, target, findings}) =>
    findings
      .filter(({code}) => code === 'DrillRtoDisagrees')
      .map(
        (finding): Finding => ({
          ...finding,
          level: 'info',
          where: target,
          evidence: {
            command: `hpcha-tui drill report ${runId}`,
            raw: `${drill} ${startedAt}`,
            at: Date.parse(startedAt),
          },
          remedy: `drill run ${drill}`,
        }),
      ),
  );
  return sortFindings(findings);
}

/** Adds the findings of earlier drills to a judgement without changing its level. */
export function withEarlierDrillFindings(judgement: Judgement, status: readonly Finding[]): Judgement {
  return status.length === 0 ? judgement : {...judgement, findings: sortFindings([...judgement.findings, ...status])};
}
