// Builds and parses one `systemctl show` for several units.

import {HpchaError} from '../base/core/error.ts';
import type {UnitFacts} from '../base/core/facts/host.ts';
import type {ReadCommand} from '../base/core/read-command.ts';
import {t} from '../base/text/phrases.ts';

const properties = ['Id', 'LoadState', 'ActiveState', 'SubState', 'MainPID', 'NRestarts', 'UnitFileState'] as const;

/** Queries all units in one process. A missing unit is not an error (LoadState=not-found, exit code 0). */
export function unitShowCommand(name: string, units: readonly string[]): ReadCommand {
  return {
    name,
    argv: ['systemctl', 'show', `--property=${properties.join(',')}`, '--', ...units],
    privileged: false,
    timeoutMs: 5000,
  };
}

/**
 * Parses one block per unit, separated by empty lines. Unit names may be aliases (mysql → mariadb), so blocks are
 * matched by position. Throws `parse` if the number of blocks differs from the number of units.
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

/** systemd leaves these properties empty for a unit that never ran. Like systemd, we count that as 0. */
function wholeNumber(text: string | undefined): number {
  const value = Number(text ?? '0');
  return Number.isSafeInteger(value) && value >= 0 ? value : 0;
}
