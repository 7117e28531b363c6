// Tab completion for the console's `:` command line.

import {services} from '../../../base/core/service.ts';
import type {Completion} from '../../state/console-deps.ts';
import type {ConsoleSummary} from '../../state/summaries.ts';
import {nextWords} from '../next-words.ts';
import {commandTree, firstWords} from './command-line.ts';

/** Typing another letter narrows a longer list. */
const maxCandidates = 60;

export function completeLine(line: string, summary: ConsoleSummary): Completion {
  const words = line.trimStart().split(/\s+/);
  const last = words.at(-1) ?? '';
  const before = words.slice(0, -1);
  const candidates = candidatesAfter(before, last, summary).filter((word) => word.startsWith(last));
  const stem = line.slice(0, line.length - last.length);
  const [only] = candidates;
  if (only === undefined) return {text: line, candidates: []};
  if (candidates.length === 1) return {text: `${stem}${only} `, candidates: []};
  return {text: `${stem}${commonPrefix(candidates)}`, candidates: candidates.slice(0, maxCandidates)};
}

/** The candidates for the next word. The first word may also be the name of a page, a service or a controller. */
function candidatesAfter(before: readonly string[], last: string, summary: ConsoleSummary): readonly string[] {
  const program = commandTree(() => undefined);
  const [first] = before;
  if (first === undefined) return firstWords(program, summary);
  if (first === 'service') return services;
  if (first === 'controller') return summary.controllers;
  if (program.commands.every((command) => command.name() !== first)) return [];
  return nextWords(program, before, last, summary).filter((word) => !confirmationOptions.has(word));
}

/** These options are not offered, because the console always shows the plan and asks for confirmation. */
const confirmationOptions: ReadonlySet<string> = new Set(['--yes', '--confirm', '--reason', '--dry-run']);

function commonPrefix(args: readonly string[]): string {
  return args.reduce((start, word) => {
    let length = 0;
    while (length < start.length && start[length] === word[length]) length += 1;
    return start.slice(0, length);
  });
}
