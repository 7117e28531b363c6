// Builds the findings of `doctor`.

import {asFinding, type Finding, type FindingArgs, type FindingCode} from '../../base/core/finding.ts';
import type {FindingLevel} from '../../base/core/level.ts';
import type {Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';

export function hostFinding<Code extends FindingCode>(
  code: Code,
  level: FindingLevel,
  where: HostName,
  ...[params]: FindingArgs<Code>
): Finding {
  return asFinding({code, level, where, service: 'host', params: params ?? {}});
}

/** A check without a measurement must not look as if it had passed. */
export function notChecked(where: HostName, why: Text): Finding {
  return hostFinding('DoctorNotChecked', 'unknown', where, {why});
}
