// Finds the users of the cluster: those of the configuration, and those who have recently worked on it.

import {posix} from 'node:path';
import type {WatchedPeople} from '../../../base/core/real-users.ts';
import {command} from '../command.ts';
import type {Settings} from '../probe.ts';
import {textOf} from '../this-host.ts';
import type {Job} from './queue.ts';

export type WatchSettings = Settings & {readonly people: WatchedPeople};

export type Home = {readonly path: string; readonly uid: string; readonly mode: number; readonly changedAt: number};

export type Users = {
  readonly names: readonly string[];
  /** Whether accounts also come from a directory server. */
  readonly hasDirectory: boolean;
  /** The owners of recently changed homes that this controller does not know. */
  readonly orphanedIds: ReadonlySet<string>;
  /** By path. It is undefined if the directory could not be read. */
  readonly homes: ReadonlyMap<string, Home> | undefined;
};

const activeSeconds = 7 * 86_400;
const maxUsers = 500;
const firstUserId = 1000;
const userName = /^[A-Za-z_][\w.@-]{0,63}$/;

async function readHomes({homes}: Settings): Promise<readonly Home[] | undefined> {
  if (homes === undefined) return undefined;
  const find = ['find', `${homes.directory}/`, '-mindepth', '1', '-maxdepth', '1', '-printf', '%y %U %m %Ts %f\\0'];
  const {stdout, error} = await command(find);
  if (error !== undefined) return undefined;
  return stdout.split('\0').flatMap((entry) => {
    const [, type, uid = '', mode = '', changedAt, name] = /^([dl]) (\d+) (\d+) (\d+) (.+)$/.exec(entry) ?? [];
    if (name === undefined) return [];
    // The owner and mode of a link say nothing about its target.
    const owner = type === 'l' ? {uid: '', mode: 0o700} : {uid, mode: Number.parseInt(mode, 8)};
    return {path: `${homes.directory}/${name}`, ...owner, changedAt: Number(changedAt)};
  });
}

/** Logins and jobs change a home. The most recent users come first, so they are the ones checked at a very large site. */
export async function readUsers(settings: WatchSettings, jobs: readonly Job[], now: number): Promise<Users> {
  const {active, inactive} = settings.people;
  const left = new Set([...inactive, settings.user, 'root', 'slurm', 'nobody']);
  const homes = await readHomes(settings);
  const recent = (homes ?? [])
    .filter(({changedAt}) => now - changedAt < activeSeconds)
    .toSorted((a, b) => b.changedAt - a.changedAt)
    .slice(0, maxUsers);
  const submitters = jobs.map(({user}) => user);
  const names = [...new Set([...submitters, ...recent.map(({path}) => posix.basename(path)), ...active])];
  return {
    names: names.filter((name) => userName.test(name) && !left.has(name)).slice(0, maxUsers),
    hasDirectory: /^passwd:.*\b(sss|ldap|winbind|nis)\b/m.test(textOf('/etc/nsswitch.conf')),
    orphanedIds: await unknownIds(recent.map(({uid}) => uid).filter(isOrdinaryId)),
    homes: homes && new Map(homes.map((home) => [home.path, home])),
  };
}

async function unknownIds(ids: readonly string[]): Promise<ReadonlySet<string>> {
  if (ids.length === 0) return new Set();
  const {stdout} = await command(['getent', 'passwd', ...new Set(ids)]);
  const known = new Set(stdout.split('\n').map((line) => line.split(':')[2]));
  return new Set(ids.filter((id) => !known.has(id)));
}

export function isOrdinaryId(uid: string): boolean {
  return Number(uid) >= firstUserId;
}

/** Whether this home would be among `Users.homes`. */
export function isListedHome({homes}: Settings, path: string): boolean {
  return posix.dirname(path) === homes?.directory;
}
