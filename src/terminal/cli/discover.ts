// `discover`: inspects an existing cluster, prompts for what it cannot read, and writes a configuration file.

import {randomBytes} from 'node:crypto';
import {resolve} from 'node:path';
import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import type {Language, Text} from '../../base/core/message.ts';
import {slurmEntities, slurmValue} from '../../base/core/slurm-conf.ts';
import {discoverText} from '../../base/text/commands.ts';
import {configText} from '../../engine/config/config-text.ts';
import {configFileName} from '../../engine/config/find-config.ts';
import {reviewFile} from '../../engine/config/load.ts';
import type {HostReader} from '../../engine/transport/host.ts';
import {type Discovery, describeCluster, firstHostWith} from '../discover/describe.ts';
import {explore, type Member} from '../discover/explore.ts';
import {addressOf, type DiscoveredHost, readDiscoveredHost} from '../discover/machine.ts';
import {writePrivate} from './config/write-private.ts';
import type {CliIo} from './io.ts';
import {connector, type Location, parseTarget} from './without-config.ts';

export type DiscoverOptions = Readonly<
  Record<'output' | 'identity' | 'knownHosts' | 'vip' | 'volume', string | undefined>
> & {
  readonly acceptNew: boolean;
  readonly force: boolean;
  readonly language: Language;
};

/** Opens a read-only connection for the duration of `use`. */
type WithReader = <T>(
  location: Location,
  use: (reader: HostReader) => Promise<T>,
  databasePassword?: string,
) => Promise<T>;

/**
 * Exit code 0, or 1 if a part had to be guessed. Rejects if the first host cannot be reached, and with `config` if the
 * written file needs manual changes.
 */
export async function runDiscover(io: CliIo, target: string, options: DiscoverOptions): Promise<number> {
  const {language} = options;
  const {host, ssh} = parseTarget('discover', target, io, options);
  const connect = connector(io, ssh, options);
  const withReader: WithReader = (location, use, password) => connect(location, ({reader}) => use(reader), password);
  const read = (location: Location): Promise<DiscoveredHost> => {
    io.stderr(`${discoverText(language, 'reading', {host: location.hostname})}\n`);
    return withReader(location, (reader) => readDiscoveredHost(reader, io.signal));
  };
  const entry = {hostname: host, address: host};
  const first = await read(entry);
  if (!Object.values(first.services).includes(true))
    throw new HpchaError({
      code: 'refused',
      where: host,
      what: discoverText(language, 'nothing'),
      hint: discoverText(language, 'nothingHint'),
    });
  const members = await explore(first, ({name, address}) => read({hostname: name, address}));
  // Connect by the host's own address, as the file will. The first connection may have used the VIP, and its host key
  // may be known only under that address.
  const nodes = await withReader(members.find(({machine}) => machine === first) ?? entry, (reader) =>
    computeNodes(reader, members, io.signal),
  );
  const database = await databasePassword(io, members, withReader, language);
  const randomSecret = (): string => randomBytes(18).toString('base64url');
  const found = (name: keyof DiscoveredHost['passwords']): string =>
    members.map(({machine}) => machine?.passwords[name]).find(Boolean) ?? randomSecret();
  const tree = describeCluster({
    members,
    ssh,
    nodeAddresses: nodes.addresses,
    ...(await chooseVipAndVolume(io, members, options)),
    passwords: {
      DB_ROOT_PASSWORD: database.password ?? randomSecret(),
      DB_SLURM_PASSWORD: found('accounting'),
      REDIS_PASSWORD: found('redis'),
      SESSION_SECRET: randomSecret(),
    },
  });
  const warnings = [
    ...members.flatMap(({hostname, unreached}) =>
      unreached === undefined ? [] : [discoverText(language, 'unreached', {host: hostname, why: unreached})],
    ),
    ...(nodes.unresolved.length === 0
      ? []
      : [discoverText(language, 'unresolved', {nodes: nodes.unresolved.join(' ')})]),
    ...(database.why === undefined ? [] : [discoverText(language, 'noPassword', {why: database.why})]),
  ];
  const file = options.output ?? configFileName;
  const head = [`hpcha-tui discover ${target}`, ...warnings]
    .map((line) => `# ${line.replaceAll('\n', ' ')}\n`)
    .join('');
  await writePrivate(resolve(io.cwd, file), head + configText(tree), options.force);
  for (const {hostname, address, services} of members)
    io.stdout(
      `${hostname.padEnd(14)} ${address.padEnd(15)} ${Object.entries(services)
        .flatMap(([name, has]) => (has ? [name] : []))
        .join(' ')}\n`,
    );
  for (const warning of warnings) io.stderr(`${warning}\n`);
  io.stdout(`${discoverText(language, 'written', {file})}\n`);
  await reviewFile(resolve(io.cwd, file), io.env);
  return warnings.length === 0 ? 0 : 1;
}

