// Reads whether the site's file systems are mounted on a controller, respond, and have space.

import {isHpchaError} from '../../base/core/error.ts';
import type {SiteMountFacts} from '../../base/core/facts/host.ts';
import {readFstabField} from '../../base/core/quoting.ts';
import type {SiteMount} from '../../engine/config/storage-schema.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {linesByFile} from '../read-kit.ts';
import {siteMountCommand} from './commands.ts';

type Response = Pick<SiteMountFacts, 'path' | 'error' | 'usedPercent'>;

/** A failing or hanging mount is a fact to report. It must not fail the whole reading. */
export async function querySiteMount(reader: HostReader, mount: SiteMount, signal: AbortSignal): Promise<Response> {
  const {path} = mount;
  try {
    const {stdout} = await reader.read(siteMountCommand(mount), signal);
    return {path, error: null, usedPercent: parseUsedPercent(stdout)};
  } catch (thrown) {
    if (!isHpchaError(thrown) || (thrown.code !== 'command' && thrown.code !== 'timeout')) throw thrown;
    return {path, error: thrown.what, usedPercent: null};
  }
}

/** The output is the total and the available number of blocks. Some file systems report no size. */
function parseUsedPercent(stdout: string): number | null {
  const [total = 0, available = Number.NaN] = stdout.trim().split(' ').map(Number);
  return total > 0 && Number.isFinite(available) ? Math.floor((100 * (total - available)) / total) : null;
}

/** `hostFiles` is the output of `host-files`. The last mount on a path is the visible one. */
export function withMountTable(response: Response, hostFiles: string): SiteMountFacts {
  const [, , fstype = null, options = ''] =
    (linesByFile(hostFiles).get('/proc/mounts') ?? [])
      .map((line) => line.split(' '))
      .findLast(([, target = '', type]) => readFstabField(target) === response.path && type !== 'autofs') ?? [];
  return {...response, fstype, readOnly: options.split(',').includes('ro')};
}
