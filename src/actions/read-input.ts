// Parses the untyped input of actions. Every function throws an HpchaError with the code `usage` for invalid input.

import type {ActionInput, ActionValue} from '../base/core/action-form.ts';
import {services} from '../base/core/service.ts';
import {unixNamePattern} from '../base/core/unix-name.ts';
import {t} from '../base/text/phrases.ts';
import type {DrillInput} from './drill.ts';
import {inputError, requiredText} from './input-validation.ts';
import type {MaintenanceInput} from './maintenance.ts';
import {backupNamePattern} from './mariadb/backup-files.ts';
import type {RestoreInput} from './mariadb/restore.ts';
import type {PhaseRange} from './setup.ts';
import type {StopInput} from './stop-part.ts';
import {testNames} from './test/scenario.ts';
import type {TestInput} from './test.ts';
import {isUserName, type ResetInput} from './web/reset-web-password.ts';

/** `skip` is a string of numbers separated by spaces, because an input value cannot be a list. */
export function readRange({from, to, skip = '', degraded}: ActionInput): PhaseRange {
  const skipped = splitOnSpaces(skip).map(Number);
  if (!skipped.every(isPhase))
    throw inputError('phases', t('{given}: a phase must be a number from 0 to 7', {given: String(skip)}));
  if (isPhase(from) && isPhase(to) && from <= to)
    return {from, to, ...(skipped.length > 0 && {skip: skipped}), ...(degraded === true && {degraded})};
  throw inputError(
    'phases',
    t('phases {from} to {to}: expected two numbers from 0 to 7 in ascending order', {
      from: String(from),
      to: String(to),
    }),
  );
}

function splitOnSpaces(value: ActionValue): readonly string[] {
  return String(value)
    .split(' ')
    .filter((word) => word !== '');
}

function isPhase(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 7;
}

export function readStop({service}: ActionInput): StopInput {
  if (service === undefined) return {};
  const found = services.find((one) => one === service);
  if (found !== undefined && found !== 'host') return {service: found};
  const names = services.filter((one) => one !== 'host').join(', ');
  throw inputError('stop', t('unknown service {service}', {service: String(service)}), t('one of: {names}', {names}));
}

export function readTest({test, webUser, skip = ''}: ActionInput): TestInput {
  const found = (['all', ...testNames] as const).find((one) => one === test);
  if (found === undefined) {
    throw inputError(
      'test',
      t('unknown test {test}', {test: String(test)}),
      t('all, or one of: {names}', {names: testNames.join(', ')}),
    );
  }
  const skipped = splitOnSpaces(skip).map((name) => {
    const known = testNames.find((one) => one === name);
    if (known !== undefined) return known;
    throw inputError(
      'test',
      t('unknown test {test}', {test: name}),
      t('one of: {names}', {names: testNames.join(', ')}),
    );
  });
  const input = skipped.length === 0 ? {test: found} : {test: found, skip: skipped};
  if (webUser === undefined || webUser === '') return input;
  // The name is used in commands and as a directory name, so it must follow the rules of useradd(8).
  if (typeof webUser === 'string' && unixNamePattern.test(webUser)) return {...input, webUser};
  throw inputError(
    'test',
    t('{account} is not a valid Unix account name', {account: String(webUser)}),
    '--web-user NAME',
  );
}

export function readTarget({to}: ActionInput): {readonly to?: string} {
  return typeof to === 'string' && to !== '' ? {to} : {};
}

export function readDrill({drill, target}: ActionInput): DrillInput {
  if (typeof drill !== 'string') throw inputError('drill', t('no drill was specified'), 'hpcha-tui drill list');
  return {drill, ...(typeof target === 'string' ? {target} : {})};
}

/** `hours` is the time after which the maintenance is reported as overdue. The default is 2. */
export function readMaintenance({host, mode, hours}: ActionInput): MaintenanceInput {
  if (typeof host !== 'string' || host === '')
    throw inputError('maintenance', t('no controller was specified'), '--host HOST');
  if (mode !== 'on' && mode !== 'off')
    throw inputError(
      'maintenance',
      t('{given}: must be one of {names}', {given: `--mode ${String(mode)}`, names: 'on, off'}),
    );
  const wanted = hours ?? 2;
  if (typeof wanted === 'number' && wanted > 0 && wanted <= 720) return {host, mode, hours: wanted};
  throw inputError('maintenance', t('--hours {given}: must be greater than 0 and at most 720', {given: String(hours)}));
}

export function readUser({user}: ActionInput): ResetInput {
  const name = requiredText('reset-web-password', 'user', user).toLowerCase();
  if (isUserName(name)) return {user: name};
  throw inputError(
    'reset-web-password',
    t('--user {given}: use at most 64 lower-case letters, digits and . _ @ -', {given: name}),
  );
}

/** `from` and `database` become arguments of a script that runs as root, so both are restricted to plain names. */
export function readRestore({from, host, database}: ActionInput): RestoreInput {
  const restore = {
    ...(typeof from === 'string' && from !== '' ? {from} : {}),
    ...(typeof host === 'string' && host !== '' ? {host} : {}),
    ...(typeof database === 'string' && database !== '' ? {database} : {}),
  };
  if (restore.from !== undefined && !backupNamePattern.test(restore.from))
    throw inputError(
      'restore',
      t('--from {given}: not a valid backup name', {given: restore.from}),
      t('use a name such as 20261218T023000Z; restore --dry-run lists the backups'),
    );
  if (restore.database !== undefined && !/^[A-Za-z0-9_][A-Za-z0-9_-]{0,63}$/.test(restore.database))
    throw inputError('restore', t('--database {name}: use only letters, digits, _ and -', {name: restore.database}));
  return restore;
}

export function readEntry({path, keep}: ActionInput): {readonly path: string; readonly keep: string} {
  const text = requiredText('settle-gluster-entry', 'path', path);
  if (text.startsWith('/')) return {path: text, keep: requiredText('settle-gluster-entry', 'keep', keep)};
  throw inputError(
    'settle-gluster-entry',
    t('--path {given}: must start with / and be relative to the root of the volume', {given: text}),
  );
}
