// The Slurm and munge checks that plans may name.

import type {Argv} from '../../base/core/argv.ts';
import type {CheckResult} from '../../base/core/check.ts';
import {generatedSecretPath} from '../../base/core/secret.ts';
import {isRunning} from '../../base/core/service.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import type {CheckContext, Output} from '../../engine/transport/host.ts';
import {type CheckGroup, holds, no, unknown} from '../check-group.ts';
import {parseUnitShow, unitShowCommand} from '../units.ts';
import {slurmLeaseChecks} from './lease-checks.ts';
import {parsePing} from './parse.ts';

function inspect(context: CheckContext, argv: Argv, signal: AbortSignal): Promise<Output> {
  return context.inspector(context.host).inspect(argv, {timeoutMs: 10_000}, signal);
}

/** Returns the first line of stderr, or of stdout if stderr is empty. */
function firstOutputLine(output: Output): string {
  const text = output.stderr.trim() === '' ? output.stdout : output.stderr;
  return text.trim().split('\n')[0]?.slice(0, 200) ?? '';
}

/**
 * Holds if munge accepts a credential created on this host. Keys on different hosts are compared by digest elsewhere.
 */
async function mungeWorks(context: CheckContext, _args: unknown, signal: AbortSignal): Promise<CheckResult> {
  const output = await inspect(context, ['sh', '-c', 'munge -n | unmunge'], signal);
  return holds(
    output.exitCode === 0,
    output.exitCode === 0 ? t('munge accepts its own credential') : firstOutputLine(output),
  );
}

/** Holds if the key in use is the one that hpcha-tui stores. Only then may that key be written to another host. */
async function mungeKeyIsOurs(context: CheckContext, args: {file: string}, signal: AbortSignal): Promise<CheckResult> {
  const inspector = context.inspector(context.host);
  const [used, stored] = await Promise.all([
    inspector.readFile(args.file, signal),
    inspector.readFile(generatedSecretPath('generated.munge'), signal),
  ]);
  if (used === null) return unknown(t('{path} does not exist', {path: args.file}));
  const same = stored !== null && stored.content.trim() === used.content.trim();
  const installCommand = 'install -o munge -g munge -m 0400 munge.key /etc/munge/munge.key';
  return holds(
    same,
    same
      ? t('the munge key in use matches the stored key')
      : t('the munge key in use was not created by hpcha-tui. Copy it to the new host manually: {command}', {
          command: installCommand,
        }),
  );
}

/** Holds if the unit runs and accounting responds from this host, through whichever slurmdbd is active. */
async function slurmdbdRuns(context: CheckContext, args: {bin: string}, signal: AbortSignal): Promise<CheckResult> {
  const units = ['slurmdbd.service'] as const;
  const shown = await context.reader(context.host).read(unitShowCommand('slurmdbd-unit', units), signal);
  const unit = parseUnitShow(shown.stdout, units, context.host).get('slurmdbd.service');
  if (!isRunning(unit)) return no(t('slurmdbd is {state}', {state: unit?.active ?? 'unknown'}));
  const sacctmgr = `${args.bin}sacctmgr`;
  const output = await inspect(
    context,
    [sacctmgr, '--noheader', '--parsable2', 'show', 'cluster', 'format=cluster'],
    signal,
  );
  return holds(output.exitCode === 0, output.exitCode === 0 ? t('accounting responds') : firstOutputLine(output));
}

/** Holds if this controller responds to a ping, whether it is active or standby. */
async function slurmctldResponds(context: CheckContext, {host, bin}: {bin: string; host: string}, signal: AbortSignal) {
  const output = await inspect(context, [`${bin}scontrol`, 'ping'], signal);
  const ping = parsePing(output.stdout, context.host).find((each) => each.host === host);
  if (ping === undefined) return no(t('scontrol ping does not list {host}', {host}));
  return holds(ping.up, `slurmctld (${ping.role}) on ${host} is ${ping.up ? 'up' : 'down'}`);
}

/** Holds if some slurmctld is active. A standby refuses this query. */
async function hasActiveController(context: CheckContext, args: {bin: string}, signal: AbortSignal) {
  const output = await inspect(context, [`${args.bin}sinfo`, '--noheader', '--format=%D'], signal);
  return holds(
    output.exitCode === 0,
    output.exitCode === 0 ? t('an active slurmctld responds') : firstOutputLine(output),
  );
}

