// Builds findings that several actions use in refusals and plan notes.

import {asFinding, type Finding, type FindingCode, type FindingParams} from '../base/core/finding.ts';
import type {Reading} from '../base/core/reading.ts';
import type {ServiceId} from '../base/core/service.ts';
import type {Snapshot} from '../base/core/snapshot.ts';

export function criticalFinding<Code extends FindingCode>(
  code: Code,
  params: FindingParams<Code>,
  where: Finding['where'] = 'cluster',
): Finding {
  return asFinding({code, level: 'critical', where, params});
}

/** A note for plans that have never been run to completion on real services (docs/limitations.md). */
export const notTriedYet: Finding = {code: 'NotTriedYet', level: 'warning', where: 'cluster', params: {}};

/**
 * A finding for each controller on which the service could not be read. While there is one, a refusal must not claim
 * that no controller has or does something.
 */
export function unreadControllerFindings(snapshot: Snapshot, service: ServiceId): readonly Finding[] {
  return Object.entries<Reading<unknown>>(snapshot.hosts[service]).flatMap(([where, reading]): readonly Finding[] =>
    reading.kind === 'lost'
      ? [{code: 'ReadingLost', level: 'unknown', where, service, params: {service, error: reading.error.what}}]
      : [],
  );
}
