// `incidents` and `incidents show`: the incidents that the controllers and the consoles on this host recorded.

import {HpchaError} from '../../base/core/error.ts';
import type {Incident} from '../../base/core/incident.ts';
import {incidentText} from '../../base/text/incidents.ts';
import {t} from '../../base/text/phrases.ts';
import {findConfig} from '../../engine/config/find-config.ts';
import {type LoadedConfig, loadConfig} from '../../engine/config/load.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {clusterIncidents, distinctIncidents} from '../../engine/incidents/merge-history.ts';
import {incidentJson, incidentMarkdown, reportLines, summaryLine} from '../../engine/incidents/report.ts';
import {readHistories} from '../../engine/report/read-history.ts';
import {incidentLog} from './console/console-memory.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {oneConfig} from './options.ts';
import {withSession} from './run/session.ts';

/** Rejects with `usage` unless `id` matches exactly one incident. */
export async function runIncidents(io: CliIo, options: CommandOptions, id: string | undefined): Promise<number> {
  const loaded = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  const {config} = loaded;
  const own = await incidentLog(config.cluster.name, io.env).read();
  const fromControllers = options['local'] === true ? [] : await readFromControllers(io, options, loaded);
  const all = distinctIncidents([fromControllers, own]);
  const shown = id === undefined ? all : [findIncident(all, id)];
  const voice = {language: languageOf(options, io.env), zoneOffsetMinutes: -new Date().getTimezoneOffset()};
  const incidentLines = (incident: Incident): readonly string[] => {
    if (options['markdown'] === true) return incidentMarkdown(incident, voice);
    return id === undefined
      ? [`${incident.id}  ${summaryLine(incident, voice)}`, `  ${findingText(incident.cause, voice.language)}`]
      : reportLines(incident, voice);
  };
  if (options.json)
    io.stdout(`${JSON.stringify({schema: 1, cluster: config.cluster.name, incidents: shown.map(incidentJson)})}\n`);
  else io.stdout(`${shown.flatMap(incidentLines).join('\n') || incidentText(voice.language, 'none')}\n`);
  return 0;
}

/** A controller that cannot be read is named on stderr. This is no error, because an outage is when the list is needed. */
async function readFromControllers(
  io: CliIo,
  options: CommandOptions,
  loaded: LoadedConfig,
): Promise<readonly Incident[]> {
  const {histories, problems} = await withSession(
    io,
    options,
    ({transport}) => readHistories(loaded.config, transport, io.signal),
    {loaded},
  );
  for (const what of problems) io.stderr(`${t('warning: {what}', {what})[languageOf(options, io.env)]}\n`);
  return clusterIncidents(histories);
}

function findIncident(all: readonly Incident[], id: string): Incident {
  if (all.length === 0)
    throw new HpchaError({
      code: 'usage',
      where: 'incidents',
      what: t('no incidents have been recorded'),
      hint: t('incidents are recorded by the web services on the controllers, and by an open console'),
    });
  const [only, ...others] = id === 'last' ? all.slice(0, 1) : all.filter((each) => each.id.includes(id));
  const found = others.length === 0 ? only : all.find((each) => each.id === id);
  if (found !== undefined) return found;
  const what =
    only === undefined ? t('no incident matches {id}', {id}) : t('more than one incident matches {id}', {id});
  throw new HpchaError({code: 'usage', where: 'incidents', what, hint: 'hpcha-tui incidents'});
}
