// Keeps our scripts on the nodes beside a site's own HealthCheckProgram, Prolog, Epilog, TaskProlog and
// SchedulerParameters. Slurm takes one program for each, so slurm.conf names a script that runs ours and the site's.

import {sameKey, slurmEntities, slurmLines, slurmLineText, slurmValue} from '../../base/core/slurm-conf.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {siteSlurmText} from '../slurm/site-text.ts';
import {scriptsDirectory} from '../web/paths.ts';

export const healthScript = `${scriptsDirectory}/node-health`;
export const prologScript = `${scriptsDirectory}/node-prolog`;
export const noHold = 'nohold_on_prolog_fail';

export const ourPrograms = {
  HealthCheckProgram: healthScript,
  Prolog: prologScript,
  Epilog: `${scriptsDirectory}/node-epilog`,
  TaskProlog: `${scriptsDirectory}/task-prolog`,
};
const programSettings = ['HealthCheckProgram', 'Prolog', 'Epilog', 'TaskProlog'] as const;
const rewrittenLine = new RegExp(`^ *(${programSettings.join('|')}|SchedulerParameters) *=[^\\\\\\n]*$`, 'gim');

export type Chain = {
  readonly setting: (typeof programSettings)[number];
  readonly path: string;
  readonly siteProgram: string;
};

/** The nodes that the site defines in its own words do not get our scripts. */
export function definesNodes(snapshot: Snapshot, config: ClusterConfig): boolean {
  return slurmEntities(siteSlurmText(snapshot, config), 'NodeName').size > 0;
}

/** The scripts that the nodes need for the site's settings. */
export function chains(snapshot: Snapshot, config: ClusterConfig): readonly Chain[] {
  const {options = {}, lines = []} = config.slurm;
  const settings = [...Object.entries(options), ...slurmLines(lines.join('\n')).flat()];
  const all = settings.flatMap(([key, value]) => chainOf(key, String(value)) ?? []);
  // With such nodes, only a name that the site gave is used.
  const hasOwnNodes = definesNodes(snapshot, config);
  const needed = all.filter(({path}) => !hasOwnNodes || settings.some(([, value]) => value === path));
  return [...new Map(needed.map((chain) => [chain.path, chain])).values()];
}

/** The script's name contains the site's path, so a file that `discover` made from slurm.conf does not lose it. */
function chainOf(key: string, value: string): Chain | undefined {
  const setting = programSettings.find((each) => sameKey(each, key));
  if (setting === undefined) return undefined;
  const ours = ourPrograms[setting];
  const siteProgram = value.startsWith(`${ours}+`) ? value.slice(ours.length).replaceAll('+', '/') : value;
  // Slurm expands a pattern itself, and finds a relative name in its own directory.
  const isSiteProgram = /^\/[\w./-]+$/.test(siteProgram) && !siteProgram.startsWith(`${scriptsDirectory}/`);
  return isSiteProgram ? {setting, path: ours + siteProgram.replaceAll('/', '+'), siteProgram} : undefined;
}

/** Rewrites the site's settings in the text of slurm.conf. A file that it includes is not changed. */
export function withHealthChecks(conf: string, installed: readonly Chain[]): string {
  // A prolog of the site can fail because of the job. Without the hold, that job would drain one node after another.
  const mayRequeue = slurmValue(slurmLines(conf).flat(), 'Prolog') === prologScript;
  const rewritten = (key: string, value: string): string => {
    if (/^SchedulerParameters$/i.test(key))
      return mayRequeue && !value.includes(noHold) ? [value, noHold].filter((part) => part !== '').join() : value;
    return installed.find(({path}) => path === chainOf(key, value)?.path)?.path ?? value;
  };
  return conf.replaceAll(rewrittenLine, (line) => {
    const [settings = []] = slurmLines(line);
    const isChanged = settings.some(([key, value]) => rewritten(key, value) !== value);
    return isChanged ? slurmLineText(settings.map(([key, value]) => [key, rewritten(key, value)])) : line;
  });
}
