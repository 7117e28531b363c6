// Compares the accounts of real users between the hosts, and checks that each can be used.

import type {TroubleKind} from '../../../base/core/real-users.ts';
import {isListedHome, isOrdinaryId, type Users, type WatchSettings} from './active-users.ts';
import {type HostAccount, type HostPeople, refusesLogins, type SshdLine} from './host-people.ts';
import {largestGroups, type Trouble} from './trouble.ts';

export type HostView = HostPeople & {readonly host: string; readonly takesLogins: boolean};

type Fault = {readonly user: string; readonly kind: TroubleKind; readonly detail: string};

/** A shell that refuses logins is how an account is disabled by hand. It is a fault only for a user who still tries. */
function isClosedOn({accounts, sshd}: HostView, name: string): boolean {
  const account = accounts.get(name);
  const tries = ({text}: SshdLine): boolean => text.startsWith('Accepted ') && text.includes(` for ${name} from `);
  return account !== undefined && refusesLogins(account) && !sshd.some(tries);
}

/** Each user's account as most hosts have it. System accounts and disabled ones are left out. */
export function usualAccounts({names}: Users, views: readonly HostView[]): ReadonlyMap<string, HostAccount> {
  const accounts = names.flatMap((name) => {
    const known = views.flatMap((view) => view.accounts.get(name) ?? []);
    const isDisabled = views.every((view) => !view.takesLogins || isClosedOn(view, name));
    const usual = largestGroups(known, ({ids}) => ids)[0]?.[0];
    return usual === undefined || isDisabled || !isOrdinaryId(usual.ids.split(':')[0] ?? '') ? [] : [usual];
  });
  return new Map(accounts.map((account) => [account.name, account]));
}

/** `views` begins with this controller. A host gets its most frequent fault, unless all hosts have that one. */
export function accountTroubles(settings: WatchSettings, users: Users, views: readonly HostView[]): readonly Trouble[] {
  const usual = usualAccounts(users, views);
  const vanished = vanishedUsers(settings, users, views, usual.size);
  const faultsByHost = views.map((view) => ({
    view,
    faults: [...usual.values()].flatMap((account) => faultOn(view, account) ?? []),
  }));
  const keyOf = ({user, kind}: Fault): string => `${user} ${kind}`;
  const logins = faultsByHost.filter(({view}) => view.takesLogins).map(({faults}) => new Set(faults.map(keyOf)));
  const isEverywhere = (fault: Fault): boolean =>
    (fault.kind === 'expired' || fault.kind === 'shell') && logins.every((keys) => keys.has(keyOf(fault)));
  const ofCluster = [
    ...vanished.map((user): Fault => ({user, kind: views[0]?.hasTimedOut ? 'lookup' : 'unknown', detail: ''})),
    ...(faultsByHost[0]?.faults.filter(isEverywhere) ?? []),
    ...[...usual.values()].flatMap((account) => homeFault(settings, users, account) ?? []),
  ];
  return [
    ...troubleOf(ofCluster, {}),
    ...faultsByHost.flatMap(({view, faults}) =>
      troubleOf(
        faults.filter((fault) => !isEverywhere(fault)),
        {place: view.host},
      ),
    ),
  ];
}

const minVanishedLocalUsers = 3;

/** No host knows these. One owner of a home may have left, but most of them do not leave at once. */
function vanishedUsers(
  settings: WatchSettings,
  users: Users,
  views: readonly HostView[],
  known: number,
): readonly string[] {
  const unknown = users.names.filter((name) => views.every(({accounts}) => !accounts.has(name)));
  // A directory of a project has a name that is no user's, and an owner who exists.
  const owners = unknown.filter((name) => {
    const uid = users.homes?.get(`${settings.homes?.directory}/${name}`)?.uid ?? '';
    return users.orphanedIds.has(uid);
  });
  const isOutage = owners.length > known && (users.hasDirectory || owners.length >= minVanishedLocalUsers);
  return unknown.filter((name) => settings.people.active.includes(name) || (isOutage && owners.includes(name)));
}

function faultOn(view: HostView, {name: user, ids}: HostAccount): Fault | undefined {
  const here = view.accounts.get(user);
  if (here === undefined) return {user, kind: view.hasTimedOut ? 'lookup' : 'unknown', detail: ''};
  if (here.ids !== ids) return {user, kind: 'ids', detail: `${here.ids} ≠ ${ids}`};
  // Jobs need neither, and many sites close their compute nodes this way.
  if (!view.takesLogins) return undefined;
  if (here.isExpired) return {user, kind: 'expired', detail: ''};
  return here.isShellMissing || refusesLogins(here) ? {user, kind: 'shell', detail: here.shell} : undefined;
}

/** A user of a directory gets a home only at the first login. */
function homeFault(
  settings: WatchSettings,
  {homes}: Users,
  {name: user, ids, home: path}: HostAccount,
): Fault | undefined {
  if (homes === undefined || !isListedHome(settings, path)) return undefined;
  const home = homes.get(path);
  if (home === undefined)
    return settings.people.active.includes(user) ? {user, kind: 'home', detail: `${path}: ENOENT`} : undefined;
  // Another owner may have granted access through the group or an ACL, which shows in the group's bits.
  const bits = home.uid === '' || ids.startsWith(`${home.uid}:`) ? home.mode >> 6 : home.mode >> 3;
  const detail = `${path}: uid ${home.uid}, mode ${home.mode.toString(8)}`;
  return (bits & 7) === 7 ? undefined : {user, kind: 'home', detail};
}

function troubleOf(faults: readonly Fault[], where: Pick<Trouble, 'place'>): readonly Trouble[] {
  const [same = []] = largestGroups(faults, ({kind}) => kind);
  return same
    .slice(0, 1)
    .map(({kind, detail}) => ({check: 'accounts', kind, ...where, users: same.map(({user}) => user).sort(), detail}));
}
