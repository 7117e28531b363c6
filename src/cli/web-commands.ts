// The command `serve NAME`: one of the eight web services, in this process, until SIGTERM.

import {isIP} from 'node:net';
import type {Command} from 'commander';
import {HpchaError} from '../core/error.ts';
import type {AuthTask} from '../web/auth/administrator.ts';
import type {CliIo} from './io.ts';
import type {Bind, CommandOptions} from './options.ts';

export function addServeCommand(program: Command, bind: Bind): void {
  bind(program.command('send-test-alert', {hidden: true}), async (io) =>
    (await import('../web/alerts/notifier.ts')).sendTestAlerts(io.stdout),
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

/** Time for the reason to be written, after a service could not start. */
const endsWithinMs = 1_000;

async function runServe(io: CliIo, options: CommandOptions, name: string): Promise<number> {
  const {settingsPath} = await import('../web/settings.ts');
  const file = typeof options['settings'] === 'string' ? options['settings'] : settingsPath;
  const credentials = options['credentials'];
  const env = typeof credentials === 'string' ? {...io.env, CREDENTIALS_DIRECTORY: credentials} : io.env;
  const task = taskOf(options);
  if (task !== undefined) {
    const {runAuthTask} = await import('../web/auth/administrator.ts');
    return runAuthTask(name, task, file, {stdout: io.stdout, env, readStdin});
  }
  const {serve} = await import('../web/serve.ts');
  try {
    return await serve(name, file, {stdout: io.stdout, env, signal: io.signal});
  } catch (error) {
    // A client that still connects would keep a process alive that listens nowhere, and systemd would never start another.
    setTimeout(() => process.exit(), endsWithinMs).unref();
    throw error;
  }
}

function taskOf(options: CommandOptions): AuthTask | undefined {
  if (options['migrate'] === true) return {kind: 'migrate'};
  if (options['anyAdmin'] === true) return {kind: 'any-admin'};
  const name = options['firstAdmin'];
  return typeof name === 'string' ? {kind: 'first-admin', name} : undefined;
}

/** A password is one line; more than this is a mistake. */
const longestInput = 4096;

async function readStdin(): Promise<string> {
  let text = '';
  for await (const chunk of process.stdin) {
    text += String(chunk);
    if (text.length > longestInput) break;
  }
  return text;
}

// The command `administrator`: for phase 6 and reset-web-password, on a controller and as root; passwords come by stdin alone.

export function addAdministratorCommand(program: Command, bind: Bind): void {
  bind(
    program.command('administrator <what> [user]', {hidden: true}).option('--settings <file>'),
    async (io, options, [what = '', user = '']) => {
      const {settingsPath} = await import('../web/settings.ts');
      const file = typeof options['settings'] === 'string' ? options['settings'] : settingsPath;
      const {administratorExists, makeAdministrator} = await import('../web/auth/administrator.ts');
      if (what === 'exists') return administratorExists(file, io);
      if (what === 'first') return makeAdministrator(file, io);
      if (user !== '' && (what === 'reset' || what === 'pending')) {
        const {passwordPending, resetFromStdin} = await import('../web/auth/administrator.ts');
        return what === 'reset' ? resetFromStdin(file, user, io) : passwordPending(file, user, io);
      }
      const hint =
        'one of exists, first, reset USER, pending USER; for an operator: hpcha-tui reset-web-password --user NAME';
      throw new HpchaError({
        code: 'usage',
        where: 'administrator',
        what: `there is no ${what}${user === '' ? '' : ` ${user}`}`,
        hint,
      });
    },
  );
}

// The command `web-round-trip`: for `test --test web`, on a controller and as root.

export function addWebRoundTripCommand(program: Command, bind: Bind): void {
  bind(
    program
      .command('web-round-trip <what>', {hidden: true})
      .option('--account <name>')
      .option('--partition <name>')
      .option('--settings <file>'),
    async (io, options, [what = '']) => {
      const {settingsPath} = await import('../web/settings.ts');
      const word = (name: string): string | null => (typeof options[name] === 'string' ? options[name] : null);
      const wish = {
        settingsFile: word('settings') ?? settingsPath,
        account: word('account'),
        partition: word('partition'),
      };
      const {prepareRoundTrip, runRoundTrip, sweepRoundTrip} = await import('../web/round-trip/run-round-trip.ts');
      if (what === 'prepare') return prepareRoundTrip(wish, io);
      if (what === 'sweep') return sweepRoundTrip(wish, io);
      if (isIP(what) !== 0) return runRoundTrip(wish, what, io);
      throw new HpchaError({code: 'usage', where: 'web-round-trip', what: `${what} is no address, prepare or sweep`});
    },
  );
}
