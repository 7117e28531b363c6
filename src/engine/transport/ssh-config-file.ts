// Reads ~/.ssh/config with its Include lines, and returns the options for a host name.

import {globSync, readFileSync} from 'node:fs';
import {isAbsolute, join} from 'node:path';
import SSHConfig from 'ssh-config';
import {HpchaError} from '../../base/core/error.ts';
import {systemCode} from '../../base/core/system-code.ts';
import {t} from '../../base/text/phrases.ts';
import {messageOf} from './errors.ts';

/** Lower-case keywords with their values in file order. The first value wins, except for IdentityFile. */
export type SshOptions = Readonly<Record<string, readonly string[]>>;

export type SshConfigFile = {optionsFor(name: string): SshOptions};

export const emptySshConfig: SshConfigFile = {optionsFor: () => ({})};

/** ssh_config(5) allows 16 levels of Include. */
const maxDepth = 16;

/**
 * Throws `config` if the file cannot be read or parsed. A missing file counts as empty. It is read synchronously,
 * because it is one small local file and the login user must be known before any command is built.
 */
export function readSshConfig(path: string, home: string): SshConfigFile {
  const text = readWithIncludes(path, home, 0);
  try {
    const parsed = SSHConfig.parse(text);
    // `Match exec` would run commands on every lookup, so blocks that depend on it are skipped.
    return {optionsFor: (name) => toOptions(parsed.compute(name, {ignoreCase: true, matchExec: false}))};
  } catch (error) {
    throw new HpchaError({
      code: 'config',
      where: path,
      what: t('cannot be parsed: {why}', {why: messageOf(error)}),
      cause: error,
    });
  }
}

function toOptions(computed: Record<string, string | string[]>): SshOptions {
  const options = Object.fromEntries(
    Object.entries(computed).map(([key, value]) => [key, Array.isArray(value) ? value : [value]]),
  );
  // Of ProxyJump and ProxyCommand, the one that comes first disables the other.
  const proxy = Object.keys(options).find((key) => key === 'proxyjump' || key === 'proxycommand');
  return proxy === undefined ? options : {...options, proxyjump: [], proxycommand: [], [proxy]: options[proxy] ?? []};
}

function readWithIncludes(path: string, home: string, depth: number): string {
  const text = readText(path);
  if (depth >= maxDepth)
    throw new HpchaError({
      code: 'config',
      where: path,
      what: t('Include is nested more than {count} levels deep', {count: maxDepth}),
    });
  const lines: string[] = [];
  let block = 'Host *';
  for (const line of text.split(/\r?\n/)) {
    if (/^\s*(host|match)[\s=]/i.test(line)) block = line;
    const patterns = /^\s*include[\s=]+(.*)$/i.exec(line)?.[1];
    if (patterns === undefined) {
      lines.push(line);
      continue;
    }
    for (const file of expand(patterns, home)) lines.push(readWithIncludes(file, home, depth + 1));
    // An included file's Host blocks end with that file. The following lines belong to the block around the Include.
    lines.push(block);
  }
  return lines.join('\n');
}

function expand(patterns: string, home: string): readonly string[] {
  const words = patterns.match(/"[^"]*"|\S+/g) ?? [];
  return words.flatMap((word) => {
    const plain = word.replaceAll('"', '').replace(/^~\//, `${home}/`);
    return globSync(isAbsolute(plain) ? plain : join(home, '.ssh', plain)).sort();
  });
}

function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return '';
    throw new HpchaError({
      code: 'config',
      where: path,
      what: t('cannot be read: {why}', {why: messageOf(error)}),
      cause: error,
    });
  }
}
