// Reads the identity of running hosts, and remembers it on this host for the day on which one of them hangs
// (docs/operate/power.md).

import {mkdir} from 'node:fs/promises';
import {dirname, join} from 'node:path';
import {isRecord, jsonOrUndefined} from '../../base/core/json.ts';
import {identityOf, type MachineIdentity} from '../../base/core/machine-identity.ts';
import {isDeepEqual} from '../../base/core/plan-equality.ts';
import type {HostName} from '../../base/core/service.ts';
import {writeDurably} from '../../base/system/write-durably.ts';
import type {HostInspector} from '../transport/host.ts';
import {readOptional} from '../transport/read-optional.ts';

export type HostIdentities = Readonly<Record<HostName, MachineIdentity>>;

/** The chassis serial number is left out, because the nodes of one enclosure share it. */
const firmwareFiles = ['product_uuid', 'product_serial', 'board_serial'].map((name) => `/sys/class/dmi/id/${name}`);

/** Empty for a machine without SMBIOS. */
export async function readHostIdentity(inspector: HostInspector, signal: AbortSignal): Promise<MachineIdentity> {
  const {stdout} = await inspector.inspect(['cat', ...firmwareFiles], {timeoutMs: 5000}, signal);
  return identityOf(stdout.split('\n'));
}

export function identitiesPath(state: string, cluster: string): string {
  return join(state, 'host-identities', `${encodeURIComponent(cluster)}.json`);
}

/** Stores what was just read, and returns it with the earlier records of the other hosts. A damaged file is replaced. */
export async function rememberIdentities(path: string, fresh: HostIdentities): Promise<HostIdentities> {
  const stored = parseIdentities((await readOptional(path)) ?? '');
  const hosts = Object.fromEntries(Object.entries({...stored, ...fresh}).filter(([, values]) => values.length > 0));
  if (isDeepEqual(hosts, stored)) return hosts;
  await mkdir(dirname(path), {recursive: true, mode: 0o700});
  await writeDurably(path, JSON.stringify({schema: 1, hosts}));
  return hosts;
}

function parseIdentities(text: string): HostIdentities {
  const stored = jsonOrUndefined(text);
  const hosts = isRecord(stored) && stored['schema'] === 1 && isRecord(stored['hosts']) ? stored['hosts'] : {};
  return Object.fromEntries(Object.entries(hosts).map(([host, values]) => [host, identityOf([values].flat())]));
}
