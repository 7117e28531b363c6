// Judges one service: first its judge, then the conditions that the records of findings have for it.

import {asFinding} from '../../base/core/finding.ts';
import {worstLevel} from '../../base/core/level.ts';
import type {HostName, ServiceId} from '../../base/core/service.ts';
import type {Cell} from '../../base/core/verdict.ts';
import type {JudgeInput, ServiceJudgement} from '../../probes/judge-types.ts';
import {worstLevelOn} from '../../probes/service-judgement.ts';
import {watchedServices} from '../../probes/services.ts';
import {catalogue} from '../findings/catalogue.ts';

const conditions = Object.entries(catalogue).flatMap(([code, {when}]) => (when === undefined ? [] : [{code, ...when}]));

export function judgeService(service: ServiceId, input: JudgeInput): ServiceJudgement {
  const {verdict, findings} = watchedServices[service].judge(input);
  if (verdict.level === 'none') return {verdict, findings};
  const raised = conditions
    .filter((condition) => condition.service === service)
    .flatMap(({code, occurrences}) => occurrences(input).map((each) => asFinding({code, service, ...each})));
  const cells = Object.entries(verdict.controllers).map(([host, cell]): [HostName, Cell] => [
    host,
    cell.level === 'none' ? cell : {...cell, level: worstLevel([cell.level, worstLevelOn(raised, host)])},
  ]);
  const level = worstLevel([verdict.level, ...raised.map((each) => each.level)]);
  return {verdict: {...verdict, level, controllers: Object.fromEntries(cells)}, findings: [...findings, ...raised]};
}
