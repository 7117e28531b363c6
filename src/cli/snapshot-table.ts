// Prints the result of `backup list` as a table.

import {type Language, translate} from '../core/message.ts';
import type {RunProgress} from '../core/run-progress.ts';
import {runText} from '../text/commands.ts';
import type {RunSummary} from './run/follow-run.ts';
import {tableLines} from './run/plan-text.ts';

/** A run keeps only this many lines of a step's output. */
const maxRows = 8;

export function snapshotTable(language: Language): RunSummary {
  return {replacesLog: true, json: () => ({}), text: (progress) => tableText(progress, language)};
}

function tableText({started, steps, finished}: RunProgress, language: Language): string {
  if (finished?.result !== 'done') return '';
  const output = translate(steps[started?.plan.steps.at(-1)?.id ?? '']?.saw ?? '', language);
  const rows = [...output.matchAll(/^([0-9a-f]+) {2}(\S+ \S+)( {2}partial)?$/gm)].map(
    ([, id = '', time = '', partial]) => [
      id,
      time,
      runText(language, partial ? 'snapshots.partial' : 'snapshots.whole'),
    ],
  );
  if (rows.length === 0) return `${runText(language, 'snapshots.none')}\n`;
  const head = (['id', 'time', 'content'] as const).map((column) => runText(language, `snapshots.${column}`));
  const more = output.split('\n').length >= maxRows ? [runText(language, 'snapshots.more')] : [];
  return `${[...tableLines({head, rows}), ...more].join('\n')}\n`;
}
