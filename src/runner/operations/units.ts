// The `unit` operation: a systemd unit started or stopped, enabled or not, masked or not; only what differs is touched.

import {programText} from '../../assets.ts';
import {script} from '../../core/argv.ts';
import {HpchaError} from '../../core/error.ts';
import type {MarkName, RestartOperation, UnitOperation} from '../../core/operation.ts';
import {t} from '../../text/phrases.ts';
import type {HostInspector} from '../../transport/host.ts';
import {
  type ApplyContext,
  commandFailed,
  inspectTimeoutMs,
  lastLines,
  mustRun,
  type OperationKind,
} from './contract.ts';

// What systemd says about one unit, as far as an operation needs it.

export type UnitState = {
  /** LoadState: loaded, not-found, masked … */
  readonly load: string;
  /** ActiveState: active, inactive, failed, activating … */
  readonly active: string;
  /** UnitFileState: enabled, disabled, static, masked, masked-runtime … or ''. */
  readonly file: string;
  readonly mainPid: number;
  /** Files on disk are newer than what systemd has loaded. */
  readonly needReload: boolean;
};

const properties = 'LoadState,ActiveState,UnitFileState,MainPID,NeedDaemonReload';

export async function seeUnit(unit: string, inspector: HostInspector, signal: AbortSignal): Promise<UnitState> {
  return (await seeUnits([unit], inspector, signal))[0];
}

/** One question for all of them, answered in their order. */
export async function seeUnits(
  units: readonly [string, ...string[]],
  inspector: HostInspector,
  signal: AbortSignal,
): Promise<readonly [UnitState, ...UnitState[]]> {
  const argv = ['systemctl', 'show', '--no-pager', '-p', properties, '--', ...units] as const;
  const output = await inspector.inspect(argv, {timeoutMs: inspectTimeoutMs}, signal);
  const [first, ...others] = output.stdout.split('\n\n').flatMap((block) => readState(block) ?? []);
  if (output.exitCode === 0 && first !== undefined && others.length === units.length - 1) return [first, ...others];
  const what = t('cannot read the state of {unit} with systemctl: {why}', {
    unit: units.join(', '),
    why: lastLines(output.stderr, 3),
  });
  throw new HpchaError({code: 'command', where: inspector.host, what});
}

function readState(block: string): UnitState | null {
  const values = new Map(block.split('\n').map((line) => splitOnce(line)));
  const active = values.get('ActiveState');
  if (active === undefined) return null;
  return {
    load: values.get('LoadState') ?? '',
    active,
    file: values.get('UnitFileState') ?? '',
    mainPid: Number(values.get('MainPID') ?? '0'),
    needReload: values.get('NeedDaemonReload') === 'yes',
  };
}

function splitOnce(line: string): [string, string] {
  const at = line.indexOf('=');
  return at === -1 ? [line, ''] : [line.slice(0, at), line.slice(at + 1)];
}

type Change = 'unmask' | 'enable' | 'start' | 'reload' | 'stop' | 'disable' | 'mask';

type Seen = {readonly unit: UnitState; readonly members: readonly UnitState[]};

export const unitKind: OperationKind<UnitOperation> = {
  async inspect(wanted, {inspector}, signal) {
    const seen = await see(wanted, inspector, signal);
    const changes = changesFor(wanted, seen);
    if (changes.length === 0) return {needed: false};
    const idle = (wanted.members ?? []).filter((_name, index) => !runs(seen.members[index]));
    const why = idle.length > 0 && runs(seen.unit) ? ` (${idle.join(', ')})` : '';
    return {needed: true, diff: `${wanted.unit}: ${changes.join(', ')}${why}\n`};
  },

  async apply(wanted, context, signal) {
    const seen = await see(wanted, context.inspector, signal);
    if ([seen.unit, ...seen.members].some(({needReload}) => needReload)) {
      await mustRun(context, ['systemctl', 'daemon-reload'], signal);
    }
    const changes = changesFor(wanted, seen);
    for (const change of changes) await carryOut(change, wanted, context, signal);
    // systemctl does not sync its links, which lie in several directories. A power failure would undo the change.
    if (changes.some((change) => appliesAtBoot(change, wanted)))
      await mustRun(context, ['sync', '-f', '/etc/systemd/system'], signal);
    // What ran before has not read what its pending restart is for.
    const startedAll = changes.includes('start') && !runs(seen.unit) && !seen.members.some(runs);
    return startedAll ? {clears: wanted.clears ?? []} : {};
  },
};

function appliesAtBoot(change: Change, wanted: UnitOperation): boolean {
  return change === 'mask' ? wanted.masked === 'persistent' : ['enable', 'disable', 'unmask'].includes(change);
}

async function see(wanted: UnitOperation, inspector: HostInspector, signal: AbortSignal): Promise<Seen> {
  const [unit, ...members] = await seeUnits([wanted.unit, ...(wanted.members ?? [])], inspector, signal);
  return {unit, members};
}

