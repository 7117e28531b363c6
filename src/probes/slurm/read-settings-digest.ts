// Computes a digest of slurm.conf that ignores comments and spacing, to tell a harmless difference from a real one.

import {createHash} from 'node:crypto';
import type {SlurmFacts} from '../../base/core/facts/slurm.ts';
import type {HostName} from '../../base/core/service.ts';
import {slurmLines} from '../../base/core/slurm-conf.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {completeStdout} from '../option-files.ts';
import {slurmSettingsCommand} from './commands.ts';

/** The file can list thousands of nodes, so it is read again only after it has changed. */
const lastRead = new Map<HostName, {readonly configDigest: string; readonly settingsDigest: string}>();

export async function readSettingsDigest(
  reader: HostReader,
  {slurm}: ClusterConfig,
  configDigest: string | null,
  signal: AbortSignal,
): Promise<Pick<SlurmFacts, 'settingsDigest'>> {
  if (configDigest === null) return {};
  const known = lastRead.get(reader.host);
  if (known?.configDigest === configDigest) return {settingsDigest: known.settingsDigest};
  const text = completeStdout((await reader.readAll([slurmSettingsCommand(slurm)], signal))[0]);
  if (text === null || text === '') return {};
  const settingsDigest = createHash('sha256')
    .update(JSON.stringify(slurmLines(text)))
    .digest('hex');
  lastRead.set(reader.host, {configDigest, settingsDigest});
  return {settingsDigest};
}
