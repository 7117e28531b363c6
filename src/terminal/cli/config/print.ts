// `config schema` and `config path`: print the schema and the location of the configuration file.

import {readFile} from 'node:fs/promises';
import {findConfig} from '../../../engine/config/find-config.ts';
import {jsonSchema} from '../../../engine/config/known-keys.ts';
import type {CliIo} from '../io.ts';

export function runConfigSchema(io: CliIo): number {
  io.stdout(`${JSON.stringify(jsonSchema(), null, 2)}\n`);
  return 0;
}

/** Prints the path of the file that would be used. The exit code is 78 if it cannot be read. */
export async function runConfigPath(io: CliIo, given: string | undefined): Promise<number> {
  const path = findConfig(given, io.env, io.cwd);
  const exists = await readFile(path).then(
    () => true,
    () => false,
  );
  io.stdout(`${path}\n`);
  return exists ? 0 : 78;
}