/** Holds if that controller wrote the latest heartbeat (0 is the first SlurmctldHost). */
async function heartbeatBy(context: CheckContext, args: {path: string; index: number}, signal: AbortSignal) {
  const output = await inspect(context, ['od', '-An', '-v', '-tu1', '-j15', '-N1', args.path], signal);
  const index = output.stdout.trim();
  if (output.exitCode !== 0 || index === '')
    return unknown(firstOutputLine(output) || t('the heartbeat file cannot be read'));
  return holds(index === String(args.index), t('the heartbeat is written by controller {index}', {index}));
}

/**
 * Holds if no node is unresponsive (`*`), unknown, invalid or set down by Slurm. Nodes that are drained, or that an
 * operator has set down, pass, because that is intended.
 */
async function nodesUsable(context: CheckContext, args: {bin: string; nodes: readonly string[]}, signal: AbortSignal) {
  const wanted = args.nodes;
  const argv = [`${args.bin}sinfo`, '--noheader', '--format=%N|%T|%u|%E'] as const;
  const output = await inspect(context, argv, signal);
  if (output.exitCode !== 0) return no(firstOutputLine(output));
  const states = new Map(
    output.stdout.split('\n').flatMap((line) => {
      const [nodes = '', state = '', setBy = '', reason = ''] = line.split('|');
      const isSetDownByOperator = state === 'down' && !['slurm', 'Unknown'].includes(setBy);
      const isUsable = isSetDownByOperator || !/^$|^(down|inval|unk)|\*/.test(state);
      const text = reason === '' || reason === 'none' ? state : `${state} (${reason})`;
      return expandHostlist(nodes).map((node) => [node, {isUsable, text}] as const);
    }),
  );
  const bad = wanted.filter((node) => states.get(node)?.isUsable !== true);
  const named = bad.slice(0, 5).map((node) => `${node} ${states.get(node)?.text ?? 'not known to slurmctld'}`);
  const rest = bad.length > named.length ? ` and ${bad.length - named.length} more` : '';
  return holds(
    bad.length === 0,
    bad.length === 0 ? t('{count} nodes are up', {count: wanted.length}) : `${named.join(', ')}${rest}`,
  );
}

/** Arguments: `bin`, `job` (a name), `hosts`, `present`. Holds if squeue lists the job on all hosts, or on none. */
async function queueHas(
  context: CheckContext,
  args: {bin: string; job: string; hosts: readonly string[]; present: boolean},
  signal: AbortSignal,
) {
  const {job} = args;
  const wanted = args.present;
  const argv = [`${args.bin}squeue`, '--noheader', `--name=${job}`, '--format=%i'] as const;
  const seen = await Promise.all(
    args.hosts.map(async (host) => {
      const output = await context.inspector(host).inspect(argv, {timeoutMs: 10_000}, signal);
      return {host, output, present: output.stdout.trim() !== ''};
    }),
  );
  const unresponsive = seen.filter(({output}) => output.exitCode !== 0);
  if (unresponsive.length > 0)
    return unknown(unresponsive.map(({host, output}) => `${host}: ${firstOutputLine(output)}`).join(', '));
  const wrong = seen.filter(({present}) => present !== wanted).map(({host}) => host);
  const word = wanted ? 'does not see' : 'still sees';
  return holds(
    wrong.length === 0,
    wrong.length === 0 ? `${job}: as expected on every host` : `${wrong.join(', ')} ${word} ${job}`,
  );
}

/**
 * Arguments: `path`, `as` (a host). Holds if both hosts see the same link there, or both see no link. A client of a
 * shared file system can still have a renamed directory cached under its old name.
 */
async function seesSameLink(context: CheckContext, args: {path: string; as: string}, signal: AbortSignal) {
  const {path} = args;
  const argv = ['find', path, '-maxdepth', '0', '-printf', '%y %l'] as const;
  const seenBy = (host: string): Promise<Output> => context.inspector(host).inspect(argv, {timeoutMs: 10_000}, signal);
  const [own, reference] = await Promise.all([seenBy(context.host), seenBy(args.as)]);
  const failed = [own, reference].find(({exitCode}) => exitCode !== 0);
  if (failed !== undefined) return unknown(firstOutputLine(failed));
  return own.stdout === reference.stdout
    ? holds(true, path)
    : no(t('{host} still has the previous {path} cached. Mount its file system again.', {host: context.host, path}));
}

export const slurmChecks = {
  ...slurmLeaseChecks,
  'munge-works': mungeWorks,
  'munge-key-is-ours': mungeKeyIsOurs,
  'slurmdbd-runs': slurmdbdRuns,
  'slurmctld-answers': slurmctldResponds,
  'slurm-in-control': hasActiveController,
  'slurm-heartbeat-by': heartbeatBy,
  'slurm-nodes-usable': nodesUsable,
  'slurm-queue-has': queueHas,
  'slurm-sees-same-link': seesSameLink,
} satisfies CheckGroup;
