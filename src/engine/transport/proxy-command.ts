// Reaches a host's sshd through the ProxyCommand of ~/.ssh/config.

import {spawn} from 'node:child_process';
import {type Duplex, duplexPair} from 'node:stream';
import {cleanText} from '../../base/core/clean-text.ts';
import {HpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';
import {bounded} from './deadlines.ts';
import {messageOf, timeoutError} from './errors.ts';
import type {SshSettings} from './ssh-settings.ts';

const maxErrorLength = 500;

/** Resolves when sshd has begun to send its banner. If the command exits before that, its error output is reported. */
export async function openProxyCommand(command: string, target: SshSettings, signal: AbortSignal): Promise<Duplex> {
  const {host: where, connectTimeoutMs: timeoutMs} = target;
  // In its own session the command has no terminal, so a password prompt fails instead of disturbing the console.
  const child = spawn('/bin/sh', ['-c', `exec ${withTokens(command, target)}`], {detached: true});
  let errorOutput = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    errorOutput = (errorOutput + text).slice(-maxErrorLength);
  });
  const onTimeout = (): HpchaError => timeoutError(where, 'ProxyCommand', timeoutMs);
  await bounded<void>({signal, timeoutMs, where, onTimeout}, (resolve, reject) => {
    child.once('error', (error) => reject(proxyFailure(where, messageOf(error))));
    child.once('close', (code) => reject(proxyFailure(where, lastLine(errorOutput) || `exit ${code}`)));
    child.stdout.once('readable', () => {
      if (child.stdout.readableLength > 0) resolve();
      else child.stdout.resume();
    });
    return () => child.kill('SIGHUP');
  });
  const [stream, commandSide] = duplexPair();
  child.stdout.pipe(commandSide).pipe(child.stdin);
  child.stdin.on('error', (error) => stream.destroy(error));
  child.once('close', () => stream.destroy());
  return stream.once('close', () => child.kill('SIGHUP'));
}

/** A value from the cluster's configuration must not become shell syntax. */
function withTokens(command: string, {host, address, port, user}: SshSettings): string {
  const values: Readonly<Record<string, string>> = {'%h': address, '%n': host, '%p': String(port), '%r': user};
  return command.replaceAll(/%[hnpr%]/g, (token) => {
    const value = values[token];
    if (value === undefined) return '%';
    if (/^\w[\w.:@-]*$/.test(value)) return value;
    const what = t('{value} cannot be passed to ProxyCommand as {token}', {value: JSON.stringify(value), token});
    throw new HpchaError({code: 'config', where: host, what});
  });
}

function lastLine(output: string): string {
  return cleanText(output).trim().split('\n').at(-1) ?? '';
}

function proxyFailure(where: string, why: Text): HpchaError {
  return new HpchaError({
    code: 'unreachable',
    where,
    what: t('ProxyCommand failed: {why}', {why}),
    hint: t('the ProxyCommand in your ssh configuration must work without a prompt; ssh.jump replaces it'),
  });
}
