// Saves the systemd journals of a lab before it is wiped. A rare failure leaves no other evidence.

import {existsSync, mkdirSync, readdirSync, rmSync, writeFileSync} from 'node:fs';
import {join, resolve} from 'node:path';
import {type Lab, openLab} from '../../../src/lab/handle.ts';
import {labPaths, labRoot} from '../../../src/lab/paths.ts';
import {cli} from './cli.ts';

const journalsPath = resolve(import.meta.dirname, '../../../.cache/journals');
const keptLabs = 20;

export async function saveJournalsAndWipe(name: string): Promise<void> {
  await saveJournals(name);
  await cli(['lab', 'down', '--wipe', '--name', name], {timeoutMs: 300_000});
}

/** A damaged lab must still be wiped, so an error is only printed. */
export async function saveJournals(name: string): Promise<void> {
  if (!existsSync(labPaths(labRoot(process.env), name).dir)) return;
  const directory = join(journalsPath, `${new Date().toISOString().slice(0, 19).replaceAll(':', '')}-${name}`);
  mkdirSync(directory, {recursive: true, mode: 0o700});
  for (const old of readdirSync(journalsPath).toSorted().slice(0, -keptLabs))
    rmSync(join(journalsPath, old), {recursive: true});
  try {
    const lab = await openLab(name);
    const running = (await lab.status()).filter(({power}) => power === 'on');
    await Promise.all(running.map((host) => saveJournal(lab, host.name, directory)));
  } catch (error) {
    process.stderr.write(`the journals of the lab ${name} were not saved: ${error}\n`);
  }
}

async function saveJournal(lab: Lab, host: string, directory: string): Promise<void> {
  const command = 'journalctl --no-pager --output=short-precise --lines=100000';
  const {stdout, stderr} = await lab
    .ssh(host, command, {timeoutMs: 15_000})
    .catch((error) => ({stdout: '', stderr: String(error)}));
  writeFileSync(join(directory, `${host}.log`), stdout + stderr);
}
