// Renders plans, refusals and previews as text.

import stringWidth from 'string-width';
import type {Finding} from '../../../base/core/finding.ts';
import {type Language, type Text, translate} from '../../../base/core/message.ts';
import type {EvidenceTable, Plan, Stage} from '../../../base/core/plan.ts';
import {isLarge} from '../../../base/core/plan-packing.ts';
import type {RunCounts} from '../../../base/core/run-event.ts';
import {compressHostlist} from '../../../base/core/slurm-hostlist.ts';
import {runText} from '../../../base/text/commands.ts';
import {adviceText} from '../../../engine/findings/advice.ts';
import {findingText} from '../../../engine/findings/catalogue.ts';
import type {StepPreview} from '../../../engine/runner/preview.ts';
import {nextStepLines} from '../next-step-lines.ts';

/** A preview that is longer is abbreviated, unless --verbose asks for all of it. */
const maxPreviewLines = 200;

/** The summary of the changes if the plan has one, or else one line per stage with its hosts and its number of steps. */
export function planText(plan: Plan, language: Language, isVerbose = false): string {
  const listsStages = plan.changes === undefined || isVerbose;
  const lines = [
    ...evidenceLines(plan.evidence, language),
    `${translate(plan.title, language)} — ${runText(language, plan.danger)}`,
    ...changeLines(plan, language),
    ...(listsStages ? plan.stages.map((stage) => stageText(plan, stage, language)) : [stepCountText(plan, language)]),
    lossText(plan, language),
    ...plan.notes.map((note) => noteText(note, language)),
  ];
  return `${lines.join('\n')}\n`;
}

export function changeLines({changes = []}: Plan, language: Language): readonly string[] {
  return changes.map((change) => `  ${translate(change, language)}`);
}

function stepCountText({steps}: Plan, language: Language): string {
  const checks = steps.filter(({operation}) => operation.kind === 'verify').length;
  const hosts = new Set(steps.map(({on}) => on)).size;
  return runText(language, 'stepCount', {steps: steps.length - checks, checks, hosts});
}

export function lossText({mayLose}: Plan, language: Language): string {
  return `${runText(language, 'mayLose')}: ${translate(mayLose, language)}`;
}

/** The evidence table in the given language. */
export function evidenceLines(table: EvidenceTable | undefined, language: Language): readonly string[] {
  if (table === undefined) return [];
  const translated = (cells: readonly Text[]): readonly string[] => cells.map((cell) => translate(cell, language));
  return tableLines({head: translated(table.head), rows: table.rows.map(translated)});
}

/** Columns as wide as their widest cell. */
export function tableLines(table: EvidenceTable<string>): readonly string[] {
  const all = [table.head, ...table.rows];
  const widths = table.head.map((_, column) => Math.max(...all.map((row) => stringWidth(row[column] ?? ''))));
  return all.map((row) => `  ${row.map((cell, column) => padTo(cell, widths[column] ?? 0)).join('  ')}`.trimEnd());
}

/** Pads the text to a number of terminal columns. A Hangul syllable takes two. */
export function padTo(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - stringWidth(text)));
}

export function refusalText(findings: readonly Finding[], language: Language, evidence?: EvidenceTable): string {
  const table = evidenceLines(evidence, language);
  const lines = findings.flatMap((finding, at) => [
    `✖ ${findingText(finding, language)}`,
    // The other messages contain their advice.
    ...(adviceText(finding.code, language) === undefined ? [] : nextStepLines(finding, language)),
    ...(showsOverrideHint(findings, at, language)
      ? [`    ${runText(language, 'override')} --override ${finding.code}:${finding.where}`]
      : []),
  ]);
  return `${table.length === 0 ? '' : `${table.join('\n')}\n`}${runText(language, 'refused')}\n${lines.join('\n')}\n`;
}

/**
 * Whether to print the --override option under this finding. It is printed only once: most messages mention it
 * themselves, and one override covers all findings with the same code and location.
 */
