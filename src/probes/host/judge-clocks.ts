// Judges the controllers' clocks. slurmctld compares wall clocks to prevent two active controllers.

import type {Finding} from '../../base/core/finding.ts';
import type {HostName} from '../../base/core/service.ts';
import {readingOf} from '../../base/core/snapshot.ts';
import type {JudgeInput} from '../judge-types.ts';

type Clock = {readonly host: HostName; readonly offsetMs: number};

export function clockFindings(input: JudgeInput): readonly Finding[] {
  return [...skewFindings(input), ...ownClockFindings(input), ...synchronisationFindings(input)];
}

function controllerClocks({snapshot, config}: JudgeInput): readonly Clock[] {
  return config.nodes.controllers.flatMap(({hostname}): readonly Clock[] => {
    const reading = readingOf(snapshot, 'host', hostname);
    if (reading.kind !== 'seen' || reading.value.clockOffsetMs === null) return [];
    return [{host: hostname, offsetMs: reading.value.clockOffsetMs}];
  });
}

/** Compares the controllers with each other, so that a wrong clock on the console's host blames no controller. */
function skewFindings(input: JudgeInput): readonly Finding[] {
  const sorted = [...controllerClocks(input)].sort((a, b) => a.offsetMs - b.offsetMs);
  const first = sorted[0];
  const last = sorted.at(-1);
  const middle = sorted[Math.floor(sorted.length / 2)];
  if (first === undefined || last === undefined || middle === undefined) return [];
  const spread = last.offsetMs - first.offsetMs;
  const {clock_skew_warning_ms, clock_skew_critical_ms} = input.config.thresholds;
  if (spread < clock_skew_warning_ms) return [];
  const outlier = middle.offsetMs - first.offsetMs > last.offsetMs - middle.offsetMs ? first : last;
  return [
    {
      code: 'ClockSkew',
      level: spread >= clock_skew_critical_ms ? 'critical' : 'warning',
      where: outlier.host,
      service: 'host',
      params: {ms: Math.round(spread)},
      evidence: {command: 'date', raw: sorted.map((clock) => `${clock.host} ${clock.offsetMs} ms`).join('\n')},
    },
  ];
}

/** If every controller differs from the local clock, the local clock is wrong. This only distorts displayed ages. */
function ownClockFindings(input: JudgeInput): readonly Finding[] {
  const offsets = controllerClocks(input).map((clock) => clock.offsetMs);
  const nearest = Math.min(...offsets.map((offset) => Math.abs(offset)));
  if (offsets.length < 2 || nearest < input.config.thresholds.clock_skew_warning_ms) return [];
  return [
    {code: 'OwnClockDiffers', level: 'info', where: 'cluster', service: 'host', params: {ms: Math.round(nearest)}},
  ];
}

/** In a lab, the machines share the host's clock and chrony does not adjust it. */
function synchronisationFindings({snapshot, config}: JudgeInput): readonly Finding[] {
  if (config.lab) return [];
  return config.nodes.controllers.flatMap(({hostname}): readonly Finding[] => {
    const reading = readingOf(snapshot, 'host', hostname);
    if (reading.kind !== 'seen' || reading.value.timeSynchronised !== false) return [];
    return [
      {code: 'TimeNotSynchronised', level: 'warning', where: hostname, service: 'host', params: {}, remedy: 'start'},
    ];
  });
}
