// `--dry-run`: prints a plan and what each of its steps would change.

import type {Language} from '../../../base/core/message.ts';
import {translate} from '../../../base/core/message.ts';
import {planHash} from '../../../base/core/plan-hash.ts';
import {operationJson} from '../../../base/core/plan-packing.ts';
import {countsLine} from '../../../base/core/run-progress.ts';
import {runText} from '../../../base/text/commands.ts';
import {previewPlan} from '../../../engine/runner/preview.ts';
import {freshProgram} from '../own-program.ts';
import type {Invocation, Planned} from './invocation.ts';
import {planText, previewCounts, previewText} from './plan-text.ts';
import type {Session} from './session.ts';

/** Nothing in this function is able to write to a host. */
export async function dryRun(
  session: Session,
  answer: Planned,
  invocation: Invocation,
  language: Language,
): Promise<number> {
  const {io, loaded, transport} = session;
  const {plan} = answer;
  const controllers = loaded.config.nodes.controllers
    .map(({hostname}) => hostname)
    .filter((host) => plan.unreached?.includes(host) !== true);
  const inspector = (host: string) => transport.connection(host).inspector;
  const previews = await previewPlan(
    plan,
    {secrets: loaded.secrets, controllers, inspector, program: () => freshProgram(io.stderr)},
    io.signal,
  );
  const counts = previewCounts(previews);
  if (invocation.options.json) {
    const steps = previews.map(({step, would, diff, why}, index) => {
      const {id, on, title, stage} = step;
      const operation = operationJson(plan, step, index);
      return {id, on, title, stage, operation, would, diff: diff ?? null, why: why ?? null};
    });
    const {action, title, danger, target, stages, mayLose, notes, evidence, changes} = plan;
    const head = {
      schema: 1,
      dryRun: true,
      action,
      title,
      danger,
      target,
      planHash: planHash(plan),
      mayLose,
      notes,
      stages,
      ...(changes === undefined ? {} : {changes}),
      ...(evidence === undefined ? {} : {evidence}),
    };
    io.stdout(`${JSON.stringify({...head, steps, counts})}\n`);
    return counts.failed > 0 ? 1 : 0;
  }
  const {verbose} = invocation.options;
  io.stdout(planText(plan, language, verbose));
  if (answer.kind === 'needs-evidence')
    io.stdout(`${runText(language, 'evidence', {why: translate(answer.why, language)})}\n`);
  io.stdout(previewText(plan, previews, language, verbose));
  io.stdout(`${runText(language, 'dryRun')}\n${countsLine(counts)}\n`);
  return counts.failed > 0 ? 1 : 0;
}
