// Wraps a reader to merge concurrent unit queries into one `systemctl show`, and to apply configured unit names.

import {HpchaError} from '../base/core/error.ts';
import type {ReadCommand} from '../base/core/read-command.ts';
import {t} from '../base/text/phrases.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import type {HostReader, ReadResult} from '../engine/transport/host.ts';
import {unitShowCommand} from './units.ts';

const separator = '--';

/** Returns the units that a command queries, or undefined if it is not a unit query. */
export function queriedUnits(command: ReadCommand): readonly string[] | undefined {
  // The arguments that precede the unit names in every unit query.
  const showArgs = unitShowCommand('', ['']).argv.slice(0, -1);
  const cut = command.argv.indexOf(separator);
  const words = command.argv.slice(0, cut + 1);
  return cut > 0 && words.join('\0') === showArgs.join('\0') ? command.argv.slice(cut + 1) : undefined;
}

/**
 * Wraps a reader so that unit queries made in the same turn of the event loop become one command. Each caller gets the
 * blocks of its own units. Other commands pass through, so no caller waits for a command that it did not request.
 */
export function gatherUnits(inner: HostReader, signal: AbortSignal): HostReader {
  const batch = new UnitQueryBatch(inner, signal);
  return {
    ...inner,
    read: async (command, own) =>
      queriedUnits(command) === undefined ? inner.read(command, own) : outputOf(await batch.query(command)),
    readAll: async (commands, own) => {
      const others = commands.filter((command) => queriedUnits(command) === undefined);
      const [units, rest] = await Promise.all([
        Promise.all(
          commands.filter((command) => queriedUnits(command) !== undefined).map((command) => batch.query(command)),
        ),
        others.length === 0 ? [] : inner.readAll(others, own),
      ]);
      const results = new Map([...units, ...rest].map((result) => [result.command, result]));
      return commands.map((command) => results.get(command) ?? missingResult(command, inner.host));
    },
  };
}

function outputOf(result: ReadResult) {
  if (result.kind === 'error') throw result.error;
  return result.output;
}

function missingResult(command: ReadCommand, where: string): ReadResult {
  return {
    kind: 'error',
    command,
    error: new HpchaError({code: 'bug', where, what: t('{command} returned no result', {command: command.name})}),
  };
}

class UnitQueryBatch {
  readonly #inner: HostReader;
  readonly #signal: AbortSignal;
  #pending: {readonly units: Set<string>; readonly pendingResult: Promise<ReadResult>} | undefined;

  constructor(inner: HostReader, signal: AbortSignal) {
    this.#inner = inner;
    this.#signal = signal;
  }

  async query(command: ReadCommand): Promise<ReadResult> {
    this.#pending ??= this.#open();
    const {units, pendingResult} = this.#pending;
    for (const unit of queriedUnits(command) ?? []) units.add(unit);
    return extractUnits(command, await pendingResult, [...units], this.#inner.host);
  }

  #open(): {readonly units: Set<string>; readonly pendingResult: Promise<ReadResult>} {
    const units = new Set<string>();
    // All probes of a collection start in one synchronous turn, so all have queued their units when it ends.
    const pendingResult = Promise.resolve().then(async () => {
      this.#pending = undefined;
      const command = unitShowCommand('units', [...units]);
      const [result] = await this.#inner.readAll([command], this.#signal);
      return result ?? missingResult(command, this.#inner.host);
    });
    return {units, pendingResult};
  }
}

/** Extracts the blocks of one command's units, in its own order, from the merged output. */
function extractUnits(command: ReadCommand, merged: ReadResult, order: readonly string[], where: string): ReadResult {
  if (merged.kind === 'error') return {kind: 'error', command, error: merged.error};
  const blocks = merged.output.stdout.split(/\n\s*\n/).filter((block) => block.trim() !== '');
  if (blocks.length !== order.length) {
    const what = t('systemctl show returned {count} of {total} units', {count: blocks.length, total: order.length});
    return {kind: 'error', command, error: new HpchaError({code: 'parse', where, what})};
  }
  const own = (queriedUnits(command) ?? []).map((unit) => blocks[order.indexOf(unit)]?.trim() ?? '');
  return {kind: 'output', command, output: {...merged.output, stdout: `${own.join('\n\n')}\n`}};
}

/**
 * Wraps a reader for hosts whose units have other names (`units` in the configuration). Output is matched by position,
 * so callers are unaffected.
 */
export function withUnitNames(inner: HostReader, {units}: ClusterConfig): HostReader {
  if (units === undefined) return inner;
  const names = new Map(
    Object.entries(units).map(([ours, theirs]) => [`${ours}.service`, `${theirs.replace(/\.service$/, '')}.service`]),
  );
  const theirs = (command: ReadCommand): ReadCommand => {
    const [first, ...more] = queriedUnits(command)?.map((unit) => names.get(unit) ?? unit) ?? [];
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
