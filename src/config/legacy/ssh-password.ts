// The SSH password that a legacy file may contain. It is used for the first login, before a key is installed.

import {Secret} from '../../core/secret.ts';
import type {LoadedConfig} from '../load.ts';
import type {Variables} from '../substitute.ts';
import {substitute} from '../substitute.ts';
import type {YamlSource} from '../yaml-source.ts';
import {valueAt} from './old-file.ts';
import type {Translation} from './translate.ts';

/**
 * `cluster_info.ssh_password` of a loaded file, with its variables filled in; null where the file has none.
 * Only for a login: it belongs into no plan, no file and no import.
 */
export function sshPasswordOf(loaded: Pick<LoadedConfig, 'sshPassword'>): Secret | null {
  return loaded.sshPassword ?? null;
}

/** `source` is the file before its translation, `env` the real environment. */
export function readSshPassword({written}: Translation, source: YamlSource, env: Variables): Secret | undefined {
  const path = ['cluster_info', 'ssh_password'];
  const value = valueAt(written, path);
  // A password of digits is no number.
  const text = typeof value === 'number' ? source.written(path) : value;
  const filled = valueAt(substitute({environment: valueAt(written, ['environment']) ?? {}, text}, env).value, ['text']);
  return typeof filled === 'string' && filled !== '' ? new Secret(filled) : undefined;
}
