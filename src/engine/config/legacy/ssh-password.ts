// The SSH password that a legacy file may contain. It is used for the first login, before a key is installed.

import {Secret} from '../../../base/core/secret.ts';
import type {Variables} from '../substitute.ts';
import {substitute} from '../substitute.ts';
import type {YamlSource} from '../yaml-source.ts';
import {valueAt} from './old-file.ts';
import type {Translation} from './translate.ts';

/**
 * `cluster_info.ssh_password` with its variables substituted, or null. It is only for logging in, and must never appear
 * in a plan, a file or an import.
 */
export function sshPasswordOf(loaded: {readonly sshPassword?: Secret | undefined}): Secret | null {
  return loaded.sshPassword ?? null;
}

/** `source` is the file before translation, and `env` is the process environment. */
export function readSshPassword({written}: Translation, source: YamlSource, env: Variables): Secret | undefined {
  const path = ['cluster_info', 'ssh_password'];
  const value = valueAt(written, path);
  // A password that consists of digits must keep its original spelling.
  const text = typeof value === 'number' ? source.written(path) : value;
  const filled = valueAt(substitute({environment: valueAt(written, ['environment']) ?? {}, text}, env).value, ['text']);
  return typeof filled === 'string' && filled !== '' ? new Secret(filled) : undefined;
}
