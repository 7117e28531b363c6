// The files of templates/ and programs/ by name; the bundler puts their texts in this module's place.

import {readFileSync} from 'node:fs';

const loaded = new Map<string, string>();

/** Throws a plain Error that names the file when there is none: a fault of the program, never of the input. */
function assetText(path: string): string {
  const text = loaded.get(path) ?? readFileSync(new URL(`../${path}`, import.meta.url), 'utf8');
  loaded.set(path, text);
  return text;
}

/** The text of `templates/NAME.eta`, for example `mariadb/galera.cnf`. */
export function templateText(name: string): string {
  return assetText(`templates/${name}.eta`);
}

/** `programs/NAME` as it is sent: without the comment at its head and its last newline, so that plans keep their hash when that is reworded. */
export function programText(name: string): string {
  return assetText(`programs/${name}`)
    .replace(/^(#.*\n)+/, '')
    .replace(/\n$/, '');
}
