// The probe that watches what happens to real users. It runs on the controller of the active slurmctld.

import {mapConcurrently} from '../../../base/core/concurrency.ts';
import {abbreviateList} from '../../../base/core/quantity.ts';
import {realUserChecks, watchedPeoplePath} from '../../../base/core/real-users.ts';
import {expandHostlist} from '../../../base/core/slurm-hostlist.ts';
import {command} from '../command.ts';
import {askHost} from '../explain.ts';
import {doubtNode} from '../node-rotation.ts';
import type {Attempt, Probe, Settings, Standing} from '../probe.ts';
import {isOperationRunning, runsSlurmctld, textOf} from '../this-host.ts';
import {accountTroubles, type HostView, usualAccounts} from './accounts.ts';
import {readUsers, type Users, type WatchSettings} from './active-users.ts';
import {failingJobs, failsQuickly} from './failing-jobs.ts';
import {parseHostPeople} from './host-people.ts';
import {Queue} from './queue.ts';
import {refusedLogins} from './refused-logins.ts';
import {stuckJobs} from './stuck-jobs.ts';
import {missingAssociations, Submissions} from './submissions.ts';
import type {Trouble} from './trouble.ts';

const intervalMs = 45_000;
const nodesPerRound = 20;

export function realUsersProbe(base: Settings): Probe {
  const checks = realUserChecks.filter((check) => base.checks.includes(check));
  const [queue, submissions] = [new Queue(base.slurm.bin), new Submissions(base)];
  const askedAt = new Map<string, number>();

  const run = async (earlier: readonly Standing[]): Promise<readonly Attempt[]> => {
    // An operation changes the accounts of one host after the other.
    if (!runsSlurmctld() || isOperationRunning()) return [];
    const settings: WatchSettings = {...base, people: JSON.parse(textOf(watchedPeoplePath))};
    const now = Date.now() / 1000;
    const [allJobs, nodes] = await Promise.all([queue.jobs(now), readNodes(settings)]);
    if (allJobs === undefined || nodes === undefined) return [];
    const jobs = allJobs.filter(({user}) => user !== settings.user);
    const users = await readUsers(settings, jobs, now);
    const suspects = jobs.filter((job) => failsQuickly(job) && now - job.endedAt < intervalMs / 1000);
    for (const {node} of suspects) doubtNode(node);
    const urgent = new Set([...suspects.map(({node}) => node), ...earlier.flatMap(({place}) => place ?? [])]);
    const rank = (node: string): number => (urgent.has(node) ? -1 : (askedAt.get(node) ?? 0));
    const turn = nodes.inService.toSorted((a, b) => rank(a) - rank(b) || a.localeCompare(b)).slice(0, nodesPerRound);
    for (const node of turn) askedAt.set(node, now);

    const views = await askHosts(settings, users, turn);
    const accounts = [...usualAccounts(users, views).values()];
    const ofAccounts = views[0]?.host === settings.host ? accountTroubles(settings, users, views) : [];
    const ofAssociations = checks.includes('associations') ? await missingAssociations(settings, accounts) : [];
    const explained = new Set([...ofAccounts, ...ofAssociations].flatMap((trouble) => trouble.users));
    const others = accounts.map(({name}) => name).filter((name) => !explained.has(name));
    const troubles = [
      ...ofAccounts,
      ...ofAssociations,
      ...(checks.includes('submissions') ? await submissions.troubles(others, jobs, now) : []),
      ...failingJobs(jobs, now).filter(({place}) => place === undefined || nodes.inService.includes(place)),
      ...stuckJobs(jobs, nodes.idlePartitions, now),
      ...views.flatMap((view) => (view.takesLogins ? refusedLogins(view, new Set(others)) : [])),
    ];
    return checks.flatMap((check) => {
      const found = troubles.filter((trouble) => trouble.check === check);
      return found.length === 0 ? {check, ms: 0} : found.map((trouble) => attemptOf(trouble, accounts.length));
    });
  };
  return {checks, intervalMs, run};
}

function attemptOf({check, kind, place, users, detail}: Trouble, userCount: number): Attempt {
  const share = users.length / Math.max(users.length, userCount);
  return {check, stage: kind, ...(place && {place}), ms: 0, error: detail, users: abbreviateList(users, 5), share};
}

async function readNodes({slurm}: Settings) {
  const {stdout, error} = await command([`${slurm.bin}sinfo`, '--all', '--noheader', '--format=%R|%a|%T|%N']);
  if (error !== undefined) return undefined;
  const rows = stdout.split('\n').map((line) => line.split('|'));
  const serving = rows.filter(([, , state = '']) =>
    /^(idle|mixed|allocated|completing|planned|reserved)[+-]?$/.test(state),
  );
  const idle = rows.filter(([, availability, state = '']) => availability === 'up' && /^idle~?$/.test(state));
  return {
    inService: [...new Set(serving.flatMap(([, , , list = '']) => expandHostlist(list)))],
    idlePartitions: new Set(idle.map(([partition = '']) => partition)),
  };
}

/** A host that does not respond is left out, because other checks report that. */
async function askHosts(
  settings: WatchSettings,
  {names}: Users,
  nodes: readonly string[],
): Promise<readonly HostView[]> {
  if (names.length === 0) return [];
  const logins = [...new Set([settings.host, ...settings.people.loginHosts])];
  const views = await mapConcurrently([...new Set([...logins, ...nodes])], async (host) => {
    const takesLogins = logins.includes(host);
    const request = ['people', `${takesLogins ? 'logins' : 'accounts'}\n${names.join(' ')}`];
    const people = parseHostPeople(await askHost(host === settings.host ? settings.logins.own.address : host, request));
    return people === undefined ? [] : [{...people, host, takesLogins}];
  });
  return views.flat();
}
