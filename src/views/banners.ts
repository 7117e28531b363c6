// The banners above the matrix: maintenance, the cluster lock, pending restarts and leftovers of a drill.

import type {Finding} from '../base/core/finding.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import {findingSentence} from './kit/finding-rows.ts';
import {type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {widthOf} from './kit/text-width.ts';

/** Findings that result from an operator's action and are easily forgotten. They get a banner, in this order. */
const bannerCodes = ['DrillResidue', 'VipMaintenance', 'OperationLockHeld', 'RestartPending'] as const;

/** At most two lines. Further banners are only counted, because they are also listed as findings. */
export function bannerRows({judgement}: ConsoleState, style: Style, width: number): readonly Row[] {
  const found = bannerCodes.flatMap((code) => (judgement?.findings ?? []).filter((finding) => finding.code === code));
  const [first, second, ...others] = found;
  if (first === undefined) return [];
  const more = others.length === 0 ? '' : `  ${style.text('banner.more', {count: others.length})}`;
  if (second === undefined) return [bannerRow(first, '', style, width)];
  return [bannerRow(first, '', style, width), bannerRow(second, more, style, width)];
}

function bannerRow(finding: Finding, more: string, style: Style, width: number): Row {
  const tone = finding.level === 'info' ? 'accent' : 'operate';
  const sign = finding.level === 'info' ? style.glyphs.running : style.glyphs.level.warning;
  const text = `${sign} ${findingSentence(finding, style)}${more}`;
  return [span(` ${text}${' '.repeat(Math.max(0, width - widthOf(text) - 1))}`, tone)];
}
