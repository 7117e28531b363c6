// Parses and writes the syntax of slurm.conf: settings, nodes and partitions (Slurm, src/common/parse_config.c).

import {unquoted, withoutComment} from './config-syntax.ts';
import {expandHostlist} from './slurm-hostlist.ts';

/** The name of a partition, QOS, account or reservation. It needs no quoting and cannot be mistaken for an option. */
export const slurmNamePattern = /^[A-Za-z0-9_][A-Za-z0-9_.@+-]{0,63}$/;

/** The settings on one line. Keys keep their spelling, although Slurm ignores their case. */
export type SlurmLine = readonly (readonly [key: string, value: string])[];

/** Comments are removed first, even inside quotes. Lines that end in a backslash are then joined. */
export function slurmLines(text: string): readonly SlurmLine[] {
  const uncommented = text.split('\n').map((line) => withoutComment(line, '#', '').trimEnd());
  return uncommented
    .join('\n')
    .replaceAll('\\\n', '')
    .split('\n')
    .map(
      (line): SlurmLine =>
        [...line.matchAll(/(?<!\S)(\w+)\s*=\s*("[^"]*"|\S*)/g)].map(([, key = '', value = '']) => [
          key,
          unquoted(value).replaceAll('\\#', '#'),
        ]),
    )
    .filter((line) => line.length > 0);
}

export function sameKey(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

/** If a key is repeated, the last value wins. */
export function slurmValue(settings: SlurmLine, key: string): string | undefined {
  return settings.findLast(([name]) => sameKey(name, key))?.[1];
}

export function slurmSetting(key: string, value: string): string {
  const escaped = value.replaceAll('#', '\\#');
  return /\s/.test(value) ? `${key}="${escaped}"` : `${key}=${escaped}`;
}

/** Whether the line describes nodes or a partition rather than the whole cluster. */
function isEntity(line: SlurmLine): boolean {
  return /^(NodeName|PartitionName|NodeSet|DownNodes|FrontendName)$/i.test(line[0]?.[0] ?? '');
}

export function slurmGlobals(text: string): SlurmLine {
  return slurmLines(text)
    .filter((line) => !isEntity(line))
    .flat();
}

/** The settings of each node or partition by name, including those of the preceding DEFAULT lines. */
export function slurmEntities(
  text: string,
  kind: 'NodeName' | 'PartitionName' | 'NodeSet',
): ReadonlyMap<string, SlurmLine> {
  const found = new Map<string, SlurmLine>();
  const defaults: SlurmLine[number][] = [];
  for (const [[key, names] = ['', ''], ...settings] of slurmLines(text)) {
    if (!sameKey(key, kind)) continue;
    if (sameKey(names, 'DEFAULT')) {
      defaults.push(...settings);
      continue;
    }
    const lists = settings.map(([name, value]) => (/^Node(Addr|Hostname)$/i.test(name) ? expandHostlist(value) : []));
    for (const [index, name] of expandHostlist(names).entries())
      found.set(name, [
        ...defaults,
        ...settings.map(([each, value], at) => [each, lists[at]?.[index] ?? value] as const),
      ]);
  }
  return found;
}

export type Gpus = {readonly type: string | undefined; readonly count: number};

/** Parses a GRES list of slurm.conf or sinfo: `gpu:2`, `gpu:a100:4(S:0-1),nic:1`, `gpu:(null):1(IDX:0,2)`. */
export function parseGpus(gres: string): readonly Gpus[] {
  return gres
    .replaceAll(/:?\([^()]*\)/g, '')
    .split(',')
    .flatMap((item) => {
      const [name, ...rest] = item.trim().split(':');
      const count = /^\d+$/.test(rest.at(-1) ?? '') ? Number(rest.pop()) : 1;
      return name === 'gpu' && count > 0 ? [{type: rest[0], count}] : [];
    });
}

export function slurmLineText(line: SlurmLine): string {
  return line.map(([key, value]) => slurmSetting(key, value)).join(' ');
}

/** The directory of Slurm's commands with a final slash, or '' if they are on the search path. */
export function slurmBinDirectory(prefix: string | undefined): string {
  return prefix === undefined ? '' : `${prefix}/bin/`;
}
