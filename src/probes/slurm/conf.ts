// Parses slurm.conf as Slurm does (src/common/parse_config.c): includes, continued lines, several settings per line,
// quotes and obsolete key names.

import {posix} from 'node:path';
import {unquoted, withoutComment} from '../../base/core/config-syntax.ts';
import type {SlurmConfFacts} from '../../base/core/facts/slurm.ts';
import type {ReadCommand} from '../../base/core/read-command.ts';
import {slurmGlobals, slurmLines} from '../../base/core/slurm-conf.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import type {IncludeOf} from '../option-files.ts';
import {inReadingOrder, withIncludes} from '../option-files.ts';
import {linesByFile} from '../read-kit.ts';

/** Slurm's default for SlurmctldTimeout, in seconds (slurm.conf(5)). */
const defaultControllerTimeout = 120;

/** `%c` in a path stands for the cluster's name. */
export function slurmInclude(clusterName: string): IncludeOf {
  return ({file, text}) => {
    const path = /^include\s(.*)/i.exec(withoutComment(text, '#', '').trim())?.[1];
    return path === undefined
      ? undefined
      : posix.resolve(posix.dirname(file), unquoted(path.trim()).replaceAll('%c', clusterName));
  };
}

/**
 * Returns slurm.conf with its includes expanded, or null if one could not be read. `first` is what `read` printed for
 * `path`.
 */
export async function expandedSlurmConf(
  reader: HostReader,
  path: string,
  first: string,
  read: (targets: readonly string[]) => ReadCommand,
  signal: AbortSignal,
): Promise<string | null> {
  const includeOf = slurmInclude(
    parseSlurmConf(linesByFile(first).get(path)?.join('\n') ?? '').clusterName?.toLowerCase() ?? '',
  );
  const files = await withIncludes(reader, first, {includeOf, read}, signal);
  return files === null
    ? null
    : inReadingOrder(files, path, includeOf)
        .map(({text}) => text)
        .join('\n');
}

export function parseSlurmConf(text: string): SlurmConfFacts {
  const settings = slurmLines(text).flat();
  const all = (key: string): readonly string[] =>
    settings.flatMap(([name, value]) => (name.toLowerCase() === key ? [value] : []));
  const last = (key: string): string | null => all(key).at(-1) ?? null;
  const hosts = all('slurmctldhost').map((value) => value.split('(')[0] ?? '');
  const named = hosts.length > 0 ? hosts : ['controlmachine', 'backupcontroller'].flatMap((key) => last(key) ?? []);
  const shared = named[0]?.split(',') ?? [];
  return {
    clusterName: last('clustername'),
    controllers: named.map((location) => location.split(',')[0] ?? ''),
    ...(shared.length > 1 ? {movedBetween: shared} : {}),
    stateSaveLocation: last('statesavelocation')?.replace(/(?<=[^/])\/$/, '') ?? null,
    controllerTimeoutSeconds: wholeNumber(last('slurmctldtimeout')) ?? defaultControllerTimeout,
    accountingHost: last('accountingstoragehost'),
    accountingBackupHost: last('accountingstoragebackuphost'),
    maxDbdMessages: wholeNumber(last('maxdbdmsgs')),
    maxJobCount: wholeNumber(last('maxjobcount')),
    ...(slurmGlobals(text).some(([key]) => /^DefMemPer(CPU|Node)$/i.test(key)) ? {hasDefaultMemory: true} : {}),
    ...(last('rebootprogram') ? {reboots: true} : {}),
    ...(/^(auth\/)?slurm$/i.test(last('authtype') ?? '') ? {withoutMunge: true} : {}),
  };
}

function wholeNumber(text: string | null): number | null {
  return text !== null && /^\d+$/.test(text) ? Number(text) : null;
}
