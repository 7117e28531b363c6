// The `package` operation: what is missing gets installed, and nothing that a package ships is started by that.

import {randomBytes} from 'node:crypto';
import {existsSync} from 'node:fs';
import {join} from 'node:path';
import {programText} from '../../assets.ts';
import {aptFailure} from '../../bundle/apt-failure.ts';
import {type BundleFile, readManifest} from '../../bundle/manifest.ts';
import {script, withConstants} from '../../core/argv.ts';
import {isPackageName} from '../../core/distribution.ts';
import {HpchaError, isHpchaError} from '../../core/error.ts';
import type {Text} from '../../core/message.ts';
import type {PackageOperation, ProgramOperation} from '../../core/operation.ts';
import {t} from '../../text/phrases.ts';
import {pauseUnlessAborted} from '../../transport/errors.ts';
import type {HostInspector} from '../../transport/host.ts';
import {copyProgress, digestCommand, digestOf, sendFile, sendProgram} from '../send-file.ts';
import {
  type ApplyContext,
  commandFailed,
  type InspectContext,
  inspectTimeoutMs,
  lastLines,
  mustRun,
  type OperationKind,
} from './contract.ts';

const bundlePath = '/var/cache/hpcha/bundle';

/** Its own apt says which. Rejects with HpchaError; files that are missing or damaged here are named before any is sent. */
async function bringPackages(
  folder: string,
  names: readonly string[],
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  const where = context.writer.host;
  const manifest = await readManifest(folder);
  const send = async (files: readonly BundleFile[]): Promise<void> => {
    const bad: string[] = [];
    for (const {file, sha256} of files)
      if (!existsSync(join(folder, file)) || (await digestOf(join(folder, file))) !== sha256) bad.push(file);
    if (bad.length > 0)
      throw new HpchaError({
        code: 'missing',
        where,
        what: t('missing or damaged in the bundle: {names}', {names: bad.join(', ')}),
        hint: `hpcha-tui bundle --release ${manifest.system} --output ${folder}`,
      });
    const report = copyProgress(
      files.reduce((sum, {bytes}) => sum + bytes, 0),
      context,
    );
    let done = 0;
    for (const {file, bytes} of files) {
      await sendFile(
        join(folder, file),
        {path: `${bundlePath}/${file}`, mode: '0644'},
        context,
        (sent) => report(done + sent),
        signal,
      );
      done += bytes;
    }
  };
  await send([manifest.index]);
  const argv = script('hpcha-bundle-needs', programText('host/bundle-needs.sh'), bundlePath, ...names);
  const {exitCode, stdout, stderr} = await context.writer.run(
    argv,
    context.permit,
    {timeoutMs: context.timeoutMs},
    signal,
  );
  if (exitCode !== 0) throw new HpchaError({code: 'command', where, ...aptFailure(`${stdout}\n${stderr}`)});
  const needed = [...stdout.matchAll(/^Inst (\S+)/gm)].flatMap(([, name = '']) => manifest.packages[name] ?? []);
  await send(needed.filter(({sha256}) => !stdout.includes(sha256)));
}

// The shell script that installs Debian packages without letting any of them start a service.

/** First line of our policy, by which a leftover is recognised. */
const policyMark = '# hpcha: no service is started by a package while it is being installed';

/**
 * Two things are different for the installation, in a mount namespace of its own: when it dies, however it dies, nothing is left.
 *
 * No starts: invoke-rc.d and deb-systemd-invoke ask /usr/sbin/policy-rc.d before they start or restart anything; 101 forbids it
 * (Debian policy-rc.d specification). The mount needs something to be mounted on: an empty file that cannot be executed means
 * nothing to anybody, and an administrator's own policy is untouched.
 *
 * No enabling of services: a package enables what it ships, so a controller that lost its power between installation and
 * configuration would come back with a database, a Redis and a slurmctld in the distribution's defaults. deb-systemd-helper
 * writes into a copy of /etc/systemd/system; what is not the link of a service (timers such as logrotate's) is copied back.
 */
