// Defines the internal commands that run on a controller as root or under systemd: `serve`, `send-test-alert`,
// `administrator` and `web-round-trip`. Passwords are passed to them only on stdin.

import {isIP} from 'node:net';
import type {Command} from 'commander';
import {HpchaError} from '../../base/core/error.ts';
import type {AuthTask} from '../../portal/auth/administrator.ts';
import type {CliIo} from './io.ts';
import type {Bind, CommandOptions} from './options.ts';
import {exitAfterFailure} from './services/exit-after-failure.ts';

export function addServeCommand(program: Command, bind: Bind): void {
  bind(program.command('send-test-alert', {hidden: true}), async (io) =>
    (await import('../../portal/alerts/test-alerts.ts')).sendTestAlerts(io.stdout),
  );
  bind(
    program
      .command('serve <name>', {hidden: true})
      .option('--settings <file>')
      .option('--credentials <dir>')
      .option('--migrate')
      .option('--first-admin <name>')
      .option('--any-admin'),
    async (io, options, args) => runServe(io, options, args[0] ?? ''),
  );
}

async function runServe(io: CliIo, options: CommandOptions, name: string): Promise<number> {
  const {settingsPath} = await import('../../portal/settings.ts');
  const file = typeof options['settings'] === 'string' ? options['settings'] : settingsPath;
  const credentials = options['credentials'];
  const env = typeof credentials === 'string' ? {...io.env, CREDENTIALS_DIRECTORY: credentials} : io.env;
  const task = authTask(options);
  if (task !== undefined) {
    const {runAuthTask} = await import('../../portal/auth/administrator.ts');
    return runAuthTask(name, task, file, {stdout: io.stdout, env, readStdin});
  }
  const {serve} = await import('../../portal/serve.ts');
  const {apiServices} = await import('../../portal/api-services.ts');
  const {pageServices} = await import('../../portal/pages/register-pages.ts');
  return exitAfterFailure(
    serve({...apiServices, ...pageServices}, name, file, {stdout: io.stdout, env, signal: io.signal}),
  );
}

function authTask(options: CommandOptions): AuthTask | undefined {
  if (options['migrate'] === true) return {kind: 'migrate'};
  if (options['anyAdmin'] === true) return {kind: 'any-admin'};
  const name = options['firstAdmin'];
  return typeof name === 'string' ? {kind: 'first-admin', name} : undefined;
}

/** A password is a single line, so longer input is a mistake. */
const maxInputLength = 4096;

async function readStdin(): Promise<string> {
  let text = '';
  for await (const chunk of process.stdin) {
    text += String(chunk);
    if (text.length > maxInputLength) break;
  }
  return text;
}

export function addAdministratorCommand(program: Command, bind: Bind): void {
  bind(
    program.command('administrator <what> [user]', {hidden: true}).option('--settings <file>'),
    async (io, options, [what = '', user = '']) => {
      const {settingsPath} = await import('../../portal/settings.ts');
      const file = typeof options['settings'] === 'string' ? options['settings'] : settingsPath;
      const {administratorExists, makeAdministrator} = await import('../../portal/auth/administrator.ts');
      if (what === 'exists') return administratorExists(file, io);
      if (what === 'first') return makeAdministrator(file, io);
      if (what === 'reencrypt')
        return (await import('../../portal/auth/second-factor/reencrypt.ts')).reencryptSecondFactors(file, io);
      if (what === 'check-people' || what === 'apply-people') {
        const {applyPeople, checkPeople} = await import('../../portal/auth/apply-people.ts');
        return (what === 'check-people' ? checkPeople : applyPeople)(file, user, io);
      }
      if (user !== '' && (what === 'reset' || what === 'pending')) {
        const {passwordPending, resetFromStdin} = await import('../../portal/auth/administrator.ts');
        return what === 'reset' ? resetFromStdin(file, user, io) : passwordPending(file, user, io);
      }
      const hint =
        'use exists, first, reencrypt, reset USER or pending USER; operators should run: hpcha-tui reset-web-password --user NAME';
      throw new HpchaError({
        code: 'usage',
        where: 'administrator',
        what: `unknown operation ${what}${user === '' ? '' : ` ${user}`}`,
        hint,
      });
    },
  );
}

export function addWebRoundTripCommand(program: Command, bind: Bind): void {
  bind(
    program
      .command('web-round-trip <what>', {hidden: true})
      .option('--account <name>')
      .option('--partition <name>')
      .option('--settings <file>'),
    async (io, options, [what = '']) => {
      const {settingsPath} = await import('../../portal/settings.ts');
      const optionValue = (name: string): string | null => (typeof options[name] === 'string' ? options[name] : null);
      const request = {
        settingsFile: optionValue('settings') ?? settingsPath,
        account: optionValue('account'),
        partition: optionValue('partition'),
      };
      const {prepareRoundTrip, runRoundTrip, sweepRoundTrip} = await import(
        '../../portal/round-trip/run-round-trip.ts'
      );
      if (what === 'prepare') return prepareRoundTrip(request, io);
      if (what === 'sweep') return sweepRoundTrip(request, io);
      if (isIP(what) !== 0) return runRoundTrip(request, what, io);
      throw new HpchaError({
        code: 'usage',
        where: 'web-round-trip',
        what: `${what} is not an IP address, prepare or sweep`,
      });
    },
  );
}
