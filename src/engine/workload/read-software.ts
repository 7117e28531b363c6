// Reads the table of `software`: the version of each package for users on every host, and the modules.

import {mapConcurrently} from '../../base/core/concurrency.ts';
import {toHpchaError} from '../../base/core/error.ts';
import {concat, type Text} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {slurmClientPackages} from '../../base/core/software.ts';
import type {Table, TableValue} from '../../base/core/table.ts';
import {t} from '../../base/text/phrases.ts';
import {defineCommand} from '../../probes/read-kit.ts';
import {parsePackages} from '../../probes/survey/parse.ts';
import {moduleTree, userPackages} from '../config/software.ts';
import {onAnyController, type WorkloadSource} from './slurm-client.ts';

type Part = {readonly rows: readonly (readonly TableValue[])[]; readonly problems: readonly Text[]};
type Installed = {readonly host: HostName; readonly versions: Readonly<Record<string, string>>};

const timeoutMs = 10_000;

export async function readSoftware(source: WorkloadSource, signal: AbortSignal): Promise<Table> {
  const parts = await Promise.all([readPackages(source, signal), readModules(source, signal)]);
  return {
    columns: [
      {key: 'kind', title: t('kind')},
      {key: 'name', title: t('name')},
      {key: 'version', title: t('version')},
      {key: 'hosts', title: t('hosts')},
    ],
    rows: parts.flatMap(({rows}) => rows),
    problems: parts.flatMap(({problems}) => problems),
  };
}

async function readPackages({config, transport}: WorkloadSource, signal: AbortSignal): Promise<Part> {
  const nodes = new Set(config.nodes.compute_nodes.map(({hostname}) => hostname));
  const controllers = config.nodes.controllers.map(({hostname}) => hostname);
  const hosts = [...new Set([...controllers, ...nodes])].filter((host) => host !== config.nodes.witness?.hostname);
  const everywhere = userPackages(config);
  const names = [...new Set([...everywhere, ...(config.packages?.nodes ?? [])])].sort();
  const format = '${Package} ${Version} ${db:Status-Status}\\n';
  const argv = ['dpkg-query', '-W', '-f', format, ...slurmClientPackages, ...names] as const;
  const command = defineCommand('software-packages', argv, {acceptedExitCodes: [0, 1], timeoutMs});
  const unread: HostName[] = [];
  const results = await mapConcurrently(hosts, (host) =>
    transport
      .connection(host)
      .reader.read(command, signal)
      .then(
        ({stdout}): readonly Installed[] => [{host, versions: parsePackages(stdout)}],
        () => {
          signal.throwIfAborted();
          unread.push(host);
          return [];
        },
      ),
  );
  const read = results.flat();
  const parts = [
    ...slurmClientPackages.map((name) =>
      packagePart(
        name,
        read.filter(({versions}) => name in versions),
      ),
    ),
    ...names.map((name) =>
      packagePart(
        name,
        read.filter(({host}) => everywhere.includes(name) || nodes.has(host)),
      ),
    ),
  ];
  return {
    rows: parts.flatMap(({rows}) => rows),
    problems: [
      ...(unread.length === 0
        ? []
        : [t('the packages of {hosts} could not be read', {hosts: compressHostlist(unread)})]),
      ...parts.flatMap(({problems}) => problems),
    ],
  };
}

/** Hosts with the same version share a row. The version is null where the package is missing. */
function packagePart(name: string, installed: readonly Installed[]): Part {
  const groups = Map.groupBy(installed, ({versions}) => (Object.hasOwn(versions, name) && versions[name]) || null);
  const hostsOf = (some: readonly Installed[]): string => compressHostlist(some.map(({host}) => host));
  const missing = groups.get(null);
  const versionCount = groups.size - (missing === undefined ? 0 : 1);
  return {
    rows: [...groups].map(([version, some]) => [t('package'), name, version, hostsOf(some)]),
    problems: [
      ...(missing ? [t('{name} is missing on {hosts}; run hpcha-tui setup', {name, hosts: hostsOf(missing)})] : []),
      ...(versionCount > 1 ? [t('the hosts have different versions of {name}; run hpcha-tui upgrade', {name})] : []),
    ],
  };
}

async function readModules(source: WorkloadSource, signal: AbortSignal): Promise<Part> {
  const tree = moduleTree(source.config);
  if (tree === undefined) return {rows: [], problems: []};
  // Lmod hides names that start with a dot, and `default` is a link to one of the versions.
  const visible = [
    '-mindepth',
    '1',
    '-maxdepth',
    '3',
    '(',
    '-name',
    '.*',
    '-o',
    '-name',
    'default',
    ')',
    '-prune',
    '-o',
  ];
  const argv = ['find', '-L', tree, ...visible, '-type', 'f', '!', '-name', '*~', '-printf', '%P\\n'] as const;
  const command = defineCommand('software-modules', argv, {timeoutMs});
  try {
    const {stdout} = await onAnyController(source, signal, ({host}) =>
      source.transport.connection(host).reader.read(command, signal),
    );
    const files = stdout.split('\n').filter((line) => line !== '');
    return {rows: files.toSorted(new Intl.Collator('en', {numeric: true}).compare).map(moduleRow), problems: []};
  } catch (thrown) {
    signal.throwIfAborted();
    return {rows: [], problems: [concat`${tree}: ${toHpchaError(thrown, tree).what}`]};
  }
}

function moduleRow(file: string): readonly TableValue[] {
  const parts = file.replace(/\.lua$/, '').split('/');
  const version = parts.length > 1 ? parts.pop() : undefined;
  return [t('module'), parts.join('/'), version ?? null, null];
}
