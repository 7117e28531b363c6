// Lists the packages that `upgrade` would change on every host. Its plan covers only the first controller.

import {plannedHosts} from '../../actions/platform.ts';
import {mapConcurrently} from '../../base/core/concurrency.ts';
import {toHpchaError} from '../../base/core/error.ts';
import {type Language, translate} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {runText} from '../../base/text/commands.ts';
import {inspectOperation} from '../../engine/runner/operations/registry.ts';
import type {HostInspector} from '../../engine/transport/host.ts';
import type {Session} from './run/session.ts';

export async function printPendingPackages(session: Session, snapshot: Snapshot, language: Language): Promise<void> {
  const {io, loaded, transport} = session;
  const hosts = plannedHosts(snapshot, loaded.config).map(({hostname}) => hostname);
  io.stdout(await pendingPackagesText(hosts, (host) => transport.connection(host).inspector, language, io.signal));
}

/** Hosts with the same result share one line. */
export async function pendingPackagesText(
  hosts: readonly HostName[],
  inspectorOf: (host: HostName) => HostInspector,
  language: Language,
  signal: AbortSignal,
): Promise<string> {
  const unchecked = (why: string): string => runText(language, 'packages.unchecked', {why});
  const describe = async (host: HostName): Promise<string> => {
    const context = {inspector: inspectorOf(host), secrets: new Map()};
    const {needed, diff = ''} = await inspectOperation({kind: 'package', names: [], upgrade: true}, context, signal);
    if (!needed) return runText(language, 'packages.none');
    const changes = [...diff.matchAll(/^(Conf|Remv) (\S+) (\S+)/gm)].map(([, verb, name = '', version]) =>
      verb === 'Conf' ? `${name} ${version}` : runText(language, 'packages.removed', {name}),
    );
    // A change without any package means that apt-get failed.
    return changes.join(', ') || unchecked('apt-get --simulate dist-upgrade');
  };
  const results = await mapConcurrently(hosts, async (host) => ({
    host,
    text: await describe(host).catch((thrown) => unchecked(translate(toHpchaError(thrown, host).text, language))),
  }));
  const lines = [...Map.groupBy(results, ({text}) => text)].map(
    ([text, same]) => `  ${compressHostlist(same.map(({host}) => host))}: ${text}\n`,
  );
  return `${runText(language, 'packages.title')}\n${lines.join('')}`;
}
