// Test support for the Galera judges: three servers of one cluster that can be changed individually.

import type {GaleraFacts} from '../../../src/base/core/facts/galera.ts';
import type {HostName} from '../../../src/base/core/service.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import type {ClusterConfig} from '../../../src/engine/config/schema.ts';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {at, codesOf, configOf, galera, galeraStatus, healthy, seen, withHost} from './readings.ts';

export const config = configOf();
export const all: readonly HostName[] = ['server1', 'server2', 'server3'];

type Fields = Readonly<Record<string, string>>;
type Change = {readonly status?: Fields; readonly variables?: Fields; readonly facts?: Partial<GaleraFacts>};

/** Three Synced members with the given changes, read `later` milliseconds after the first snapshot. */
export function members(changes: Readonly<Record<HostName, Change>> = {}, later = 0): Snapshot {
  const readings = all.map((host) => {
    const {status = {}, variables = {}, facts = {}} = changes[host] ?? {};
    const plain = galera(config, galeraStatus(config, all, status));
    return [host, seen({...plain, variables: {...plain.variables, ...variables}, ...facts}, at + later)];
  });
  return {...withHost(healthy(config), 'mariadb', Object.fromEntries(readings)), at: at + later};
}

export function verdict(snapshot: Snapshot, history: readonly Snapshot[] = [], given: ClusterConfig = config) {
  const judgement = judge({snapshot, config: given, history});
  const params = (code: string) => judgement.findings.find((finding) => finding.code === code)?.params;
  return {judgement, params, mariadb: judgement.services.mariadb, codes: codesOf(judgement)};
}