function runs(state: UnitState | undefined): boolean {
  return state !== undefined && ['active', 'reloading'].includes(state.active);
}

/** In the order in which they can be done: what is masked cannot start, what runs is stopped before it is masked. */
function changesFor(wanted: UnitOperation, {unit: state, members}: Seen): readonly Change[] {
  const maskedNow = state.file === 'masked' || state.file === 'masked-runtime' || state.load === 'masked';
  const changes: Change[] = [];
  if (wanted.masked === false && maskedNow) changes.push('unmask');
  if (wanted.enabled === true && !isEnabled(state.file)) changes.push('enable');
  if (wanted.state === 'started' && !(runs(state) && members.every(runs))) changes.push('start');
  if (wanted.state === 'reloaded') changes.push('reload');
  if (wanted.state === 'stopped' && !['inactive', 'failed'].includes(state.active)) changes.push('stop');
  if (wanted.enabled === false && (state.file === 'enabled' || state.file === 'enabled-runtime'))
    changes.push('disable');
  if (typeof wanted.masked === 'string' && !isMasked(wanted.masked, state.file)) changes.push('mask');
  return changes;
}

/** Units without an [Install] section (static, generated …) cannot be enabled and need not be. */
function isEnabled(file: string): boolean {
  return ['enabled', 'static', 'alias', 'indirect', 'generated', 'transient'].includes(file);
}

function isMasked(how: 'runtime' | 'persistent', file: string): boolean {
  return file === 'masked' || (how === 'runtime' && file === 'masked-runtime');
}

async function carryOut(
  change: Change,
  wanted: UnitOperation,
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  const {unit} = wanted;
  switch (change) {
    case 'unmask':
      await mustRun(context, ['systemctl', '--runtime', 'unmask', unit], signal);
      await mustRun(context, ['systemctl', 'unmask', unit], signal);
      return;
    case 'enable':
      // Else each unit with an init script costs three reloads of systemd: two are update-rc.d's.
      await mustRun(context, ['env', 'SYSTEMD_OFFLINE=1', 'systemctl', change, unit], signal);
      await mustRun(context, ['systemctl', 'daemon-reload'], signal);
      return;
    case 'mask': {
      const runtime = wanted.masked === 'runtime' ? ['--runtime'] : [];
      await mustRun(context, ['systemctl', ...runtime, 'mask', unit], signal);
      return;
    }
    default:
      await mustRun(context, ['systemctl', change, unit], signal);
  }
}

// Restart marks: small files on the controller that outlive this program, its connection and a power cut.

const directory = '/var/lib/hpcha/pending';

const leave = programText('runner/leave-marks.sh');

const remove = programText('runner/remove-marks.sh');

export async function leaveMarks(
  names: readonly MarkName[],
  context: ApplyContext,
  signal: AbortSignal,
): Promise<void> {
  if (names.length > 0) await mustRun(context, script('hpcha-mark', leave, directory, ...names), signal);
}

export async function clearMark(name: MarkName, context: ApplyContext, signal: AbortSignal): Promise<void> {
  await mustRun(context, script('hpcha-unmark', remove, directory, name), signal);
}

export async function hasMark(name: MarkName, inspector: HostInspector, signal: AbortSignal): Promise<boolean> {
  const argv = ['test', '-e', `${directory}/${name}`] as const;
  const output = await inspector.inspect(argv, {timeoutMs: inspectTimeoutMs}, signal);
  if (output.exitCode > 1) throw commandFailed(inspector.host, argv, output);
  return output.exitCode === 0;
}

// The `restart` operation: acts while a restart mark is pending, so a run that died before its restart does not forget it.

export const restartKind: OperationKind<RestartOperation> = {
  async inspect(restart, {inspector}, signal) {
    if (!(await hasMark(restart.mark, inspector, signal))) return {needed: false};
    return {needed: true, diff: `${restart.unit}: ${restart.how} (its configuration changed)\n`};
  },

  async apply(restart, context, signal) {
    const state = await seeUnit(restart.unit, context.inspector, signal);
    if (state.needReload) await mustRun(context, ['systemctl', 'daemon-reload'], signal);
    // A unit that is stopped reads its configuration when it is started: whoever stopped it decides when.
    const verb = restart.how === 'reload' ? 'try-reload-or-restart' : 'try-restart';
    await mustRun(context, ['systemctl', verb, restart.unit], signal);
    await startFailed(restart.members ?? [], context, signal);
    return {clears: [restart.mark]};
  },
};

async function startFailed(members: readonly string[], context: ApplyContext, signal: AbortSignal): Promise<void> {
  const [first, ...others] = members;
  if (first === undefined) return;
  const states = await seeUnits([first, ...others], context.inspector, signal);
  const failed = members.filter((_name, index) => states[index]?.active === 'failed');
  if (failed.length > 0) await mustRun(context, ['systemctl', 'start', ...failed], signal);
}
