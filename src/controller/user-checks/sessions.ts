// Logs in as the probe user wherever users do, and there stores a file, queries Slurm and submits a job.

import {probeUser} from '../../base/core/probe-user.ts';
import type {LoginPlace} from '../../base/core/user-check-settings.ts';
import type {UserCheckName} from '../../base/core/user-checks.ts';
import {type Account, asUser, type CommandResult, command, lookUp} from './command.ts';
import {missingPamModule} from './dependencies.ts';
import {authorizeKey, keyPath} from './login-key.ts';
import type {Attempt, Probe, Settings, Standing} from './probe.ts';
import {attemptOf, parseStages, type Stage, stagedProgram} from './stages.ts';
import {isMounted, isOperationRunning, runsSlurmctld, textOf} from './this-host.ts';

const stagesOf = {
  login: ['ssh', 'shell', 'directory'],
  store: ['home', 'write'],
  slurm: ['sinfo'],
  job: ['sbatch'],
} as const;
type SessionCheck = keyof typeof stagesOf;
const sessionChecks = ['login', 'store', 'slurm', 'job'] as const;

/** A stage prints a line at least every 11 s. */
const silenceMs = 15_000;
/** fail2ban would block a controller that another host refuses every minute. */
const pauseAfterDenialMs = 900_000;

/** What the last session on this controller has found, for the jobs that are submitted from here. */
export type LastSession = {hasRun: boolean; environment: readonly string[]; canStore: boolean};

export function sessionProbe(settings: Settings, last: LastSession): Probe {
  const checks = sessionChecks.filter((check) => settings.checks.includes(check));
  const denials = new Map<string, {readonly until: number; readonly attempts: readonly Attempt[]}>();
  const visit = async (place: LoginPlace, parts: readonly SessionCheck[], earlier: readonly Standing[]) => {
    const denial = denials.get(place.name);
    if (denial !== undefined && performance.now() < denial.until) return denial.attempts;
    const attempts = attemptsOf((await logIn(settings, place, parts)).stages, parts, {place: place.name});
    const isNew = !earlier.some((each) => each.place === place.name && each.hasPassed);
    if (isNew && earlier.some((each) => each.place === place.name) && attempts.some(isDenial))
      denials.set(place.name, {until: performance.now() + pauseAfterDenialMs, attempts});
    return attempts;
  };
  const run = async (earlier: readonly Standing[]): Promise<readonly Attempt[]> => {
    const account = await lookUp(settings.user);
    if (typeof account === 'string') return checks.map((check) => ({check, stage: 'account', ms: 0, error: account}));
    const own = await ownSession(settings, account, checks, earlier, last);
    const hasLoggedIn = own.some(({check, stage, error}) => check === 'login' && (!error || stage !== 'ssh'));
    if (!checks.includes('login') || !runsSlurmctld() || isOperationRunning()) return own;
    const {vips, nodes} = settings.logins;
    // The VIP leads to a controller, so it adds nothing while the controllers refuse the user.
    const elsewhere = await Promise.all([
      ...(hasLoggedIn ? vips : []).map((place) => visit(place, ['login'], earlier)),
      ...nodes.map((place) => visit(place, checks, earlier)),
    ]);
    return [...own, ...elsewhere.flat()];
  };
  return {checks, intervalMs: 60_000, run};
}

function isDenial({stage, error = ''}: Attempt): boolean {
  return stage === 'ssh' && error.includes('Permission denied');
}

/** If the login fails, the other checks run without it, so that each has a result of its own. */
async function ownSession(
  settings: Settings,
  account: Account,
  checks: readonly SessionCheck[],
  earlier: readonly Standing[],
  last: LastSession,
): Promise<readonly Attempt[]> {
  const {homes, writeErrorFile} = settings;
  // A missing mount has its own finding, and is normal during maintenance.
  const lacksMount = homes !== undefined && !isMounted(homes.mountPoint);
  const parts = checks.filter((check) => !lacksMount || (check !== 'login' && check !== 'store'));
  const hasWorked = earlier.some(({check, place, failures}) => check === 'login' && !place && failures === 0);
  const login = parts.includes('login') ? await ownLogin(settings, account, parts, hasWorked) : undefined;
  const others = parts.filter((check) => check !== 'login');
  const direct = login?.hasStarted ? undefined : await withoutLogin(settings, account, others, last);
  const attempts = attemptsOf([...(login?.stages ?? []), ...(direct?.stages ?? [])], parts, {});
  last.hasRun = true;
  // The job may need a setting of the login scripts, such as SBATCH_ACCOUNT, also while the login fails.
  if (login !== undefined && login.environment.length > 0) last.environment = login.environment;
  last.canStore = attempts.some(({check, error}) => check === 'store' && error === undefined);
  const volumeError = writeErrorFile === undefined ? '' : textOf(writeErrorFile).trim();
  const overrides: readonly Attempt[] = [
    ...failure('login', 'pam', parts.includes('login') ? missingPamModule() : undefined),
    ...failure('store', 'volume', checks.includes('store') && volumeError !== '' ? volumeError : undefined),
  ];
  const skipped = lacksMount && checks.includes('store') ? [{check: 'store', ms: 0} as const] : [];
  return [
    ...overrides,
    ...[...attempts, ...skipped].filter(({check}) => !overrides.some((one) => one.check === check)),
  ];
}