const outer = (names: readonly string[]): string =>
  withConstants(programText('packages/without-starts.sh'), {policyMark, names: names.join(' ')});

const inner = programText('packages/install.sh');

/** Names must already be known to be package names: they go into a script. Without any, everything is upgraded. */
export function installScript(names: readonly string[], fromBundle = false): string {
  return `mkdir -p /run/hpcha
cat > /run/hpcha/install.sh <<'END_OF_INSTALL'
verb=${names.length === 0 ? 'dist-upgrade' : 'install'}
source='${fromBundle ? `-c ${bundlePath}/apt.conf` : ''}'
${inner}
END_OF_INSTALL
${outer(names)}`;
}

// A long command that does not care whether the connection of the Runner survives: it runs as a transient unit.

/** Under /run: gone with a reboot, like the job itself. */
const directory = '/run/hpcha/jobs';

const begin = programText('packages/begin.sh');

const wait = programText('packages/wait.sh');

const clear = 'rm -f "$1/$2.sh" "$1/$2.out" "$1/$2.rc"';

/** How often a job's last line comes back while it runs. */
const longestWaitSeconds = 3;

export type JobResult = {readonly exitCode: number; readonly tail: Text};

/**
 * Runs a POSIX shell script on the host as root and waits for its end, over as many connections as that takes.
 * Rejects with `unreachable` or `timeout` while its end has not been seen: the caller must call that unknown.
 */
export async function runJob(body: string, context: ApplyContext, signal: AbortSignal): Promise<JobResult> {
  const id = randomBytes(6).toString('hex');
  const deadline = performance.now() + context.timeoutMs;
  await mustRun(context, script('hpcha-job-begin', begin, directory, id), signal, {stdin: body});
  let shown = '';
  while (performance.now() < deadline) {
    const seen = await inspectJob(id, context, deadline, signal);
    if (seen.kind === 'ended') {
      await mustRun(context, script('hpcha-job-clear', clear, directory, id), signal);
      return seen;
    }
    if (seen.kind === 'gone') {
      const what = t('the command on {host} was interrupted by a reboot or by systemctl stop; last output: {what}', {
        host: context.writer.host,
        what: seen.tail,
      });
      throw new HpchaError({code: 'unreachable', where: context.writer.host, what});
    }
    if (seen.tail !== '' && String(seen.tail) !== shown) context.progress(seen.tail);
    shown = String(seen.tail);
  }
  const what = t('still running after {seconds} s as unit {unit}: {what}', {
    seconds: Math.round(context.timeoutMs / 1000),
    unit: `hpcha-job-${id}`,
    what: shown,
  });
  throw new HpchaError({
    code: 'timeout',
    where: context.writer.host,
    what,
    hint: t('wait for the unit to finish, then run the command again'),
  });
}

type JobSeen = ({readonly kind: 'ended'} & JobResult) | {readonly kind: 'gone' | 'running'; readonly tail: Text};

async function inspectJob(id: string, context: ApplyContext, deadline: number, signal: AbortSignal): Promise<JobSeen> {
  const turn = Math.max(1, Math.min(longestWaitSeconds, Math.floor((deadline - performance.now()) / 1000)));
  const argv = script('hpcha-job-wait', wait, directory, id, String(turn));
  try {
    const output = await mustRun(context, argv, signal, {timeoutMs: 15_000});
    const [first = '', ...rest] = output.stdout.split('\n');
    if (first === 'running' || first === 'gone') return {kind: first, tail: lastLines(rest.join('\n'), 3)};
    return {kind: 'ended', exitCode: Number(first), tail: lastLines(rest.join('\n'), 200)};
  } catch (thrown) {
    // The job goes on without us: a lost connection is a reason to connect again, not a verdict.
    const gone = isHpchaError(thrown) && (thrown.code === 'unreachable' || thrown.code === 'timeout');
    if (!gone || signal.aborted || performance.now() >= deadline) throw thrown;
    await pauseUnlessAborted(1000, signal);
    return {kind: 'running', tail: t('connection lost, reconnecting')};
  }
}

