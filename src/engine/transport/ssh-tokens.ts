// Expands `~`, the % tokens and `${NAME}` in the paths of ~/.ssh/config (ssh_config(5), TOKENS).

import {hostname} from 'node:os';
import {shortName} from '../../base/core/short-name.ts';
import type {ConnectTarget} from './ssh-errors.ts';

/** What `expand` cannot replace stays in the path, and is added to `unknownTokens`. */
export function pathExpander(
  {host, address, port, user, alias}: ConnectTarget & {readonly alias: string | undefined},
  {home, login, variables = process.env}: SshEnvironment,
): {readonly expand: (path: string) => string; readonly unknownTokens: ReadonlySet<string>} {
  const remote = {h: address, k: alias ?? host, n: host, p: String(port), r: user};
  const local = {d: home, i: process.getuid?.().toString(), L: shortName(hostname()), l: hostname(), u: login};
  const tokens: Readonly<Record<string, string | undefined>> = {...remote, ...local, '%': '%'};
  const unknownTokens = new Set<string>();
  const valueFor = (written: string, letter: string | undefined, name = ''): string => {
    const value = letter === undefined ? variables[name] : tokens[letter];
    if (value === undefined) unknownTokens.add(written);
    return value ?? written;
  };
  return {expand: (path) => path.replace(/^~(?=\/|$)/, '%d').replaceAll(/%(.)|\$\{(\w+)\}/g, valueFor), unknownTokens};
}

/** The parts of the environment that ssh uses. */
export type SshEnvironment = {
  readonly home: string;
  readonly agent: string | undefined;
  /** The local user. */
  readonly login: string;
  /** For `${NAME}` in paths. The default is the environment of this process. */
  readonly variables?: Readonly<Record<string, string | undefined>>;
};