function showsOverrideHint(findings: readonly Finding[], at: number, language: Language): boolean {
  const finding = findings[at];
  if (finding?.overridable !== true) return false;
  const {code, where} = finding;
  if (findingText(finding, language).includes(`--override ${code}`)) return false;
  return findings.findIndex((each) => each.code === code && each.where === where && each.overridable === true) === at;
}

/** Every step that would change something, with its diff, in the plan's order. */
export function previewText(
  plan: Plan,
  previews: readonly StepPreview[],
  language: Language,
  isVerbose = false,
): string {
  const byStage = Map.groupBy(
    previews.filter(({would}) => would !== 'nothing'),
    ({step}) => step.stage,
  );
  const linesOf = (abbreviate: (own: readonly StepPreview[]) => readonly StepPreview[]): readonly string[] =>
    plan.stages.flatMap((stage) => {
      const own = byStage.get(stage.id);
      if (own === undefined) return [];
      const rolling = stage.mode === 'rolling' ? ` (${runText(language, 'rolling')})` : '';
      const heading = `── ${phaseLabel(stage, language)}${translate(stage.title, language)}${rolling}`;
      return [heading, ...abbreviate(own).flatMap((preview) => previewLines(preview, language))];
    });
  const asText = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');
  const whole = linesOf(isLarge(plan) ? folded : (own) => own);
  if (isVerbose || whole.length <= maxPreviewLines) return asText(whole);
  const merged = linesOf(folded);
  if (merged.length <= maxPreviewLines) return asText(merged);
  return asText([...linesOf((own) => folded(own.map(withoutDetail))), runText(language, 'diffsOmitted')]);
}

/** The reason for a failure is never left out. */
function withoutDetail(preview: StepPreview): StepPreview {
  return preview.would === 'fail' ? preview : {step: preview.step, would: 'change'};
}

/** The counts of a dry run, in the form of a real run's counts. */
export function previewCounts(previews: readonly StepPreview[]): RunCounts {
  const count = (would: StepPreview['would']): number => previews.filter((preview) => preview.would === would).length;
  return {
    changed: count('change') + count('later'),
    unchanged: count('nothing'),
    failed: count('fail'),
    unknown: 0,
    skipped: 0,
  };
}

function previewLines({step, would, diff, why}: StepPreview, language: Language): readonly string[] {
  const mark = would === 'fail' ? '✖' : '~';
  const detail = would === 'later' ? runText(language, 'seenLater', {why: why ?? ''}) : (why ?? diff ?? '');
  const text = translate(detail, language).trimEnd();
  return [
    `   ${mark} ${step.on.padEnd(10)} ${translate(step.title, language)}`,
    ...(text === '' ? [] : text.split('\n').map((line) => `       ${line}`)),
  ];
}

function stageText(plan: Plan, stage: Stage, language: Language): string {
  const steps = plan.steps.filter((step) => step.stage === stage.id);
  const hosts = [...new Set(steps.map((step) => step.on))].join(' ');
  const rolling = stage.mode === 'rolling' ? `, ${runText(language, 'rolling')}` : '';
  const title = padTo(translate(stage.title, language), 44);
  return `  ${padTo(phaseLabel(stage, language), 9)}${title} ${hosts}${rolling} (${steps.length})`;
}

function phaseLabel(stage: Stage, language: Language): string {
  return stage.phase === undefined ? '' : `${runText(language, 'phase', {number: stage.phase})}  `;
}

export function noteText(note: Finding, language: Language): string {
  return `${runText(language, `level.${note.level}`)}: ${findingText(note, language)}`;
}

/** Merges previews that are identical on many hosts. */
function folded(previews: readonly StepPreview[]): readonly StepPreview[] {
  const groups = Map.groupBy(previews, ({step, would, diff, why}) => [step.title, would, diff, why].join());
  return [...groups.values()].flatMap((same) =>
    same
      .slice(0, 1)
      .map((first) => ({...first, step: {...first.step, on: compressHostlist(same.map(({step}) => step.on))}})),
  );
}
