// The flags of `lab chaos`, and the schedule that they select.

import {HpchaError} from '../../base/core/error.ts';
import {partialSchedule, randomSchedule} from './random-schedule.ts';
import {SCENARIO_NAMES, type ScenarioName, scenarioSchedule} from './scenarios.ts';
import type {Schedule} from './schedule.ts';

const DEFAULT_MINUTES = 10;

export type ChaosOptions = {
  readonly seed: number | undefined;
  readonly minutes: number | undefined;
  readonly scenario: ScenarioName | undefined;
  /** The numbers of the episodes to replay. */
  readonly only: readonly number[] | undefined;
  /** Another hpcha-tui, for a cluster that another version deployed. */
  readonly program: string | undefined;
};

export function parseChaosOptions(values: ReadonlyMap<string, string>): ChaosOptions {
  const selectors = ['minutes', 'scenario', 'only'].filter((flag) => values.has(flag));
  if (selectors.length > 1) throw usage(`--${selectors.join(' and --')} cannot be combined`);
  if (values.has('only') && !values.has('seed')) throw usage('--only needs the --seed whose episodes it replays');
  const parsed = <T>(flag: string, parse: (text: string) => T | undefined, expected: string): T | undefined => {
    const text = values.get(flag);
    const value = text === undefined ? undefined : parse(text);
    if (text !== undefined && value === undefined) throw usage(`--${flag} ${text}: ${expected} was expected`);
    return value;
  };
  const matching = (pattern: RegExp) => (text: string) => (pattern.test(text) ? Number(text) : undefined);
  return {
    seed: parsed('seed', matching(/^\d{1,15}$/), 'a whole number'),
    minutes: parsed('minutes', matching(/^[1-9]\d{0,2}$/), 'a number from 1 to 999'),
    scenario: parsed(
      'scenario',
      (text) => SCENARIO_NAMES.find((name) => name === text),
      `one of ${SCENARIO_NAMES.join(', ')}`,
    ),
    only: parsed('only', parseEpisodeNumbers, 'a list of episodes such as 2,5-7'),
    program: values.get('program'),
  };
}

function parseEpisodeNumbers(text: string): readonly number[] | undefined {
  const numbers: number[] = [];
  for (const part of text.split(',')) {
    const [, first, last = first] = /^([1-9]\d{0,3})(?:-([1-9]\d{0,3}))?$/.exec(part) ?? [];
    if (first === undefined || Number(last) < Number(first)) return undefined;
    for (let number = Number(first); number <= Number(last); number += 1) numbers.push(number);
  }
  return numbers;
}

export function scheduleOf({scenario, only, minutes = DEFAULT_MINUTES}: ChaosOptions, seed: number): Schedule {
  if (scenario !== undefined) return scenarioSchedule(scenario, seed);
  return only === undefined ? randomSchedule(seed, minutes) : partialSchedule(seed, only);
}

function usage(what: string): HpchaError {
  return new HpchaError({code: 'usage', where: 'lab chaos', what, hint: 'see: hpcha-tui lab --help'});
}
