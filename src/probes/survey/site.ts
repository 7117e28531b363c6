// What a site has on a machine by its own hand: lines in our files, users, GPUs. Part of the survey; needs root.

import {basename} from 'node:path';
import {userNames} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Argv, Look} from '../../core/argv.ts';
import type {SurveyFacts} from '../../core/facts/host.ts';
import {editableFiles, underWayFolder, writtenFolder} from '../../core/written-files.ts';
import type {HostReader} from '../../transport/host.ts';
import {defineLook} from '../read-kit.ts';

type SiteFacts = Pick<SurveyFacts, 'edited' | 'users' | 'gpuDevices' | 'underWay' | 'glusterOpVersion'>;

const glusterInfo = '/var/lib/glusterd/glusterd.info';

const passwords = '^[[:space:]]*[a-z_-]*(pass|password|_auth)[[:space:]]*=';

/** In no sudoers file: only who may change a machine needs it. */
export function siteFilesLook({slurm}: ClusterConfig): Look {
  return defineLook(
    'survey-site-files',
    [
      'find',
      ...editableFiles(slurm.prefix),
      writtenFolder,
      underWayFolder,
      glusterInfo,
      '/dev',
      '/dev/dri',
      '-maxdepth',
      '1',
    ],
    {privileged: true, answers: [0, 1, 2]},
  );
}

/** Exit 2: the file is not there, or its copy is not. */
function addedLinesLook(path: string): Look {
  return defineLook('survey-added-lines', ['grep', '-avxFf', `${writtenFolder}/${basename(path)}`, path], {
    privileged: true,
    answers: [0, 1, 2],
  });
}

/** Rejects where a file cannot be read: a plan would overwrite what nobody has seen. */
export async function readSite(reader: HostReader, config: ClusterConfig, signal: AbortSignal): Promise<SiteFacts> {
  const ask = async (name: string, ...argv: Argv): Promise<string> =>
    (await reader.look(defineLook(`survey-${name}`, argv, {privileged: true, answers: [0, 1, 2]}), signal)).stdout;
  const files = editableFiles(config.slurm.prefix);
  const names = userNames(config);
  const there = (await reader.look(siteFilesLook(config), signal)).stdout.split('\n');
  const edited = await Promise.all(
    files
      .filter((path) => there.includes(path))
      .map(async (path) => {
        const isCompared = there.includes(`${writtenFolder}/${basename(path)}`);
        const text = isCompared
          ? (await reader.look(addedLinesLook(path), signal)).stdout
          : await ask('whole-file', 'grep', '-aviE', passwords, path);
        const lines = text.split('\n').filter((line) => !/^\s*(#|$|[\w-]*(pass|password|_auth)\s*=)/i.test(line));
        return lines.length === 0 ? [] : [{path, isCompared, text: lines.join('\n')}];
      }),
  );
  const devices = (pattern: RegExp) =>
    there.filter((path) => pattern.test(path)).sort((a, b) => a.length - b.length || a.localeCompare(b));
  const nvidia = devices(/^\/dev\/nvidia\d+$/);
  const passwd = names.length === 0 ? '' : await ask('users', 'getent', 'passwd', ...names);
  return {
    edited: edited.flat(),
    underWay: there.filter((path) => path.startsWith(`${underWayFolder}/`)).map((path) => basename(path)),
    ...(there.includes(glusterInfo) && {
      glusterOpVersion: (await ask('op-version', 'grep', '^operating-version=', glusterInfo)).replaceAll(/\D/g, ''),
    }),
    gpuDevices: nvidia.length > 0 || !there.includes('/dev/kfd') ? nvidia : devices(/^\/dev\/dri\/renderD\d+$/),
    users: Object.fromEntries(
      [...passwd.matchAll(/^([^:\n]+):[^:]*:(\d+:\d+):/gm)].map(([, name, numbers]) => [name, numbers]),
    ),
  };
}
