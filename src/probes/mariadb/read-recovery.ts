// Reads what a Galera recovery needs from one controller: the recovered seqno, the saved view, and which peers respond.

import type {GaleraRecoveryFacts} from '../../base/core/facts/galera.ts';
import type {HostName} from '../../base/core/service.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import type {HostReader, ReadResult} from '../../engine/transport/host.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {requiredOutput, resultsByName} from '../read-kit.ts';
import * as catalogue from './commands.ts';
import {parseGaleraRecords, parseRecoveryMarkers, parseServerAge} from './parse-recovery.ts';

export const galeraRecoveryProbe: PerHostProbeDefinition<'galeraRecovery'> = {
  per: 'host',
  id: 'galeraRecovery',
  service: 'mariadb',
  intervalMs: 0,
  timeoutMs: 10_000,
  read: async (reader, {config, controller}, signal) => {
    const commands = [catalogue.galeraRecordsCommand(), catalogue.galeraRecordTimesCommand()];
    const [age, marks] = [catalogue.galeraServerAgeCommand(), catalogue.galeraMarkerFilesCommand()];
    const [records, answers] = await Promise.all([
      reader.readAll([...commands, age, marks], signal).then(resultsByName),
      checkPeers(reader, controller.hostname, config, signal),
    ]);
    const texts = commands.map((command) => requiredOutput(records, command, reader.host).stdout);
    return {
      ...parseGaleraRecords(texts[0] ?? '', texts[1] ?? ''),
      ...parseServerAge(records.get(age.name)),
      ...parseRecoveryMarkers(records.get(marks.name)),
      answers,
    };
  },
};

async function checkPeers(
  reader: HostReader,
  own: HostName,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<GaleraRecoveryFacts['answers']> {
  const peers = config.nodes.controllers.filter(({hostname, services}) => services.mariadb && hostname !== own);
  const commands = peers.flatMap(catalogue.galeraPeerCommands);
  const results = await reader.readAll(commands, signal);
  const isAlive = (peer: ControllerConfig): boolean | null => {
    const own = catalogue
      .galeraPeerCommands(peer)
      .map(({name}) => results[commands.findIndex((each) => each.name === name)]);
    if (own.some((result) => isPeerAlive(result) === true)) return true;
    // Every second result is a test of the Galera port, whose failure proves nothing.
    return own.every((result, index) => index % 2 === 1 || isPeerAlive(result) === false) ? false : null;
  };
  return Object.fromEntries(peers.map((peer) => [peer.hostname, isAlive(peer)]));
}

/**
 * Only "Can't connect" (error 2002 or 2003) proves that nothing is listening. A hung server or a failed probe gives
 * null.
 */
function isPeerAlive(result: ReadResult | undefined): boolean | null {
  if (result?.kind !== 'output') return null;
  const {exitCode, stdout, stderr} = result.output;
  if (exitCode === 0) return true;
  return exitCode === 1 && /Can't connect|\b200[23]\b/.test(`${stdout}${stderr}`) ? false : null;
}
