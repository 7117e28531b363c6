// Decides which probes to run again immediately after a line from a controller's change streams.

import * as z from 'zod';
import {jsonOrUndefined} from '../base/core/json.ts';
import type {HostName} from '../base/core/service.ts';
import {managedServices, serviceTable} from '../base/core/service.ts';
import type {PerClusterProbe, PerHostProbe} from '../base/core/snapshot.ts';

/**
 * `everything` means that the cluster's topology is changing (a member is suspected, the VIP moves): all probes run.
 */
export type Wake =
  | {readonly kind: 'everything'}
  | {
      readonly kind: 'probes';
      /** Probes to run again only on the controller that reported the change. */
      readonly here: readonly PerHostProbe[];
      /** Probes to run again on every controller, because the others observe the change too. */
      readonly everywhere: readonly PerHostProbe[];
      readonly cluster: readonly PerClusterProbe[];
    };

const everything: Wake = {kind: 'everything'};

function wakeProbes(
  here: readonly PerHostProbe[],
  everywhere: readonly PerHostProbe[],
  cluster: readonly PerClusterProbe[],
): Wake {
  return {kind: 'probes', here: ['host', ...here], everywhere, cluster};
}

function wakeOfUnit(unit: string): Wake {
  const name = unit.replace(/(@.*)?\.service$/, '').replace('valkey', 'redis');
  const ids = managedServices.filter((id) => serviceTable[id].units.includes(name));
  return wakeProbes(
    [],
    ids,
    ids.flatMap((id) => serviceTable[id].clusterProbe ?? []),
  );
}

const changeLineSchema = z.looseObject({
  /** journald writes non-text data as a list of byte values. */
  MESSAGE: z.union([z.string(), z.array(z.number()), z.null()]).optional(),
  UNIT: z.string().optional(),
  _SYSTEMD_UNIT: z.string().optional(),
});

/** Interprets a line of `unit-changes`. A line that cannot be parsed triggers all probes. */
export function wakeOfJournal(line: string): Wake {
  const json = jsonOrUndefined(line);
  const read = changeLineSchema.safeParse(json);
  if (!read.success) return everything;
  const {MESSAGE, UNIT, _SYSTEMD_UNIT: own} = read.data;
  const message = typeof MESSAGE === 'string' ? MESSAGE : '';
  if (/Entering [A-Z]+ STATE|suspecting node|New COMPONENT/.test(message)) return everything;
  return wakeOfUnit(UNIT ?? own ?? '');
}

/** Interprets a line of `address-changes`. A VIP change affects all hosts; any other change affects only its own. */
export function wakeOfAddress(line: string, vip: string): Wake {
  if (line.includes(`${vip}/`) || line.includes(`${vip} `)) return everything;
  return wakeProbes(['keepalived'], [], []);
}

/** Returns the keys of the poll tasks to run after a change on `host`. Undefined means all tasks. */
export function taskKeysToWake(wake: Wake, host: HostName, hosts: readonly HostName[]): readonly string[] | undefined {
  if (wake.kind === 'everything') return undefined;
  return [
    ...wake.here.map((probe) => `${probe}@${host}`),
    ...wake.everywhere.flatMap((probe) => hosts.map((one) => `${probe}@${one}`)),
    ...wake.cluster,
  ];
}