async function computeNodes(reader: HostReader, members: readonly Member[], signal: AbortSignal) {
  const inventory = firstHostWith(members, 'slurm')?.inventory;
  const addresses = new Map<string, string>();
  const unresolved: string[] = [];
  for (const [name, settings] of slurmEntities(inventory?.slurm.conf ?? '', 'NodeName')) {
    const at = slurmValue(settings, 'NodeAddr') ?? slurmValue(settings, 'NodeHostname') ?? name;
    const address =
      members.find(({hostname}) => hostname === name)?.address ??
      (inventory && (await addressOf(reader, inventory, at, signal)));
    if (address === undefined) unresolved.push(name);
    else addresses.set(name, address);
  }
  return {addresses, unresolved};
}

/**
 * An empty result means that root needs no password. The legacy scripts gave root the password of Slurm's accounting
 * database, so that one is tried too.
 */
async function databasePassword(
  io: CliIo,
  members: readonly Member[],
  withReader: WithReader,
  language: Language,
): Promise<{readonly password?: string; readonly why?: Text}> {
  const servers = members.filter(({machine}) => machine?.services.mariadb);
  const member =
    servers.find(({machine}) => machine?.inventory.listening.some(({port}) => port === 3306)) ?? servers[0];
  if (member?.machine === undefined || member.machine.inventory.accounts !== null) return {};
  const {databaseRoot, accounting} = member.machine.passwords;
  const known = [...new Set([io.env['DB_ROOT_PASSWORD'], databaseRoot, accounting])].filter(Boolean);
  let why: Text = 'root';
  for (let attempt = 0; attempt < known.length + (io.stdinIsTty ? 3 : 0); attempt += 1) {
    const password =
      known[attempt] ?? (await io.ask(discoverText(language, 'password', {host: member.hostname}), {hidden: true}));
    if (password === '') break;
    const failure = await withReader(
      member,
      (reader) => reader.query("SHOW STATUS LIKE 'Uptime'", io.signal),
      password,
    ).then(
      () => undefined,
      (thrown: unknown) => toHpchaError(thrown, member.hostname),
    );
    if (failure === undefined) return {password};
    why = failure.what;
    if (failure.code !== 'auth') return {password, why};
  }
  return {why};
}

/** Selects the VIP and the volume. The operator is prompted unless there is exactly one candidate. */
async function chooseVipAndVolume(
  io: CliIo,
  members: readonly Member[],
  options: DiscoverOptions,
): Promise<Pick<Discovery, 'vip' | 'volume'>> {
  const choose = async (flag: 'vip' | 'volume', found: readonly string[]): Promise<string> => {
    const what = discoverText(options.language, flag, {found: found.join(', ') || '-'});
    const given =
      options[flag] ??
      (found.length === 1 ? found[0] : io.stdinIsTty ? (await io.ask(`${what}\n> `)).trim() : undefined);
    const chosen = found.length === 0 ? given : found.find((each) => each === given || each.startsWith(`${given}/`));
    if (chosen === undefined) throw new HpchaError({code: 'usage', where: 'discover', what, hint: `--${flag} …`});
    return chosen;
  };
  const instances = firstHostWith(members, 'keepalived')?.inventory.vrrp ?? [];
  // The other addresses of the chosen instance become additional VIPs.
  const addresses = instances.flatMap((each) =>
    options.vip === undefined ? each.addresses.slice(0, 1) : each.addresses,
  );
  const volumes = firstHostWith(members, 'glusterfs')?.volumes.map(({name}) => name) ?? [];
  return {
    vip: await choose('vip', addresses),
    volume: volumes.length === 0 ? undefined : await choose('volume', volumes),
  };
}
