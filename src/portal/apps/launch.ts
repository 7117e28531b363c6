// Handles app requests in the user helper: lists the apps, and turns a submitted form into a job or a session.

import {access, constants, readdir, readFile} from 'node:fs/promises';
import {join} from 'node:path';
import {withKorean} from '../../base/core/json.ts';
import type {HostName} from '../../base/core/service.ts';
import {type SbatchOptions, scriptOptions} from '../../base/core/slurm/parse-sbatch.ts';
import {readPartitions} from '../../base/core/slurm/partitions.ts';
import {compressHostlist, expandHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Values} from '../../base/core/web/app-script.ts';
import {appDirectories} from '../../base/core/web/apps.ts';
import type {App} from '../../engine/config/app-schema.ts';
import {WebRefusal} from '../app/web-refusal.ts';
import {pathOf} from '../files/path-rules.ts';
import {type Location, openMount} from '../helpers/user/files/walk.ts';
import {sbatch} from '../helpers/user/jobs.ts';
import type {AsRequestOf} from '../helpers/user/protocol.ts';
import type {SubmitOptions} from '../jobs/job.ts';
import {runnerOf, runSlurm, slurmRefusal} from '../jobs/run-slurm.ts';
import {submitArgs} from '../jobs/sbatch-options.ts';
import {namesOf, ownGroups, readCatalogue, saveTemplate, templateOfJob} from './catalogue.ts';
import {scriptOf, slurmOptionsOf, titleOf, valuesOf} from './form.ts';
import type {AppRequest, AppUser} from './requests.ts';
import {endSession, extendSession, listSessions, routeOf, startSession, unlessSlurmIsDown} from './sessions.ts';
import {ifAbsent} from './user-files.ts';
import {removeTemplate} from './write-templates.ts';

type AppsDeps = Pick<AppUser, 'account' | 'role' | 'settings'> & {
  readonly place: Location;
  readonly signal: AbortSignal;
};

export async function handleAppRequest(
  request: AppRequest,
  {account, role, settings, place, signal}: AppsDeps,
): Promise<unknown> {
  const {apps} = settings;
  if (apps === undefined) throw new WebRefusal('apps-off');
  // Never write below the mount point while the volume is not mounted.
  await (await openMount(place)).close();
  const user: AppUser = {
    account,
    role,
    settings,
    apps,
    home: pathOf(place.roots[0] ?? []),
    run: {bin: settings.slurm.bin, account, signal},
  };
  switch (request.kind) {
    case 'apps':
      return describeApps(user);
    case 'app-launch':
      return launch(user, request);
    case 'template-save':
      return saveTemplate(user, request);
    case 'template-remove':
      return removeTemplate(user, request.id);
    case 'template-of-job':
      return templateOfJob(user, request.id);
    case 'sessions':
      return listSessions(user);
    case 'session-route':
      return routeOf(user, request.id);
    case 'session-end':
      return endSession(user, request.id);
    case 'session-extend':
      return extendSession(user, request.id, request.minutes);
  }
}

/** Works while Slurm is down, because that is when a terminal on the controller is needed. */
async function describeApps(user: AppUser): Promise<object> {
  const [{offers, broken}, groups, inventory] = await Promise.all([
    readCatalogue(user),
    ownGroups(),
    unlessSlurmIsDown(user, readNodeInventory),
  ]);
  const owners = await namesOf(
    'passwd',
    offers.flatMap(({owner}) => owner ?? []),
  );
  return {
    apps: offers.map(({id, version, app, owner, gid}) => ({
      ...app,
      id,
      version,
      owner: owner === user.account.uid ? user.account.name : (owners.get(owner ?? -1) ?? null),
      group: groups.get(gid ?? -1) ?? null,
      partitions:
        inventory === null || app.on === 'controller'
          ? []
          : placementsOf(app, {}, inventory).map(({partition, lacks}) => ({name: partition, lacks})),
    })),
    broken: broken.map(withKorean),
    images: inventory === null ? [] : imagesOf(inventory),
    groups: [...groups.values()],
    home: user.home,
  };
}

type Launched = {readonly session?: string; readonly job?: string};