function failure(check: UserCheckName, stage: string, error: string | undefined): readonly Attempt[] {
  return error === undefined ? [] : [{check, stage, ms: 0, error}];
}

type Session = {
  readonly stages: readonly Stage[];
  readonly hasStarted: boolean;
  readonly environment: readonly string[];
};

/** sshd would hang in the same home, and its waiting connections count towards MaxStartups. */
async function ownLogin(settings: Settings, account: Account, parts: readonly SessionCheck[], hasWorked: boolean) {
  const key = hasWorked ? undefined : await authorizeKey(account, settings);
  if (key?.hasTimedOut) return failedSession(`${account.home}/.ssh: ${key.error}`);
  const session = await logIn(settings, settings.logins.own, parts);
  if (session.hasStarted || key?.error === undefined) return session;
  return failedSession(`${session.stages[0]?.error} ${key.error}`);
}

function failedSession(error: string): Session {
  return {stages: [{name: 'ssh', ms: 0, error}], hasStarted: false, environment: []};
}

/** Host keys are not verified, because the session carries no secret and forwards nothing. */
async function logIn(
  settings: Settings,
  {address, port}: LoginPlace,
  parts: readonly SessionCheck[],
): Promise<Session> {
  const options = [
    ...['BatchMode=yes', 'IdentitiesOnly=yes', 'IdentityAgent=none', 'ConnectTimeout=10', 'LogLevel=INFO'],
    ...['StrictHostKeyChecking=no', 'UserKnownHostsFile=/dev/null', 'GlobalKnownHostsFile=/dev/null'],
    // The default key exchange of some versions takes more CPU time than the rest of the login.
    'KexAlgorithms=^curve25519-sha256',
  ].map((option) => `-o${option}`);
  const argv = ['ssh', '-T', '-F', '/dev/null', ...options, '-i', keyPath, '-p', String(port), '-l', settings.user];
  const cleanup = settings.user === probeUser.name ? ['cleanup'] : [];
  const result = await command([...argv, address, 'sh', '-s'], {
    input: program(settings, [...parts, ...cleanup]),
    silenceMs,
  });
  const session = sessionOf(result);
  if (session.hasStarted) return {...session, stages: [{name: 'ssh', ms: result.firstOutputMs}, ...session.stages]};
  const lines = result.output.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('Warning: Perm'));
  return failedSession([...(result.hasTimedOut ? [result.error] : []), ...lines.slice(-3)].join(' ') || 'no output');
}

async function withoutLogin(
  settings: Settings,
  account: Account,
  parts: readonly SessionCheck[],
  last: LastSession,
): Promise<Session> {
  if (parts.length === 0) return {stages: [], hasStarted: true, environment: []};
  const result = await command(
    asUser(
      account,
      ['/bin/sh', '-s'],
      last.environment.filter((each) => !each.startsWith('PATH=')),
    ),
    {input: program(settings, parts), silenceMs},
  );
  const session = sessionOf(result);
  if (session.hasStarted) return session;
  const stages = parts.map((part) => ({name: stagesOf[part][0], ms: 0, error: result.error ?? 'no output'}));
  return {...session, stages};
}

/** Resolves to undefined for the other checks. Root must not write in a directory that a user controls. */
export async function worksForRoot(settings: Settings, {check, stage}: Attempt): Promise<boolean | undefined> {
  if (check === 'store') return stage !== 'volume' && settings.writeErrorFile !== undefined ? true : undefined;
  if (check !== 'slurm' && check !== 'job' && (check !== 'login' || stage !== 'shell')) return undefined;
  const result = await command(['env', 'HOME=/root', 'sh', '-s'], {input: program(settings, [check]), silenceMs});
  return attemptsOf(sessionOf(result).stages, [check], {}).some(({error}) => error === undefined);
}

function program({host, slurm, jobOptions}: Settings, parts: readonly string[]): string {
  return stagedProgram('session', [parts.join(' '), host, slurm.bin, ...jobOptions]);
}

/** A session that ends between two stages, as when a limit keeps it from forking, fails the login. */
function sessionOf({output, error = 'the session has ended'}: CommandResult): Session {
  const lastLines = error.split('\n').filter((line) => line !== '' && !line.startsWith('@hpcha'));
  const cutOff = lastLines.at(-1) ?? 'the session has ended';
  const session = parseStages(output, cutOff);
  const isExplained = session.hasFinished || session.stages.some((stage) => stage.error !== undefined);
  if (isExplained || !session.hasStarted) return session;
  return {...session, stages: [...session.stages, {name: 'shell', ms: 0, error: cutOff}]};
}

function attemptsOf(stages: readonly Stage[], parts: readonly SessionCheck[], where: Pick<Attempt, 'place'>) {
  return parts.flatMap((check) => {
    const own = stages.filter(({name}) => stagesOf[check].some((each) => each === name));
    return attemptOf({check, ...where}, own);
  });
}
