// Reads an inventory through Ansible itself, so that ranges, nested groups, `group_vars` and inventory plugins mean
// exactly what they mean to Ansible.

import {readFile, stat} from 'node:fs/promises';
import * as z from 'zod';
import {HpchaError} from '../../base/core/error.ts';
import type {Text} from '../../base/core/message.ts';
import {runProcess} from '../../base/system/run-process.ts';
import {t} from '../../base/text/phrases.ts';
import {unixText} from '../../engine/config/file-text.ts';
import {property} from '../../engine/config/known-keys.ts';

type HostVariables = Readonly<Record<string, unknown>>;

export type Inventory = {
  readonly path: string;
  readonly groups: ReadonlyMap<string, z.infer<typeof groupSchema>>;
  readonly variables: ReadonlyMap<string, HostVariables>;
};

const maxBytes = 64 * 2 ** 20;
const timeoutMs = 300_000;

const groupSchema = z.object({hosts: z.array(z.string()).default([]), children: z.array(z.string()).default([])});
const listSchema = z
  .object({_meta: z.object({hostvars: z.record(z.string(), z.record(z.string(), z.unknown()))})})
  .catchall(groupSchema);

export function inventoryError(path: string, what: Text, hint?: Text): HpchaError {
  return new HpchaError({code: 'config', where: path, what, ...(hint !== undefined && {hint})});
}

/** `path` may also be the saved output of `ansible-inventory --list`, which needs no Ansible on this host. */
export async function readInventory(
  path: string,
  env: Readonly<Record<string, string | undefined>>,
): Promise<Inventory> {
  const file = await stat(path).catch((cause: unknown) => {
    throw inventoryError(path, t('cannot read the inventory: {why}', {why: String(cause)}));
  });
  if (file.size > maxBytes)
    throw inventoryError(path, t('the inventory is larger than {size} MiB', {size: maxBytes / 2 ** 20}));
  const text = file.isFile() ? unixText(await readFile(path)) : '';
  // PowerShell redirects output as UTF-16.
  if (/^\ufffd{2}.\0/s.test(text))
    throw inventoryError(`${path}:1`, t('this line is not valid UTF-8'), t('save the file with the encoding UTF-8'));
  const inventory = parseList(path, text) ?? parseList(path, await listWithAnsible(path, env));
  if (inventory === undefined) throw inventoryError(path, t('the output of ansible-inventory is not an inventory'));
  return inventory;
}

/** Returns undefined unless the text is the output of `ansible-inventory --list`. */
export function parseList(path: string, text: string): Inventory | undefined {
  const list = listSchema.safeParse(parseJson(text));
  if (!list.success) return undefined;
  const {_meta, ...groups} = list.data;
  return {path, groups: new Map(Object.entries(groups)), variables: new Map(Object.entries(_meta.hostvars))};
}

function parseJson(text: string): unknown {
  // Ansible wraps the values that it must not evaluate, which includes all values from an inventory script.
  const unwrap = (_key: string, value: unknown): unknown => property(value, '__ansible_unsafe') ?? value;
  try {
    return JSON.parse(text, unwrap);
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof RangeError) return undefined;
    throw error;
  }
}

async function listWithAnsible(path: string, env: Readonly<Record<string, string | undefined>>): Promise<string> {
  const result = await runProcess(['ansible-inventory', '--inventory', path, '--list'], {
    // By default, Ansible skips a file that it cannot parse, and succeeds with the remaining hosts.
    env: {...env, LC_ALL: 'C.UTF-8', ANSIBLE_NOCOLOR: '1', ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: 'true'},
    extendEnv: false,
    maxBuffer: maxBytes,
    timeout: timeoutMs,
  });
  if (!result.failed) return result.stdout;
  if (result.code === 'ENOENT')
    throw inventoryError(
      path,
      t('ansible-inventory is not installed'),
      t('install ansible-core, or pass the saved output of: ansible-inventory -i INVENTORY --list'),
    );
  const why = result.exitCode === undefined ? result.shortMessage : result.stderr.trim().slice(-2000);
  const hint = /vault/i.test(result.stderr)
    ? t('set ANSIBLE_VAULT_PASSWORD_FILE to a file with the password of the vault')
    : undefined;
  throw inventoryError(path, t('cannot read the inventory: {why}', {why: why ?? ''}), hint);
}

/** The loop also visits the groups that it adds to the set. Each is visited once, so a cycle is harmless. */
export function hostsBelow({groups}: Inventory, group: string): readonly string[] {
  const reached = new Set([group]);
  for (const name of reached) for (const child of groups.get(name)?.children ?? []) reached.add(child);
  return [...new Set([...reached].flatMap((name) => groups.get(name)?.hosts ?? []))];
}
