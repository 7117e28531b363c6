// Combines a service's cells and findings into its level and verdict.

import type {Finding} from '../base/core/finding.ts';
import type {CellLevel, Level} from '../base/core/level.ts';
import {worstLevel} from '../base/core/level.ts';
import type {Message} from '../base/core/message.ts';
import type {HostName} from '../base/core/service.ts';
import type {Cell} from '../base/core/verdict.ts';
import {word} from '../base/text/cells.ts';
import type {ServiceJudgement} from './judge-types.ts';

/** Returns the worst level among the findings about one host. `info` findings do not count. */
export function worstLevelOn(findings: readonly Finding[], host: HostName): Level {
  return worstLevel(findings.filter((finding) => finding.where === host).map((finding) => finding.level));
}

type JudgementInput = {
  readonly cells: Readonly<Record<HostName, Cell>>;
  readonly findings: readonly Finding[];
  readonly line: Message;
  readonly tolerance: number | null;
  readonly facts: Readonly<Record<string, string | number | boolean | null>>;
};

/**
 * Builds a judge's result. The level is `none` if the service has no findings and no controller has a reading of it.
 */
export function serviceJudgement(input: JudgementInput): ServiceJudgement {
  const cells = Object.values(input.cells);
  const level = serviceLevel(cells, input.findings);
  const {findings, line, tolerance, facts, cells: controllers} = input;
  return {verdict: {level, line, tolerance: level === 'none' ? null : tolerance, controllers, facts}, findings};
}

function serviceLevel(cells: readonly Cell[], findings: readonly Finding[]): CellLevel {
  if (cells.every((cell) => cell.level === 'none') && findings.length === 0) return 'none';
  return worstLevel([...cells.map((cell) => cell.level), ...findings.map((finding) => finding.level)]);
}

/** The summary line of a service that has no readings: not deployed, disabled or not queried. */
export function inactiveServiceLine(cells: Readonly<Record<HostName, Cell>>): Message {
  const words = new Set(Object.values(cells).map((cell) => cell.word.en));
  if (words.has(word('not-deployed').en)) return word('not-deployed');
  return words.has(word('off').en) ? word('off') : word('not-asked');
}
