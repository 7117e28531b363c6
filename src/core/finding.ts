// A Finding: one judged fact with a stable code, a level, its proof and its remedy. Its text comes from the message catalogue.

import type {FindingMessages} from '../text/findings.ts';
import {compareLevels, type FindingLevel} from './level.ts';
import type {Params} from './message.ts';
import type {Holes} from './message-catalogue.ts';
import type {Instant} from './reading.ts';
import type {HostName, ServiceId} from './service.ts';

export type {CellLevel, FindingLevel, Level} from './level.ts'; // FORWARD
export {compareLevels, exitCodeOf, levels, rollUp} from './level.ts'; // FORWARD

/** What was asked and what came back, so that nobody has to believe a verdict. */
export type Evidence = {
  /** Command line or query as sent. */
  readonly command: string;
  /** Raw output, already free of terminal escapes, cut to a few kilobytes. */
  readonly raw: string;
  readonly at?: Instant;
};

/** Stable, CamelCase: `GaleraSplitBrain`, `VipDuplicate`. Audit and acknowledgement key off it. Each has a message. */
export type FindingCode = keyof FindingMessages;

type OpenHoles<Code extends FindingCode, Given> = Exclude<Holes<FindingMessages[Code]['en']>, 'host' | Given>;

/** Fills the holes of the code's message; `{host}` is always `where`. `Given`: those that a maker of findings fills itself. */
export type FindingParams<Code extends FindingCode, Given = never> = Params &
  Readonly<Record<OpenHoles<Code, Given>, Params[string]>>;

/** The same as a last argument, which may be left out where there is no hole. */
export type FindingArgs<Code extends FindingCode, Given = never> = [OpenHoles<Code, Given>] extends [never]
  ? [params?: Params]
  : [params: FindingParams<Code, Given>];

/** The codes whose messages need no more than these. */
export type CodeWith<Given> = {
  [Code in FindingCode]: [OpenHoles<Code, Given>] extends [never] ? Code : never;
}[FindingCode];

/** A code with what its message needs. */
export type Statement<Given = never> = {
  [Code in FindingCode]: {readonly code: Code; readonly params: FindingParams<Code, Given>};
}[FindingCode];

export type Finding = Statement & Circumstances;

type Circumstances = {
  readonly level: FindingLevel;
  readonly where: HostName | 'cluster';
  readonly service?: ServiceId;
  readonly evidence?: Evidence;
  /** Id of the action or command that helps. */
  readonly remedy?: string;
  /** Set only where the finding refuses an action and may be overridden by `--override CODE[:HOST]`. */
  readonly overridable?: boolean;
  /** Id of the incident that it stands for. */
  readonly heads?: string;
  /** Id of the incident that explains it. */
  readonly follows?: string;
};

/** Takes the holes for filled: in a maker whose own arguments have been held to the code, and for what was stored. */
export function asFinding(finding: {readonly code: string; readonly params: Params} & Circumstances): Finding {
  return finding as Finding;
}

/** Worst first, then by code and place, so that the same state always lists the same. */
export function sortFindings(findings: readonly Finding[]): readonly Finding[] {
  return [...findings].sort(
    (a, b) => compareLevels(a.level, b.level) || a.code.localeCompare(b.code) || a.where.localeCompare(b.where),
  );
}

/** What makes two findings of two moments the same one: code, place, and which of several things there it is about. */
export function keyOf({code, where, params}: Pick<Finding, 'code' | 'where' | 'params'>): string {
  const about =
    params['service'] ?? params['name'] ?? params['path'] ?? (code.startsWith('Unit') ? params['unit'] : undefined);
  return about === undefined ? `${code}@${where}` : `${code}@${where}:${about}`;
}

/**
 * `--override CODE:HOST`, or `CODE` alone where the finding is about the whole cluster. What is said of one controller counts for that
 * one: another may fall silent between two looks, and nobody has vouched for it.
 */
export function isOverridden({code, where, overridable}: Finding, overrides: readonly string[]): boolean {
  if (overridable !== true) return false;
  return overrides.includes(`${code}:${where}`) || (where === 'cluster' && overrides.includes(code));
}

export type Overridden = {
  /** What still stands against it. */
  readonly blockers: readonly Finding[];
  /** What was taken upon by an override; the plan repeats it as a warning. */
  readonly accepted: readonly Finding[];
};

export function applyOverrides(findings: readonly Finding[], overrides: readonly string[]): Overridden {
  const accepted = findings.filter((finding) => isOverridden(finding, overrides));
  return {blockers: findings.filter((finding) => !accepted.includes(finding)), accepted};
}

/** A remedy is an action's id, a command of ours with its words, or a command of the system's as it stands. */
export function remedyCommand(remedy: string): string {
  return remedy.includes(' ') && !/^(bootstrap-galera|drill|maintenance|runs) /.test(remedy)
    ? remedy
    : `hpcha-tui ${remedy}`;
}
