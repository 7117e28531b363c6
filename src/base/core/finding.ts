// A finding is one diagnosed fact with a stable code, a severity level, evidence and a remedy. Its text comes from the
// record of its code (finding-record.ts).

import type {FindingRecords} from '../../engine/findings/catalogue.ts';
import {compareLevels, type FindingLevel} from './level.ts';
import type {Params} from './message.ts';
import type {Placeholders} from './message-catalogue.ts';
import type {Instant} from './reading.ts';
import type {HostName, ServiceId} from './service.ts';

/** The command and its output, so that the operator can verify a finding. */
export type Evidence = {
  /** The command line or query as it was sent. */
  readonly command: string;
  /** The raw output without terminal escape sequences, truncated to a few kilobytes. */
  readonly raw: string;
  readonly at?: Instant;
};

/**
 * A stable CamelCase code such as `GaleraSplitBrain` or `VipDuplicate`. The audit log and acknowledgements refer to it,
 * and each code has a message.
 */
export type FindingCode = keyof FindingRecords;

type OpenPlaceholders<Code extends FindingCode, Given> = Exclude<
  Placeholders<FindingRecords[Code]['en']>,
  'host' | Given
>;

/**
 * The values for the placeholders of the code's message. `{host}` is always filled from `where`. `Given` names the
 * placeholders that a helper function fills itself.
 */
export type FindingParams<Code extends FindingCode, Given = never> = Params &
  Readonly<Record<OpenPlaceholders<Code, Given>, Params[string]>>;

/** The same values as a last argument, which is optional if the message has no open placeholder. */
export type FindingArgs<Code extends FindingCode, Given = never> = [OpenPlaceholders<Code, Given>] extends [never]
  ? [params?: Params]
  : [params: FindingParams<Code, Given>];

/** The codes whose messages need only the placeholders in `Given`. */
export type CodeWith<Given> = {
  [Code in FindingCode]: [OpenPlaceholders<Code, Given>] extends [never] ? Code : never;
}[FindingCode];

/** A code together with the parameters that its message needs. */
export type FindingStatement<Given = never> = {
  [Code in FindingCode]: {readonly code: Code; readonly params: FindingParams<Code, Given>};
}[FindingCode];

export type Finding = FindingStatement & FindingContext;

type FindingContext = {
  readonly level: FindingLevel;
  readonly where: HostName | 'cluster';
  readonly service?: ServiceId;
  readonly evidence?: Evidence;
  /** The command that fixes the problem; see remedy.ts. */
  readonly remedy?: string;
  /** Set only if the finding blocks an action and `--override CODE[:HOST]` may override it. */
  readonly overridable?: boolean;
  /** The ID of the incident that this finding represents. */
  readonly heads?: string;
  /** The ID of the incident that caused this finding. */
  readonly follows?: string;
};

type UncheckedFinding = {readonly code: string; readonly params: Params} & FindingContext;

/**
 * Skips the type check of the parameters. Use it only for stored findings, and in helpers whose own arguments are
 * already checked against the code.
 */
export function asFinding(finding: UncheckedFinding): Finding {
  return finding as Finding;
}

/** Use this instead of a spread, for which the compiler would build and compare one new type per finding code. */
export function amendFinding(finding: Finding, changes: Partial<FindingContext>): Finding {
  const plain: UncheckedFinding = finding;
  return asFinding({...plain, ...changes});
}

export function withoutField(finding: Finding, field: 'evidence' | 'remedy' | 'overridable'): Finding {
  const plain: UncheckedFinding = finding;
  const {[field]: _removed, ...rest} = plain;
  return asFinding(rest);
}

/** Sorts by severity, then by code and host, so that the same state always gives the same order. */
export function sortFindings(findings: readonly Finding[]): readonly Finding[] {
  return [...findings].sort(
    (a, b) => compareLevels(a.level, b.level) || a.code.localeCompare(b.code) || a.where.localeCompare(b.where),
  );
}

/** Identifies a finding across snapshots by its code, its host and the object that it concerns. */
export function findingKey({code, where, params}: Pick<Finding, 'code' | 'where' | 'params'>): string {
  const subject =
    params['service'] ?? params['name'] ?? params['path'] ?? (code.startsWith('Unit') ? params['unit'] : undefined);
  return subject === undefined ? `${code}@${where}` : `${code}@${where}:${subject}`;
}

/**
 * An override is `CODE:HOST`, or only `CODE` for a finding about the whole cluster. It never extends to other hosts,
 * because another controller may become unreachable between two probes, and the operator has confirmed nothing about
 * that one.
 */
export function isOverridden({code, where, overridable}: Finding, overrides: readonly string[]): boolean {
  if (overridable !== true) return false;
  return overrides.includes(`${code}:${where}`) || (where === 'cluster' && overrides.includes(code));
}

export type OverrideResult = {
  /** The findings that still block the action. */
  readonly blockers: readonly Finding[];
  /** The findings that the operator overrode. The plan repeats them as warnings. */
  readonly accepted: readonly Finding[];
};

export function applyOverrides(findings: readonly Finding[], overrides: readonly string[]): OverrideResult {
  const accepted = findings.filter((finding) => isOverridden(finding, overrides));
  return {blockers: findings.filter((finding) => !accepted.includes(finding)), accepted};
}
