// The host checks that plans may name: units, packages, files, ports, mounts and the firewall table.

import type {Argv} from '../../base/core/argv.ts';
import {HpchaError, isHpchaError, isNoResponse} from '../../base/core/error.ts';
import {concat} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import type {CheckContext, Output} from '../../engine/transport/host.ts';
import {type CheckGroup, holds, no, yes} from '../check-group.ts';

const readTimeoutMs = 10_000;

/** Runs a read-only command on the check's host. Throws `parse` if the output is truncated. */
export async function inspect(
  context: CheckContext,
  argv: Argv,
  signal: AbortSignal,
  timeoutMs = readTimeoutMs,
): Promise<Output> {
  const output = await context.inspector(context.host).inspect(argv, {timeoutMs}, signal);
  if (output.truncated) {
    throw new HpchaError({
      code: 'parse',
      where: context.host,
      what: t('the output of {command} exceeds the size limit', {command: argv.slice(0, 3).join(' ')}),
    });
  }
  return output;
}

async function unitState(context: CheckContext, unit: string, signal: AbortSignal): Promise<string> {
  const output = await inspect(context, ['systemctl', 'show', '--value', '-p', 'ActiveState', '--', unit], signal);
  const state = output.stdout.trim();
  if (output.exitCode === 0 && state !== '') return state;
  throw new HpchaError({
    code: 'command',
    where: context.host,
    what: t('systemctl reported no state for {unit}', {unit}),
  });
}

export const hostChecks = {
  'unit-active': async (context, args: {unit: string}, signal) => {
    const state = await unitState(context, args.unit, signal);
    return holds(state === 'active', `${args.unit} is ${state}`);
  },

  /** A failed unit also counts as inactive. */
  'unit-inactive': async (context, args: {unit: string}, signal) => {
    const state = await unitState(context, args.unit, signal);
    return holds(['inactive', 'failed'].includes(state), `${args.unit} is ${state}`);
  },

  /** Holds if dpkg lists all of them as installed. */
  'packages-installed': async (context, {names}: {names: readonly string[]}, signal) => {
    const output = await inspect(
      context,
      ['dpkg-query', '-W', '-f', '${Package} ${db:Status-Status}\\n', ...names],
      signal,
    );
    const installed = new Set(output.stdout.split('\n').flatMap((line) => /^(\S+) installed$/.exec(line)?.[1] ?? []));
    const missing = names.filter((name) => !installed.has(name));
    return missing.length === 0
      ? yes(t('{count} packages are installed', {count: names.length}))
      : no(t('not installed: {names}', {names: missing.join(', ')}));
  },

  /** Holds if the command exits with 0. */
  'command-succeeds': async (context, args: {argv: readonly string[]}, signal) => {
    const [program = 'false', ...words] = args.argv;
    const output = await context.inspector(context.host).inspect([program, ...words], {timeoutMs: 12_000}, signal);
    return holds(output.exitCode === 0, `${output.stdout}${output.stderr}`.trim().slice(-600));
  },
  'power-is': async (context, args: {state: string}, signal) => {
    const state = await context.inspector(context.host).powerState(signal);
    return holds(state === args.state, `BMC: ${state}`);
  },
  /** The only sign that a host without a BMC has shut down. */
  'ssh-closed': async (context, _args: unknown, signal) => {
    try {
      await context.reader(context.host).ping(signal);
      return no(t('{host} still responds', {host: context.host}));
    } catch (thrown) {
      if (isHpchaError(thrown) && isNoResponse(thrown.code)) return yes(thrown.what);
      throw thrown;
    }
  },
  'path-exists': async (context, {path}: {path: string}, signal) => {
    const output = await inspect(context, ['test', '-e', path], signal);
    return holds(
      output.exitCode === 0,
      output.exitCode === 0 ? t('{path} exists', {path}) : t('{path} does not exist', {path}),
    );
  },

  /** Holds if the file was modified within that time, by the host's clock. */
  'file-fresh': async (context, args: {path: string; seconds: number}, signal) => {
    const {path} = args;
    const within = args.seconds;
    const output = await inspect(
      context,
      ['sh', '-c', 'echo $(($(date +%s) - $(stat -c %Y "$1")))', 'hpcha-age', path],
      signal,
    );
    const age = Number.parseInt(output.stdout, 10);
    if (output.exitCode !== 0 || Number.isNaN(age)) return no(t('{path} does not exist', {path}));
    return holds(age <= within, t('{path} is {seconds} s old', {path, seconds: age}));
  },

  /** Holds if a process listens on it. */
  'port-open': async (context, {port}: {port: number}, signal) => {
    const output = await inspect(context, ['ss', '-Hltn', `sport = :${port}`], signal);
    const open = output.exitCode === 0 && output.stdout.trim() !== '';
    return holds(open, open ? t('port {port} is open', {port}) : t('nothing is listening on port {port}', {port}));
  },

  /** Reads /proc/mounts and never touches the mount, which may hang. */
  mounted: async (context, {path, fstype}: {path: string; fstype?: string}, signal) => {
    const types = await mountedTypes(context, path, signal);
    const type = types.at(-1);
    const isMounted = fstype === undefined ? type !== undefined : type === fstype;
    return holds(isMounted, concat`${path}: ${type ?? t('nothing is mounted')}`);
  },

  /** Holds if nothing is mounted there. */
  'not-mounted': async (context, {path}: {path: string}, signal) => {
    const types = await mountedTypes(context, path, signal);
    return holds(types.length === 0, concat`${path}: ${types.at(-1) ?? t('nothing is mounted')}`);
  },

  'firewall-loaded': async (context, _args: unknown, signal) => {
    const output = await inspect(context, ['nft', 'list', 'table', 'inet', 'hpcha'], signal);
    const loaded = output.exitCode === 0;
    return holds(
      loaded,
      loaded
        ? t('nftables table inet hpcha is loaded')
        : t('nftables table inet hpcha is not loaded: {output}', {output: output.stderr.trim().slice(0, 200)}),
    );
  },
} satisfies CheckGroup;

async function mountedTypes(context: CheckContext, path: string, signal: AbortSignal): Promise<readonly string[]> {
  const output = await inspect(context, ['cat', '/proc/mounts'], signal);
  const lines = output.stdout.split('\n').map((line) => line.split(' '));
  return lines.filter(([, target]) => target === path).flatMap(([, , type]) => (type === undefined ? [] : [type]));
}