async function launch(user: AppUser, requested: AsRequestOf<'app-launch'>): Promise<Launched> {
  const {app, version} = (await readCatalogue(user, requested.id)).offers.find(({id}) => id === requested.id) ?? {};
  if (app === undefined) throw new WebRefusal('app-unknown', {id: requested.id});
  if (version !== requested.version) throw new WebRefusal('app-changed');
  const values = valuesOf(app, requested.values);
  for (const [name, path] of Object.entries(values))
    if (
      app.fields[name]?.type === 'file' &&
      path !== '' &&
      (await access(path, constants.R_OK).catch(ifAbsent)) === null
    )
      throw new WebRefusal('input-invalid', {field: name, rule: 'readable'});
  const script = scriptOf(app, values);
  const session = app.serve && {
    app: requested.id,
    title: app.title,
    serve: app.serve,
    stripPath: app.strip_path,
    role: app.role,
    values,
    partition: requested.partition ?? null,
  };
  if (session !== undefined && app.on === 'controller')
    return requested.dryRun ? {} : startSession(user, session, script, null);
  const own = scriptOptions(script).options;
  const options = {...(!own.has('job-name') && {name: titleOf(app)}), ...slurmOptionsOf(app, values)};
  const where = await placementArgs(user, app, values, own, requested.partition ?? options.partition);
  const argsWith = (more: SubmitOptions) => [...submitArgs({...options, ...more}, script, user.home), ...where];
  // A real sbatch would accept a job that can never run, such as one above its partition's time limit.
  const trial = await runSlurm(user.run, 'sbatch', ['--test-only', ...argsWith({})], {stdin: Buffer.from(script)});
  if (trial.code !== 0) throw slurmRefusal(trial);
  if (requested.dryRun) return {};
  return session === undefined
    ? {job: (await sbatch(user.run, argsWith({}), script)).id}
    : startSession(user, session, script, argsWith);
}

/** Throws `app-lacks`. */
async function placementArgs(
  user: AppUser,
  app: App,
  values: Values,
  own: SbatchOptions,
  chosen: string | undefined,
): Promise<readonly string[]> {
  const wanted = chosen ?? own.get('partition') ?? undefined;
  const all = placementsOf(app, values, await readNodeInventory(user)).filter(
    ({partition}) => wanted?.split(',').includes(partition) ?? true,
  );
  const unfit = [...new Set(all.flatMap((each) => each.unfit))];
  const fit = all.find(({lacks}) => lacks.length === 0);
  if (fit === undefined && all[0] !== undefined) throw new WebRefusal('app-lacks', {lacks: all[0].lacks.join(', ')});
  const partition = wanted ?? (fit === all[0] ? undefined : fit?.partition);
  return [
    ...(partition === undefined ? [] : [`--partition=${partition}`]),
    ...(unfit.length === 0
      ? []
      : [`--exclude=${[own.get('exclude') ?? [], compressHostlist(unfit)].flat().join(',')}`]),
  ];
}

export type NodeInventory = {
  /** The commands (by name) and images (by path) of each node that has reported them. */
  readonly nodes: ReadonlyMap<HostName, ReadonlySet<string>>;
  /** The default partition comes first. */
  readonly partitions: ReadonlyMap<string, readonly HostName[]>;
};

async function readNodeInventory({settings, run}: AppUser): Promise<NodeInventory> {
  const folder = appDirectories(settings.files.appsParent ?? settings.files.mount).nodes;
  const marks = ((await readdir(folder).catch(ifAbsent)) ?? []).map((name) => name.split('@'));
  const nodes = new Map<HostName, ReadonlySet<string>>();
  for (const [hash, alike] of Map.groupBy(marks, ([, each]) => each)) {
    if (hash === undefined) continue;
    const has = new Set((await readFile(join(folder, hash), 'utf8')).split('\n'));
    for (const [host = ''] of alike) nodes.set(host, has);
  }
  const partitions = (await readPartitions(runnerOf(run)))
    .filter(({nodeList}) => nodeList !== '')
    .sort((a, b) => Number(b.isDefault) - Number(a.isDefault));
  return {nodes, partitions: new Map(partitions.map(({name, nodeList}) => [name, expandHostlist(nodeList)]))};
}

export function imagesOf({nodes}: NodeInventory): readonly string[] {
  const lists = [...new Set(nodes.values())].filter((has) => has.has('apptainer'));
  return [...new Set(lists.flatMap((has) => [...has].filter((each) => each.startsWith('/'))))].sort();
}

export type Placement = {
  readonly partition: string;
  /** What the most suitable node lacks. If it is empty, the app can run in this partition. */
  readonly lacks: readonly string[];
  readonly unfit: readonly HostName[];
};

export function placementsOf(app: App, values: Values, {nodes, partitions}: NodeInventory): readonly Placement[] {
  const images = Object.entries(values).flatMap(([name, value]) =>
    app.fields[name]?.type === 'image' && value !== '' ? ['apptainer', value] : [],
  );
  const needs = [...(app.serve === undefined ? [] : ['python3']), ...app.needs, ...images];
  // Identical nodes share one inventory, so a template's needs are checked once per kind of node.
  const lacksByInventory = new Map(
    [...new Set(nodes.values())].map((has) => [
      has,
      needs.filter((need) => !need.split('|').some((each) => has.has(each))),
    ]),
  );
  const lackedBy = (host: HostName): readonly string[] => {
    const has = nodes.get(host);
    return (has && lacksByInventory.get(has)) ?? needs;
  };
  return [...partitions].map(([partition, hosts]) => ({
    partition,
    lacks: hosts.map(lackedBy).reduce((best, each) => (each.length < best.length ? each : best), needs),
    unfit: hosts.filter((host) => lackedBy(host).length > 0),
  }));
}