export const packageKind: OperationKind<PackageOperation> = {
  async inspect(wanted, {inspector}, signal) {
    if (wanted.upgrade) {
      const {stdout, exitCode} = await inspector.inspect(
        ['apt-get', '--simulate', '--no-install-recommends', 'dist-upgrade'],
        {timeoutMs: 60_000},
        signal,
      );
      const changes = stdout.match(/^(Conf|Remv) \S+ \S+/gm) ?? [];
      return {
        needed: exitCode !== 0 || changes.length > 0,
        diff: changes.map((line) => `${line.replace(/[[\]()]/g, '')}\n`).join(''),
      };
    }
    const missing = await missingOf(wanted.names, inspector, signal);
    if (missing.length === 0) return {needed: false};
    return {needed: true, diff: `install ${missing.join(' ')}\n`};
  },

  async apply(wanted, context, signal) {
    const missing = wanted.upgrade ? [] : await missingOf(wanted.names, context.inspector, signal);
    if (missing.length === 0 && !wanted.upgrade) return {};
    const {bundle} = wanted;
    if (bundle !== undefined) await bringPackages(bundle, missing, context, signal);
    const result = await runJob(installScript(missing, bundle !== undefined), context, signal);
    if (result.exitCode !== 0)
      throw new HpchaError({code: 'command', where: context.writer.host, ...aptFailure(String(result.tail))});
    if (bundle !== undefined) await mustRun(context, ['rm', '-rf', bundlePath], signal);
    return {};
  },
};

/** Half-installed and half-configured packages count as missing. */
async function missingOf(
  names: readonly string[],
  inspector: HostInspector,
  signal: AbortSignal,
): Promise<readonly string[]> {
  for (const name of names) refuseOddName(name, inspector.host);
  const argv = ['dpkg-query', '-W', '-f', '${Package} ${db:Status-Status}\\n', '--', ...names] as const;
  const output = await inspector.inspect(argv, {timeoutMs: inspectTimeoutMs}, signal);
  // 1: at least one of them is unknown to dpkg; the others are printed all the same.
  if (output.exitCode > 1) throw commandFailed(inspector.host, argv, output);
  const installed = new Set(
    output.stdout.split('\n').flatMap((line) => {
      const [name, status] = line.split(' ');
      return name !== undefined && status === 'installed' ? [name] : [];
    }),
  );
  return names.filter((name) => !installed.has(name));
}

function refuseOddName(name: string, host: string): void {
  if (isPackageName(name)) return;
  throw new HpchaError({code: 'bug', where: host, what: t('"{name}" is not a package name', {name})});
}

// The `program` operation: the single executable of this build at its place on a controller; compared by sha256, sent once.

export const programKind: OperationKind<ProgramOperation> = {
  async inspect({path}, context, signal) {
    const wanted = await digestOf(await localProgram(context));
    const there = await context.inspector.inspect(digestCommand(path), {timeoutMs: inspectTimeoutMs}, signal);
    const found = there.exitCode === 0 ? (there.stdout.trim().split(/\s+/)[0] ?? '') : '';
    if (found === wanted) return {needed: false};
    return {needed: true, diff: `${path}: sha256 ${found.slice(0, 12) || 'none'} → ${wanted.slice(0, 12)}\n`};
  },

  async apply({path}, context, signal) {
    const {writer, permit} = context;
    const local = await localProgram(context);
    context.progress(t('uploading the hpcha-tui executable (once per build)'));
    await sendProgram(local, {writer, path, part: permit.runId}, permit, signal);
    return {saw: `sha256 ${(await digestOf(local)).slice(0, 12)}`};
  },
};

async function localProgram({program, inspector}: InspectContext): Promise<string> {
  const source = (await program?.()) ?? {path: null, why: t('this run has no hpcha-tui executable to upload')};
  if (source.path !== null) return source.path;
  throw new HpchaError({
    code: 'missing',
    where: inspector.host,
    what: source.why,
    hint: t('build the executable with npm run package, then run the command again'),
  });
}
