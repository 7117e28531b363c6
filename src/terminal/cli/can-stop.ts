// `can-stop HOST`: shows what would fail over or stop if that controller went down now.

import {drainEffects} from '../../actions/drain-effects.ts';
import {maintenanceNeeds} from '../../actions/maintenance.ts';
import {verdictText} from '../../base/text/commands.ts';
import {withReplicaCount} from '../../engine/cluster/replica-count.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {collect} from '../../engine/monitor/collect.ts';
import {withStalledDatabases} from '../../engine/monitor/follow-galera.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {withSession} from './run/session.ts';

/**
 * Exit code 0: services only fail over. 1: a service would have no fault tolerance left. 2: a service would stop, or
 * its state is unknown.
 */
export async function runCanStop(io: CliIo, options: CommandOptions, host: string): Promise<number> {
  return withSession(io, options, async ({loaded, transport}) => {
    const {config} = loaded;
    const deps = {config, transport, now: () => Date.now()};
    const snapshot = await withStalledDatabases(await collect(maintenanceNeeds, deps, io.signal), deps, io.signal);
    const effects = drainEffects(snapshot, withReplicaCount({snapshot, config}), host);
    const outages = effects.filter(({level}) => level === 'critical');
    const withoutTolerance = effects.filter(({level}) => level === 'warning');
    const exitCode = outages.length > 0 ? 2 : withoutTolerance.length > 0 ? 1 : 0;
    if (options.json) {
      const verdict = (['ok', 'warning', 'critical'] as const)[exitCode];
      io.stdout(`${JSON.stringify({schema: 1, host, verdict, effects})}\n`);
      return exitCode;
    }
    const language = languageOf(options, io.env);
    const glyphs = {critical: '✘', unknown: '?', warning: '▲', ok: '✔', info: '·'} as const;
    for (const effect of effects) io.stdout(`${glyphs[effect.level]} ${findingText(effect, language)}\n`);
    io.stdout(`${verdictText(language, `canStop.${exitCode}`, {host})}\n`);
    return exitCode;
  });
}
