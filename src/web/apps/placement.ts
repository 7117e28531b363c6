// Which nodes and partitions can run an app, by the lists that programs/apps/inventory.sh keeps on the volume.

import {readdir, readFile} from 'node:fs/promises';
import {join} from 'node:path';
import type {App} from '../../config/app-schema.ts';
import type {HostName} from '../../core/service.ts';
import {expandHosts} from '../../core/slurm-conf.ts';
import {appFolders} from '../../core/web/apps.ts';
import {runSlurm, slurmRefusal} from '../jobs/run-slurm.ts';
import {ifAbsent} from './catalogue.ts';
import type {Values} from './form.ts';
import type {AppUser} from './requests.ts';

export type NodeInventory = {
  /** Commands by name and images by path, of each node that has told them. */
  readonly nodes: ReadonlyMap<HostName, ReadonlySet<string>>;
  /** The default one first. */
  readonly partitions: ReadonlyMap<string, readonly HostName[]>;
};

export async function readNodeInventory({settings, run}: AppUser): Promise<NodeInventory> {
  const folder = appFolders(settings.files.mount).nodes;
  const marks = ((await readdir(folder).catch(ifAbsent)) ?? []).map((name) => name.split('@'));
  const nodes = new Map<HostName, ReadonlySet<string>>();
  for (const [hash, alike] of Map.groupBy(marks, ([, each]) => each)) {
    if (hash === undefined) continue;
    const has = new Set((await readFile(join(folder, hash), 'utf8')).split('\n'));
    for (const [host = ''] of alike) nodes.set(host, has);
  }
  const output = await runSlurm(run, 'sinfo', ['--noheader', '--format=%P %N']);
  if (output.code !== 0) throw slurmRefusal(output);
  const rows = [...output.stdout.matchAll(/^([^\s*]+)(\*?) (\S+)/gm)].sort(
    (a, b) => (b[2] ?? '').length - (a[2] ?? '').length,
  );
  return {nodes, partitions: new Map(rows.map(([, name = '', , hosts = '']) => [name, expandHosts(hosts)]))};
}

export function imagesOf({nodes}: NodeInventory): readonly string[] {
  const lists = [...new Set(nodes.values())].filter((has) => has.has('apptainer'));
  return [...new Set(lists.flatMap((has) => [...has].filter((each) => each.startsWith('/'))))].sort();
}

export type Placement = {
  readonly partition: string;
  /** What the best of its nodes lacks; nothing: the app can run there. */
  readonly lacks: readonly string[];
  readonly unfit: readonly HostName[];
};

export function placementsOf(app: App, values: Values, {nodes, partitions}: NodeInventory): readonly Placement[] {
  const images = Object.entries(values).flatMap(([name, value]) =>
    app.fields[name]?.type === 'image' && value !== '' ? ['apptainer', value] : [],
  );
  const needs = [...(app.serve === undefined ? [] : ['python3']), ...app.needs, ...images];
  const lackedBy = (host: HostName) =>
    needs.filter((need) => !need.split('|').some((each) => nodes.get(host)?.has(each)));
  return [...partitions].map(([partition, hosts]) => ({
    partition,
    lacks: hosts.map(lackedBy).reduce((best, each) => (each.length < best.length ? each : best), needs),
    unfit: hosts.filter((host) => lackedBy(host).length > 0),
  }));
}
