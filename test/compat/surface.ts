// What others rely on, as plain data that can be stored for one release and compared with the next.

import type {Command} from 'commander';

/** Every command with the words and flags that it takes, by its full name. */
export type CommandSurface = Readonly<Record<string, {readonly words: readonly string[]; readonly flags: Flags}>>;
type Flags = Readonly<Record<string, {readonly takesValue: boolean; readonly choices?: readonly string[]}>>;

export function commandSurface(command: Command, path = ''): CommandSurface {
  const own = {
    words: command.registeredArguments.map((word) => word.name()),
    flags: Object.fromEntries(
      command.options.flatMap((option) =>
        [option.long, option.short].flatMap((flag) =>
          flag === undefined || flag === null
            ? []
            : [
                [
                  flag,
                  {
                    takesValue: option.required || option.optional,
                    ...(option.argChoices === undefined ? {} : {choices: option.argChoices}),
                  },
                ],
              ],
        ),
      ),
    ),
  };
  const below = command.commands.map((child) => commandSurface(child, `${path} ${child.name()}`.trim()));
  return Object.assign({[path]: own}, ...below);
}

/** The paths of a JSON schema's keys, `[]` for the entries of a list, with the default of each where there is one. */
export function configurationKeys(schema: unknown, path = ''): Readonly<Record<string, unknown>> {
  if (typeof schema !== 'object' || schema === null) return {};
  const node = schema as Record<string, unknown>;
  const keys: Record<string, unknown> = {};
  if (path !== '') keys[path] = node['default'] ?? null;
  for (const [name, child] of Object.entries(node['properties'] ?? {})) {
    Object.assign(keys, configurationKeys(child, path === '' ? name : `${path}.${name}`));
  }
  if (node['items'] !== undefined) Object.assign(keys, configurationKeys(node['items'], `${path}[]`));
  // Each kind of value may have keys of its own; the default belongs to the key.
  for (const child of (node['anyOf'] as unknown[] | undefined) ?? [])
    Object.assign(keys, {...configurationKeys(child, path), [path]: keys[path]});
  return keys;
}
