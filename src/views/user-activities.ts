// The first line of the overview: whether users can log in, submit and run jobs, and store files.

import {activityEntries} from '../base/core/user-checks.ts';
import type {ConsoleState} from '../terminal/state/console-state.ts';
import {fitRow, type Row, span} from './kit/row.ts';
import type {Style} from './kit/style.ts';
import {toneOfLevel} from './kit/theme.ts';

export function userActivityRows({judgement}: ConsoleState, style: Style, width: number): readonly Row[] {
  if (judgement?.users === undefined) return [];
  const activities = activityEntries(judgement.users).map(([activity, level]) =>
    span(`  ${style.glyphs.level[level]} ${style.text(`activity.${activity}`)}`, toneOfLevel(level)),
  );
  return [fitRow([span(`   ${style.text('activity.title')}`, 'dim'), ...activities], width, style)];
}
