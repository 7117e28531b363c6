// Loads the files in templates/ and programs/ by name. The bundler replaces this module with their contents.

import {readFileSync} from 'node:fs';

const loaded = new Map<string, string>();

/** Throws a plain Error if the file is missing, because that is a bug and never the result of bad input. */
function assetText(path: string): string {
  const text = loaded.get(path) ?? readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
  loaded.set(path, text);
  return text;
}

/** The text of `templates/NAME.eta`, for example `mariadb/galera.cnf`. */
export function templateText(name: string): string {
  return assetText(`templates/${name}.eta`);
}

/**
 * The text of `programs/NAME` as it is sent to a host. The header comment and the final newline are removed, so that
 * rewording the comment does not change plan hashes.
 */
export function programText(name: string): string {
  return assetText(`programs/${name}`)
    .replace(/^(#.*\n)+/, '')
    .replace(/\n$/, '');
}
