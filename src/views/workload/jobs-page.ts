// The list of jobs: the queue, or the finished jobs in the accounting.

import type {Job} from '../../base/core/job.ts';
import {memoizeByObject} from '../../base/core/memoize.ts';
import {formatCount} from '../../base/core/quantity.ts';
import {taskCount} from '../../base/core/slurm-job.ts';
import type {ListedJob} from '../../base/core/workload.ts';
import {jobColumns} from '../../base/text/workload-columns.ts';
import {indexOfItem} from '../../terminal/state/cursor.ts';
import type {JobsLayer} from '../../terminal/state/layers.ts';
import {readingFor} from '../../terminal/state/workload.ts';
import {jobKey, listedJobs} from '../../terminal/state/workload-items.ts';
import {span} from '../kit/row.ts';
import type {Style} from '../kit/style.ts';
import type {Tone} from '../kit/theme.ts';
import type {Page, PageContext} from '../page.ts';
import {emptyRow, listRows, statusRow, tabsRow, troubleRows} from './frame.ts';

export function jobsPage(context: PageContext, layer: JobsLayer): Page {
  const {state, style, size} = context;
  const {last, error} = readingFor(state, layer);
  const top = [tabsRow(context, layer), ...troubleRows(context, layer)];
  if (last === null) return {rows: top, items: [], last: 0};
  const {all, shown, keys} = listedJobs(state, layer);
  const index = indexOfItem(layer.cursor, keys);
  const counts = [span(countsText(shown, layer, style))];
  const head = [...top, statusRow(context, counts, {index, count: keys.length, selected: layer.marked.size})];
  if (shown.length === 0) return {rows: [...head, emptyRow(context, all.length > 0)], items: keys, last: 0};
  const list = listRows<ListedJob>(context, {
    items: shown,
    index,
    height: size.height - head.length,
    columns: jobColumns,
    isMarked: (job) => layer.marked.has(jobKey(job)),
    toneOf: (job) => (error === null ? jobTone(job) : 'dim'),
  });
  return {rows: [...head, ...list], items: keys, last: 0};
}

export function jobTone({phase, state}: Job): Tone {
  if (phase !== 'ended') return phase === 'running' ? 'plain' : 'info';
  return state === 'COMPLETED' || state === 'CANCELLED' ? 'dim' : 'removed';
}

const countJobs = memoizeByObject((jobs: readonly Job[]) => {
  const counts = {running: 0, waiting: 0, ended: 0, completed: 0};
  for (const {id, phase, state} of jobs) {
    counts[phase] += phase === 'waiting' ? taskCount(id) : 1;
    if (state === 'COMPLETED') counts.completed += 1;
  }
  return counts;
});

function countsText(jobs: readonly Job[], {days}: JobsLayer, style: Style): string {
  const {running, waiting, ended, completed} = countJobs(jobs);
  if (days !== null)
    return style.text('jobs.finished-counts', {
      days,
      count: formatCount(ended),
      failed: formatCount(ended - completed),
    });
  return style.text('jobs.counts', {
    running: formatCount(running),
    waiting: formatCount(waiting),
    ended: formatCount(ended),
  });
}
