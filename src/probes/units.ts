// One `systemctl show` for several units: the command, its parser, and one question for all probes that ask at the same moment.

import type {ClusterConfig} from '../config/schema.ts';
import type {ReadCommand} from '../core/argv.ts';
import {HpchaError} from '../core/error.ts';
import type {UnitFacts} from '../core/facts/host.ts';
import {t} from '../text/phrases.ts';
import type {HostReader, ReadResult} from '../transport/host.ts';

const properties = ['Id', 'LoadState', 'ActiveState', 'SubState', 'MainPID', 'NRestarts', 'UnitFileState'] as const;

/** Asks for all these units in one process. A unit that does not exist is an answer (LoadState=not-found, exit code 0). */
export function unitShowCommand(name: string, units: readonly string[]): ReadCommand {
  return {
    name,
    argv: ['systemctl', 'show', `--property=${properties.join(',')}`, '--', ...units],
    privileged: false,
    timeoutMs: 5000,
  };
}

/**
 * Blocks in the order of the units asked for, an empty line between them. Names may be aliases (mysql → mariadb), so they are
 * matched by position; another number of blocks is no answer (HpchaError `parse`).
 */
export function parseUnitShow(text: string, units: readonly string[], where: string): ReadonlyMap<string, UnitFacts> {
  const blocks = text.split(/\n\s*\n/).filter((block) => block.trim() !== '');
  if (blocks.length !== units.length) {
    throw new HpchaError({
      code: 'parse',
      where,
      what: t('systemctl show returned {count} of {total} units', {count: blocks.length, total: units.length}),
    });
  }
  return new Map(units.map((unit, index) => [unit, parseBlock(unit, blocks[index] ?? '', where)]));
}

function parseBlock(unit: string, block: string, where: string): UnitFacts {
  const values = new Map(
    block.split('\n').flatMap((line): readonly (readonly [string, string])[] => {
      const at = line.indexOf('=');
      return at < 0 ? [] : [[line.slice(0, at), line.slice(at + 1).trim()]];
    }),
  );
  const load = values.get('LoadState');
  const active = values.get('ActiveState');
  if (load === undefined || active === undefined || active === '') {
    throw new HpchaError({code: 'parse', where, what: t('systemctl reported no state for {unit}', {unit})});
  }
  return {
    unit,
    active: load === 'not-found' ? 'not-found' : active,
    sub: values.get('SubState') ?? '',
    mainPid: wholeNumber(values.get('MainPID')),
    restarts: wholeNumber(values.get('NRestarts')),
    enabled: values.get('UnitFileState') ?? '',
  };
}

/** systemd leaves these empty where they have no meaning (a unit that never ran): then 0, as systemd itself counts. */
function wholeNumber(text: string | undefined): number {
  const value = Number(text ?? '0');
  return Number.isSafeInteger(value) && value >= 0 ? value : 0;
}

// Asks a host's service manager once for what several probes want of it at the same moment: each command costs it more than the answer.

const separator = '--';
/** The words of every look at units, up to the units themselves. */
const showArgs = unitShowCommand('', ['']).argv.slice(0, -1);

/** Units that a look asks for, or undefined where it is another kind of look. */
export function unitsOf(command: ReadCommand): readonly string[] | undefined {
  const cut = command.argv.indexOf(separator);
  const words = command.argv.slice(0, cut + 1);
  return cut > 0 && words.join('\0') === showArgs.join('\0') ? command.argv.slice(cut + 1) : undefined;
}

/**
 * A reader that sends looks at units together: those asked for in the same turn become one command, and each
 * look gets the blocks of its own units. Everything else goes its own way, so that nothing waits for anything it did not ask.
 */
export function gatherUnits(inner: HostReader, signal: AbortSignal): HostReader {
  const gathering = new UnitGathering(inner, signal);
  return {
    ...inner,
    read: async (command, own) =>
      unitsOf(command) === undefined ? inner.read(command, own) : outputOf(await gathering.ask(command)),
    readAll: async (commands, own) => {
      const others = commands.filter((command) => unitsOf(command) === undefined);
      const [units, rest] = await Promise.all([
        Promise.all(
          commands.filter((command) => unitsOf(command) !== undefined).map((command) => gathering.ask(command)),
        ),
        others.length === 0 ? [] : inner.readAll(others, own),
      ]);
      const results = new Map([...units, ...rest].map((result) => [result.command, result]));
      return commands.map((command) => results.get(command) ?? missing(command, inner.host));
    },
  };
}

function outputOf(result: ReadResult) {
  if (result.kind === 'error') throw result.error;
  return result.output;
}

function missing(command: ReadCommand, where: string): ReadResult {
  return {
    kind: 'error',
    command,
    error: new HpchaError({code: 'bug', where, what: t('{command} returned no result', {command: command.name})}),
  };
}

class UnitGathering {
  readonly #inner: HostReader;
  readonly #signal: AbortSignal;
  #pending: {readonly units: Set<string>; readonly answer: Promise<ReadResult>} | undefined;

  constructor(inner: HostReader, signal: AbortSignal) {
    this.#inner = inner;
    this.#signal = signal;
  }

  async ask(command: ReadCommand): Promise<ReadResult> {
    this.#pending ??= this.#open();
    const {units, answer} = this.#pending;
    for (const unit of unitsOf(command) ?? []) units.add(unit);
    return share(command, await answer, [...units], this.#inner.host);
  }

  #open(): {readonly units: Set<string>; readonly answer: Promise<ReadResult>} {
    const units = new Set<string>();
    // All probes of a collection start in one synchronous turn, so the end of that turn is when all have asked.
    const answer = Promise.resolve().then(async () => {
      this.#pending = undefined;
      const command = unitShowCommand('units', [...units]);
      const [result] = await this.#inner.readAll([command], this.#signal);
      return result ?? missing(command, this.#inner.host);
    });
    return {units, answer};
  }
}

/** The blocks of one look's units, in its own order, cut from the common answer. */
function share(command: ReadCommand, common: ReadResult, order: readonly string[], where: string): ReadResult {
  if (common.kind === 'error') return {kind: 'error', command, error: common.error};
  const blocks = common.output.stdout.split(/\n\s*\n/).filter((block) => block.trim() !== '');
  if (blocks.length !== order.length) {
    const what = t('systemctl show returned {count} of {total} units', {count: blocks.length, total: order.length});
    return {kind: 'error', command, error: new HpchaError({code: 'parse', where, what})};
  }
  const own = (unitsOf(command) ?? []).map((unit) => blocks[order.indexOf(unit)]?.trim() ?? '');
  return {kind: 'output', command, output: {...common.output, stdout: `${own.join('\n\n')}\n`}};
}

/** A reader for machines whose units have other names (`units` of the configuration). Answers are matched by position, so nobody else notices. */
export function withUnitNames(inner: HostReader, {units}: ClusterConfig): HostReader {
  if (units === undefined) return inner;
  const names = new Map(
    Object.entries(units).map(([ours, theirs]) => [`${ours}.service`, `${theirs.replace(/\.service$/, '')}.service`]),
  );
  const theirs = (command: ReadCommand): ReadCommand => {
    const [first, ...more] = unitsOf(command)?.map((unit) => names.get(unit) ?? unit) ?? [];
    return first === undefined ? command : unitShowCommand(command.name, [first, ...more]);
  };
  return {
    ...inner,
    read: (command, signal) => inner.read(theirs(command), signal),
    readAll: async (commands, signal) =>
      (await inner.readAll(commands.map(theirs), signal)).map((result, index) => ({
        ...result,
        command: commands[index] ?? result.command,
      })),
  };
}
