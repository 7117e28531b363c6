// The status of one service. It includes that service's user checks, so that it is not ok while users cannot work.

import {sortFindings} from '../../base/core/finding.ts';
import {worstLevel} from '../../base/core/level.ts';
import type {ServiceId} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {type UserCheckName, userCheckNames} from '../../base/core/user-checks.ts';
import type {Judgement} from '../../base/core/verdict.ts';
import type {JudgeInput} from '../../probes/judge-types.ts';
import {probesForService} from '../../probes/services.ts';
import type {CollectDeps} from './collect.ts';
import {judge} from './judge.ts';
import {type JudgedSnapshot, readTwice} from './read-twice.ts';
import {checkMeanings} from './user-checks/checks.ts';
import {userCheckFindings} from './user-checks/findings.ts';

/** `startedAt` is as for `readTwice`. */
export async function readOneService(
  service: ServiceId,
  deps: CollectDeps,
  signal: AbortSignal,
  startedAt: number,
): Promise<JudgedSnapshot> {
  if (service === 'host' || checksOf(service).length === 0)
    return readTwice(probesForService(service), deps, signal, startedAt);
  // The host probe reads the results of the user checks.
  const {judgement, snapshot} = await readTwice(
    [...probesForService(service), 'host'],
    {...deps, judge: (input) => judgeOneService(service, input)},
    signal,
    startedAt,
  );
  return {judgement, snapshot: withoutHostProbe(snapshot)};
}

/** Only the user checks are taken from the host probe. A full disk must not make every service report a problem. */
export function judgeOneService(service: ServiceId, input: JudgeInput): Judgement {
  const judgement = judge({
    ...input,
    snapshot: withoutHostProbe(input.snapshot),
    history: input.history.map(withoutHostProbe),
  });
  const failures = userCheckFindings(input, judgement.findings, checksOf(service));
  return {
    ...judgement,
    level: worstLevel([judgement.level, ...failures.map(({level}) => level)]),
    findings: sortFindings([...judgement.findings, ...failures]),
  };
}

function checksOf(service: ServiceId): readonly UserCheckName[] {
  return userCheckNames.filter((name) => checkMeanings[name].services[0] === service);
}

function withoutHostProbe(snapshot: Snapshot): Snapshot {
  return {...snapshot, hosts: {...snapshot.hosts, host: {}}};
}
