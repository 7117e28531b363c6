// Reads what earlier runs have deployed on the controllers, so that a plan can tell what its configuration takes away.

import {syncedControllers} from '../../actions/mariadb/backup-steps.ts';
import {surveyOf} from '../../actions/platform.ts';
import {grafana, settingsDirectory, systemdDirectory} from '../../actions/web/paths.ts';
import {toHpchaError} from '../../base/core/error.ts';
import type {DeployedFacts, DeployedReading, PublicSettings} from '../../base/core/facts/deployed.ts';
import {recoveryConfigFile} from '../../base/core/galera-recovery.ts';
import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import {slurmEntities} from '../../base/core/slurm-conf.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {lastWrittenDirectory} from '../../base/core/written-files.ts';
import {publicConfigPath} from '../config/public-config.ts';
import type {ClusterConfig, ControllerConfig} from '../config/schema.ts';
import type {HostInspector, Transport} from '../transport/host.ts';
import {compareSecrets} from './compare-secrets.ts';

/** The text in a deployed file that shows that the key is in use. The secret's own file outlives the key. */
const secretSettings = [
  {
    key: 'alerts.heartbeat_url',
    path: `${systemdDirectory}/hpcha-web@realtime.service.d/credentials.conf`,
    sign: 'alert_heartbeat',
  },
  {key: 'web.proxy', path: `${settingsDirectory}/web.json`, sign: '"hasProxy": true'},
  {key: 'web.grafana_password', path: `${lastWrittenDirectory}/hpcha-site.conf`, sign: `location ${grafana.path}/ `},
] as const;

/** Controllers without a survey are left out. Every plan either refuses them or treats them as dead. */
export async function readDeployed(
  snapshot: Snapshot,
  {config, transport}: {readonly config: ClusterConfig; readonly transport: Pick<Transport, 'connection'>},
  signal: AbortSignal,
): Promise<Readonly<Record<HostName, DeployedReading>>> {
  const synced = syncedControllers(snapshot, config);
  const read = async (controller: ControllerConfig): Promise<DeployedReading> => {
    const {inspector} = transport.connection(controller.hostname);
    const isDatabaseSynced = synced.includes(controller.hostname);
    try {
      const [settings, secrets] = await Promise.all([
        readSettings(inspector, signal),
        compareSecrets({config, controller, inspector, isDatabaseSynced}, signal),
      ]);
      return {...settings, secrets};
    } catch (thrown) {
      return {unreadable: toHpchaError(thrown, controller.hostname).text};
    }
  };
  const surveyed = config.nodes.controllers.filter(({hostname}) => surveyOf(snapshot, hostname) !== undefined);
  return Object.fromEntries(
    await Promise.all(surveyed.map(async (each) => [each.hostname, await read(each)] as const)),
  );
}

async function readSettings(inspector: HostInspector, signal: AbortSignal): Promise<Omit<DeployedFacts, 'secrets'>> {
  // One read returns at most 1 MiB, and each of the files that list the nodes can come close to that.
  const textOf = async (path: string): Promise<string> => (await inspector.readFile(path, signal))?.content ?? '';
  const [hostsFile, portal, slurmConf, [recovery, ...others]] = await Promise.all([
    textOf('/etc/hosts'),
    textOf(publicConfigPath),
    textOf(`${lastWrittenDirectory}/slurm.conf`),
    inspector.readFiles([recoveryConfigFile, ...secretSettings.map(({path}) => path)], signal),
  ]);
  const [portalSettings, recoverySettings] = [portal, recovery?.content ?? ''].map(settingsIn);
  return {
    hosts: clusterHostsIn(hostsFile),
    ...(portalSettings !== undefined && {portalSettings}),
    ...(recoverySettings !== undefined && {recoverySettings}),
    partitions: [...slurmEntities(slurmConf, 'PartitionName').keys()],
    secretSettings: secretSettings.filter(({sign}, index) => others[index]?.content.includes(sign)).map(({key}) => key),
  };
}

/** The hosts in our block of /etc/hosts. The second name of a controller in the storage network is not a host. */
export function clusterHostsIn(hostsFile: string): readonly HostName[] {
  const block = /^# BEGIN hpcha cluster\r?$(.*?)^# END hpcha cluster\r?$/ms.exec(hostsFile)?.[1] ?? '';
  const names = [...block.matchAll(/^[\d.]+[ \t]+([^\s#]+)/gm)].flatMap(([, name]) => name ?? []);
  const storageNames = new Set(names.map((name) => `${shortName(name)}-storage`));
  return names.filter((name) => !storageNames.has(name));
}

/** A damaged file counts as absent, because only `setup` can write it again. */
function settingsIn(text: string): PublicSettings | undefined {
  try {
    const parsed: unknown = JSON.parse(text);
    return typeof parsed === 'object' && parsed !== null ? {...parsed} : undefined;
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return undefined;
    throw thrown;
  }
}
