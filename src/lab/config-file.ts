// Keeps the lab's configuration file up to date without overwriting the user's edits.

import {readFile, writeFile} from 'node:fs/promises';
import {availableParallelism, totalmem} from 'node:os';
import {clusterYaml, configHash, newPasswords} from './cluster-yaml.ts';
import type {LabContext} from './context.ts';
import {legacyYaml} from './legacy-yaml.ts';
import {fileExists} from './missing.ts';
import type {Progress} from './progress.ts';

/** Writes the configuration. If the user has edited the file, the new version is written beside it. */
export async function writeConfig(context: LabContext, progress: Progress): Promise<void> {
  const {paths, store} = context;
  const exists = await fileExists(paths.config);
  const old = exists ? await readFile(paths.config, 'utf8') : undefined;
  const passwords = old === undefined ? newPasswords() : passwordsIn(old);
  const text = clusterYaml(paths, store.get(), {...newPasswords(), ...passwords}, hostHardware());
  if (old === text) return;
  if (old !== undefined && configHash(old) !== store.get().configHash) {
    await writeFile(`${paths.config}.new`, text, {mode: 0o600});
    progress(`config: ${paths.config} was edited and is kept; the generated version is ${paths.config}.new`);
    return;
  }
  await store.change((state) => ({...state, configHash: configHash(text)}));
  await writeFile(paths.config, text, {mode: 0o600});
}

/** The same cluster with the same passwords, in the legacy format. */
export async function legacyConfig({paths, store}: LabContext): Promise<string> {
  return legacyYaml(paths, store.get(), passwordsIn(await readFile(paths.config, 'utf8')), hostHardware());
}

/** Every host sees all CPUs of the local machine. Slurm may give jobs a part of its memory. */
function hostHardware(): {readonly cpus: number; readonly memoryMb: number} {
  return {cpus: availableParallelism(), memoryMb: Math.min(1024, Math.floor(totalmem() / 2 ** 20 / 4))};
}

/** Extracts the passwords from a generated configuration, so that they are kept when the lab grows. */
export function passwordsIn(text: string): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...text.matchAll(/^ {2}([A-Z][A-Z0-9_]*): "([^"]*)"$/gm)].map((match) => [match[1] ?? '', match[2] ?? '']),
  );
}
