// The failed steps of a run, and the Runner's summary of the current state.

import {concat, firstLine, type Text} from '../base/core/message.ts';
import type {HostName} from '../base/core/service.ts';
import {t} from '../base/text/phrases.ts';
import type {RunView, StepView} from '../terminal/state/run-view.ts';
import type {ListEntry} from './kit/list.ts';
import {type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {wrap} from './kit/text-width.ts';

export type RunStep = {readonly id: string; readonly on: HostName; readonly title: Text; readonly view: StepView};

export function stepsIn(run: RunView, wanted: (view: StepView) => boolean): readonly RunStep[] {
  return (run.plan?.steps ?? []).flatMap(({id, on, title}): readonly RunStep[] => {
    const view = run.steps[id];
    return view !== undefined && wanted(view) ? [{id, on, title, view}] : [];
  });
}

export function unsuccessfulSteps(run: RunView): readonly RunStep[] {
  return stepsIn(run, ({state}) => state === 'failed' || state === 'unknown');
}

/** A step that failed or has an unknown outcome, with the first line of what was observed. */
export function unsuccessfulStepRows(
  {on, title, view}: RunStep,
  style: Style,
  width: number,
  selected = false,
): readonly Row[] {
  const level = view.state === 'failed' ? 'critical' : 'unknown';
  const saw = wrap(style.read(firstLine(view.saw)), width - 6).slice(0, 2);
  return [
    [
      span(selected ? ` ${style.glyphs.cursor} ` : '   ', 'accent'),
      span(`${style.glyphs.level[level]} ${on}: ${style.read(title)}`, level),
    ],
    ...saw.filter((line) => line !== '').map((line): Row => [span(`     ${line}`)]),
  ];
}

/**
 * The failed steps and the summary of a finished run. They are list entries, so that they can be scrolled on a small
 * screen.
 */
export function endEntries(run: RunView, style: Style, width: number): readonly ListEntry[] {
  if (run.finished === null) return [];
  const bad = unsuccessfulSteps(run).map(
    (step): ListEntry => ({
      key: `bad:${step.id}`,
      rows: (selected) => unsuccessfulStepRows(step, style, width, selected),
    }),
  );
  const title: Row = [span(`   ${style.text('run.account')}`, 'strong')];
  const lines = summaryLines(run, style).flatMap((line) => wrap(line, width - 6));
  const facts = lines.map(
    (line, index): ListEntry => ({
      key: `fact:${index}`,
      rows: (selected) => [
        ...(index === 0 ? [title] : []),
        [span(selected ? ` ${style.glyphs.cursor} ` : '   ', 'accent'), span(line)],
      ],
    }),
  );
  return [...bad, ...facts];
}

/** The Runner's summary without the failed steps and their output, which are listed separately. */
function summaryLines(run: RunView, style: Style): readonly string[] {
  const account = unsuccessfulSteps(run).reduce(
    (text, {on, title, view}) => {
      const how = view.state === 'unknown' ? t('outcome unknown') : t('failed');
      return text.replace(style.read(concat`${on}: ${title}: ${how}: ${view.saw}`), () => '');
    },
    style.read(run.finished?.account ?? ''),
  );
  return account.split('\n').filter((line) => line.trim() !== '');
}
