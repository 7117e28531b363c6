// Decides which buttons apply to a controller or a compute node. While its state is unknown, all are offered.

import type {FindingLevel} from '../../../src/base/core/level.ts';
import type {Status} from '../../shared/api/status.ts';

/** A state of sinfo in which nothing is left to resume. A flag may follow, except `*` for a node that is unresponsive. */
const inService = /^(idle|mixed|allocated|completing|planned|reserved)[^*]*$/;

export function nodeModes(state: string | undefined): readonly ('drain' | 'resume' | 'reboot')[] {
  if (state?.startsWith('drain')) return ['resume', 'reboot'];
  return inService.test(state ?? '') ? ['drain', 'reboot'] : ['drain', 'resume', 'reboot'];
}

export function nodeLevel(state: string | undefined): FindingLevel {
  if (state === undefined) return 'unknown';
  if (/^(down|fail|inval)|\*/.test(state)) return 'critical';
  return inService.test(state) ? 'ok' : 'warning';
}

/** Ending maintenance also starts the services, so it stays available after a run that was interrupted. */
export function maintenanceModes({services}: Status, host: string): readonly ('on' | 'off')[] {
  const maintenance = services['keepalived']?.controllers[host]?.facts['maintenance'];
  const verdicts = Object.values(services).map(({controllers}) => controllers[host]?.verdict ?? 'none');
  const isHealthy = verdicts.every((verdict) => verdict === 'ok' || verdict === 'none');
  if (typeof maintenance === 'string') return ['off'];
  return maintenance === null && isHealthy ? ['on'] : ['on', 'off'];
}
