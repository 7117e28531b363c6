// Builds the `when` of a finding's record, for a finding that does not affect its service's summary or fault tolerance.
// The portal's pages load the records, so a condition may import only code that also runs in a browser.

import type {Condition, Occurrence} from '../base/core/finding-record.ts';
import type {HostName, ServiceId} from '../base/core/service.ts';
import {type PerHostFacts, readingOf} from '../base/core/snapshot.ts';
import type {JudgeInput} from './judge-types.ts';

/** Tests each controller whose probe succeeded. The service's judge reports the others. */
export function onEachController<Id extends ServiceId, Values>(
  service: Id,
  test: (facts: PerHostFacts[Id], host: HostName, input: JudgeInput) => Occurrence<Values> | undefined,
): Condition<JudgeInput, Values> {
  const occurrences = (input: JudgeInput) =>
    input.config.nodes.controllers.flatMap(({hostname}) => {
      const reading = readingOf(input.snapshot, service, hostname);
      const occurrence = reading.kind === 'seen' ? test(reading.value, hostname, input) : undefined;
      return occurrence === undefined ? [] : [{...occurrence, where: hostname}];
    });
  return {service, occurrences};
}

export function onCluster<Values>(
  service: ServiceId,
  test: (input: JudgeInput) => Occurrence<Values> | undefined,
): Condition<JudgeInput, Values> {
  const occurrences = (input: JudgeInput) => {
    const occurrence = test(input);
    return occurrence === undefined ? [] : [{...occurrence, where: 'cluster'}];
  };
  return {service, occurrences};
}
