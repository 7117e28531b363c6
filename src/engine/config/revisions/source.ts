// What a loaded configuration was made from. A run stores it on the controllers as a revision.

import {Secret} from '../../../base/core/secret.ts';
import {environmentDefaults} from '../resolve.ts';
import {firstFilled, type Variables} from '../substitute.ts';

export type ConfigSource = {
  /** The absolute path of the file. */
  readonly path: string;
  /** A legacy file is translated, which leaves out its SSH password. */
  readonly text: Secret;
  /** The text before a command such as `node add` edited it. It shows which revisions its author has seen. */
  readonly unedited: Secret;
  /** The variables that the text takes from the shell. */
  readonly variables: Readonly<Record<string, Secret>>;
  /** Set if a controller applies a stored revision. Its files are then written to the directory `uploads`. */
  readonly stored?: {readonly revision: number; readonly uploads: string};
};

export function configSource(path: string, text: string, unedited: string, env: Variables): ConfigSource {
  const mentioned = [...`${text}\n${unedited}`.matchAll(/\$\$|\$\{(\w+)/g)].flatMap(([, name]) => name ?? []);
  const variables = [...mentioned, ...Object.values(environmentDefaults)].flatMap((name) => {
    const value = firstFilled(env[name]);
    return value === undefined ? [] : [[name, new Secret(value)] as const];
  });
  return {path, text: new Secret(text), unedited: new Secret(unedited), variables: Object.fromEntries(variables)};
}

export function revealedVariables({variables}: ConfigSource): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, value.reveal()]));
}
