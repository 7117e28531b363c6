// `config inventory` and `config init --inventory`: export and import the hosts as an Ansible inventory.

import {lookup} from 'node:dns/promises';
import {resolve} from 'node:path';
import {translate} from '../../../base/core/message.ts';
import {findConfig} from '../../../engine/config/find-config.ts';
import {loadConfig} from '../../../engine/config/load.ts';
import {inventoryText} from '../../ansible/export-inventory.ts';
import {importHosts} from '../../ansible/import-hosts.ts';
import {readInventory} from '../../ansible/read-inventory.ts';
import {roles} from '../../ansible/roles.ts';
import {withSections} from '../../ansible/with-sections.ts';
import type {CliIo} from '../io.ts';
import {languageOf} from '../language.ts';
import {type CommandOptions, oneConfig} from '../options.ts';

export async function runConfigInventory(io: CliIo, options: CommandOptions): Promise<number> {
  const {config} = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  io.stdout(inventoryText(config));
  return 0;
}

/** Replaces the hosts in the text of the example file, and keeps its comments. */
export async function withHostsOfInventory(
  example: string,
  path: string,
  io: CliIo,
  options: CommandOptions,
): Promise<string> {
  const inventory = await readInventory(resolve(io.cwd, path), io.env);
  // A repeated option is a list, whose text has commas too.
  const groups = Object.fromEntries(
    roles.flatMap((role) => (String(options[role] ?? '') === '' ? [] : [[role, String(options[role]).split(',')]])),
  );
  const {warnings, ...sections} = await importHosts(inventory, {groups, resolveName});
  for (const warning of warnings) io.stderr(`${translate(warning, languageOf(options, io.env))}\n`);
  return withSections(example, sections);
}

async function resolveName(name: string): Promise<string | undefined> {
  try {
    return (await lookup(name, {family: 4})).address;
  } catch (error) {
    if (error instanceof Error && 'syscall' in error && error.syscall === 'getaddrinfo') return undefined;
    throw error;
  }
}
