// Finds users whom sshd has refused although they proved who they are.

import type {HostView} from './accounts.ts';
import type {SshdLine} from './host-people.ts';
import {distinctUsers, largestGroups, type Trouble} from './trouble.ts';

type Login = {readonly user: string; readonly refusal: string | undefined};

/** One refusal can be a login during a reboot. */
const minRefusals = 2;

/** The patterns are anchored, because sshd also logs the names that strangers type. */
function loginOf(lines: readonly string[]): Login | undefined {
  const find = (pattern: RegExp) => lines.map((line) => pattern.exec(line)).findLast((match) => match !== null);
  // A controller that is also a compute node admits only users who have a job there.
  if (find(/^pam_slurm_adopt/)) return undefined;
  const denied = find(/^(?:fatal: Access denied for user|error: PAM: User account has expired for) (\S+) /);
  const module = (phase: string) =>
    find(new RegExp(`^pam_(?!env|unix\\(sshd:session)\\w+\\(sshd:${phase}\\): .*`))?.[0];
  if (denied?.[1] !== undefined) return {user: denied[1], refusal: module('(?:account|auth)') ?? denied.input};
  const user = find(/^Accepted \S+ for (\S+) from /)?.[1];
  if (user === undefined) return undefined;
  const failure = find(/^(?:error|fatal): PAM: pam_(?:open_session|setcred).*/)?.[0];
  if (failure !== undefined) return {user, refusal: [failure, module('session')].filter(Boolean).join('; ')};
  return {user, refusal: find(/^pam_unix\(sshd:account\): expired password .*password aged.*/)?.[0]};
}

/** Only refusals after a user's last successful login count. */
export function refusedLogins({host, sshd}: HostView, users: ReadonlySet<string>): readonly Trouble[] {
  const logins = [...Map.groupBy(sshd, ({pid}: SshdLine) => pid).values()]
    .flatMap((lines) => loginOf(lines.map(({text}) => text)) ?? [])
    .filter(({user}) => users.has(user));
  const lastSuccess = new Map(logins.flatMap(({user, refusal}, index) => (refusal ? [] : [[user, index] as const])));
  const refused = logins.filter(({user}, index) => index > (lastSuccess.get(user) ?? -1));
  const shapeOf = ({user, refusal = ''}: Login): string => refusal.replaceAll(user, '').replace(/\d+/g, '');
  const [same = []] = largestGroups(refused, shapeOf);
  if (same.length < minRefusals) return [];
  // Every user of the portal sees the finding, and pam_access names the address from which the user came.
  const detail = (same.at(-1)?.refusal ?? '').replace(/ from [`'].*/, '');
  return [{check: 'refusals', kind: 'sshd', place: host, users: distinctUsers(same), detail}];
}
