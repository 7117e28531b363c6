// `hpcha-tui helper compare-galera`: compares the tables of all Galera servers and stores the result for `status`.

import {comparisonExitCodes, comparisonFile} from '../../base/core/galera-comparison.ts';
import {writeDurably} from '../../base/system/write-durably.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {openTransport} from '../../engine/transport/open-transport.ts';
import {readRecoverySettings, recoveryPeers} from '../galera-recovery/recovery-settings.ts';
import {compareServers} from './compare-servers.ts';

export async function runGaleraComparison(): Promise<number> {
  const {config, key} = await readRecoverySettings();
  const transport = openTransport(config, {secrets: new Map(), peers: recoveryPeers(key)});
  const servers = controllersWith(config, 'mariadb').map(({hostname}) => transport.connection(hostname).inspector);
  const result = await compareServers(servers, log).finally(() => transport.close());
  if (result === null) {
    log('There is no new result, because the servers were not all Synced in one component throughout.');
    return comparisonExitCodes.clusterIncomplete;
  }
  await writeDurably(comparisonFile, `${JSON.stringify(result)}\n`);
  const {equal, different, undecided} = result.counts;
  log(`Tables: ${equal} equal, ${different} different, ${undecided} undecided.`);
  if (different + undecided === 0) return 0;
  log('Run hpcha-tui status for the next step.');
  return comparisonExitCodes.notEqual;
}

function log(line: string): void {
  process.stdout.write(`${line}\n`);
}
