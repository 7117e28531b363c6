// `backup list`: prints every restic snapshot of the cluster. It takes no lock, so it also works during another run.

import {snapshotTable} from '../../actions/archive/snapshot-table.ts';
import type {Language} from '../../base/core/message.ts';
import type {ResticSnapshot} from '../../base/core/restic-snapshot.ts';
import {runText} from '../../base/text/commands.ts';
import {languageOf} from './language.ts';
import type {Invocation} from './run/invocation.ts';
import {planInSession, runPlan} from './run/plan-and-run.ts';
import {evidenceLines} from './run/plan-text.ts';
import type {Session} from './run/session.ts';

/** If the snapshots cannot be listed, the command is planned and run as usual, which explains the cause. */
export async function listSnapshots(session: Session, invocation: Invocation): Promise<number> {
  const {resticListing} = (await session.plan(invocation.request)).snapshot;
  if (resticListing?.kind !== 'listed') return planInSession(session, invocation, runPlan);
  session.io.stdout(tableText(resticListing.oldestFirst, languageOf(invocation.options, session.io.env)));
  return 0;
}

function tableText(snapshots: readonly ResticSnapshot[], language: Language): string {
  if (snapshots.length === 0) return `${runText(language, 'snapshots.none')}\n`;
  return `${evidenceLines(snapshotTable(snapshots), language).join('\n')}\n`;
}
