// Collects what can explain any failure: the failing dependencies, whether root is affected, what has changed on the
// hosts involved, and their daemons' lines of that moment.

import {randomInt} from 'node:crypto';
import {connect} from 'node:net';
import {systemCode} from '../../base/core/system-code.ts';
import {hostReport} from '../../base/core/user-check-settings.ts';
import type {Explanation, UserCheckName} from '../../base/core/user-checks.ts';
import {retry} from '../../base/system/retry.ts';
import {command} from './command.ts';
import {failingDependencies, type NodeAddress, nodeAddresses, unresponsiveNodes} from './dependencies.ts';
import {type LogLine, parseHostReport, tellingLines, withoutSecrets} from './host-report.ts';
import type {Attempt, Settings} from './probe.ts';
import {worksForRoot} from './sessions.ts';

const nodeLogs = ['slurmd', 'slurmctld', 'munge', 'system'];
const logsOf: Readonly<Partial<Record<UserCheckName, readonly string[]>>> = {
  login: ['sshd'],
  portal: ['nginx'],
  signin: ['nginx', 'portal'],
  slurm: ['slurmctld'],
  job: ['slurmctld'],
  run: nodeLogs,
  srun: nodeLogs,
  nodes: nodeLogs,
  completion: ['slurmctld'],
  accounting: ['slurmdbd'],
  store: ['volume'],
  redis: ['redis'],
  replica: ['redis'],
};

const maxChanges = 20;
const reportTimeoutMs = 15_000;
const maxReportBytes = 2_000_000;

/** How long ago the check last passed at that place, and the daemons can have begun to log about its current error. */
export type Ages = {readonly successMs: number; readonly failureMs: number};

export async function explain(settings: Settings, attempt: Attempt, ages: Ages): Promise<Explanation> {
  const {check, place} = attempt;
  const isOnNode = logsOf[check] === nodeLogs;
  const request = ['report', String(Math.ceil(ages.successMs / 1000) || 1), ...(logsOf[check] ?? [])];
  const others = await otherHosts(settings, attempt);
  const [dependencies, forRoot, own, ...reports] = await Promise.all([
    place === undefined || isOnNode ? failingDependencies(settings, check) : [],
    place === undefined && attempt.error !== undefined ? worksForRoot(settings, attempt) : undefined,
    place === undefined || isOnNode ? ownReport(settings, request) : undefined,
    ...others.map(async ({name, address}) => parseHostReport(name, await askHost(address, request))),
  ]);
  const all = [...reports, ...(own === undefined ? [] : [own])];
  // Some logs have only whole seconds.
  const window = {...ages, failureMs: ages.failureMs + 1000, user: settings.user};
  const lines = all.map((report) => tellingLines(report.lines, window));
  const quoted = lines.find((each) => each.length > 0)?.filter((line) => isPublic(line, settings)) ?? [];
  return {
    logs: [...dependencies.map(withoutSecrets), ...lines.flat().map((line) => line.text)],
    ...(quoted.length > 0 && {
      quote: quoted
        .slice(0, 2)
        .map(({log, text}) => `${log}: ${text}`)
        .join(' | '),
    }),
    changes: all.flatMap(({changes}) => changes.slice(0, maxChanges)),
    ...(forRoot !== undefined && {worksForRoot: forRoot}),
  };
}

/** Every user of the portal sees the message of a finding, so it quotes nothing about another user's files or requests. */
function isPublic({log, text}: LogLine, {user, homes}: Settings): boolean {
  const isAboutHome = text.includes(`${homes?.mountPoint ?? '/home'}/`) && !text.includes(`/${user}`);
  return !['system', 'nginx', 'portal', 'volume'].includes(log) && !isAboutHome;
}

async function ownReport({host}: Settings, request: readonly string[]) {
  return parseHostReport(host, (await command([hostReport.path, ...request], {silenceMs: reportTimeoutMs})).stdout);
}

async function otherHosts(settings: Settings, {check, place}: Attempt): Promise<readonly NodeAddress[]> {
  if (check === 'nodes') return unresponsiveNodes(settings);
  if (place === undefined || place === settings.host) return [];
  const login = [...settings.logins.vips, ...settings.logins.nodes].find(({name}) => name === place);
  return login === undefined ? nodeAddresses(settings, `--nodes=${place}`) : [login];
}

/** Makes the host of a successful attempt record its state, with which a later failure is compared. */
export async function rememberState(settings: Settings, attempt: Attempt): Promise<void> {
  if (attempt.place === undefined) await command([hostReport.path, 'remember'], {silenceMs: reportTimeoutMs});
  else for (const {address} of await otherHosts(settings, attempt)) await askHost(address, ['remember']);
}

/** Resolves to '' if the host cannot be reached. The source port proves to it that root asks. */
export async function askHost(host: string, request: readonly string[]): Promise<string> {
  const ask = async (): Promise<string> => {
    const signal = AbortSignal.timeout(reportTimeoutMs);
    const socket = connect({host, port: hostReport.port, localPort: randomInt(600, 1000), family: 4, signal});
    socket.setTimeout(3000, () => socket.connecting && socket.destroy(new Error('the connection timed out')));
    socket.write(`${request.join(' ')}\n`);
    let report = '';
    for await (const chunk of socket.setEncoding('utf8')) {
      report += chunk;
      if (report.length > maxReportBytes) break;
    }
    return report;
  };
  const isPortTaken = (thrown: unknown): boolean => ['EADDRINUSE', 'EADDRNOTAVAIL'].includes(systemCode(thrown) ?? '');
  return retry(ask, {retryIf: isPortTaken, attempts: 5, pauseMs: 0}).catch((thrown: unknown) => {
    process.stderr.write(`no report from ${host}: ${systemCode(thrown) ?? String(thrown)}\n`);
    return '';
  });
}
