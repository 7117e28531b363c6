// The VIP and keepalived checks that plans may name.

import type {CheckResult} from '../../base/core/check.ts';
import type {HostName} from '../../base/core/service.ts';
import {sleep, throwIfCancelled} from '../../base/system/sleep.ts';
import {t} from '../../base/text/phrases.ts';
import type {CheckContext} from '../../engine/transport/host.ts';
import {type CheckGroup, holds, no} from '../check-group.ts';
import {addressesCommand, vipNeighbourCommand, vrrpMaintenancePath, vrrpStatePath} from './commands.ts';
import {parseAddresses, parseNeighbour} from './parse.ts';

type VipArgs = {vip: string; hosts: readonly HostName[]};
type OwnerArgs = VipArgs & {owner: HostName};

/**
 * Returns the controllers that have the VIP on an interface. Rejects if one does not respond: unknown is not absent.
 */
async function owners(context: CheckContext, args: VipArgs, signal: AbortSignal): Promise<readonly HostName[]> {
  const argv = ['ip', '-o', '-4', 'addr', 'show', 'to', `${args.vip}/32`] as const;
  const seen = await Promise.all(
    args.hosts.map(async (host) => {
      const output = await context.inspector(host).inspect(argv, {timeoutMs: 5000}, signal);
      if (output.exitCode !== 0) throw new Error(`${host} did not list its addresses: ${output.stderr.trim()}`);
      return output.stdout.trim() === '' ? [] : [host];
    }),
  );
  return seen.flat();
}

async function ownedOnce(context: CheckContext, args: VipArgs, signal: AbortSignal): Promise<CheckResult> {
  const found = await owners(context, args, signal);
  const {vip} = args;
  if (found.length === 0) return no(t('no controller holds {vip}', {vip}));
  return holds(found.length === 1, `${found.join(' and ')} ${found.length === 1 ? 'holds' : 'hold'} ${vip}`);
}

/** Holds if only that controller has the VIP. */
async function ownedBy(context: CheckContext, args: OwnerArgs, signal: AbortSignal): Promise<CheckResult> {
  const found = await owners(context, args, signal);
  return holds(
    found.length === 1 && found[0] === args.owner,
    found.length === 0
      ? t('no controller holds the VIP')
      : `${found.join(' and ')} ${found.length === 1 ? 'holds' : 'hold'} the VIP`,
  );
}

const betweenSamplesMs = 300;

/**
 * Holds if only `owner` has the VIP in all samples
 * (docs/development/services.md#vip-move).
 */
async function staysWithOwner(context: CheckContext, args: OwnerArgs & {samples: number}, signal: AbortSignal) {
  const wanted = args.samples;
  for (let sample = 1; sample <= wanted; sample += 1) {
    const seen = await ownedBy(context, args, signal);
    if (seen.holds !== 'yes')
      return {...seen, saw: t('sample {sample} of {count}: {saw}', {sample, count: wanted, saw: seen.saw})};
    if (sample < wanted) await sleep(betweenSamplesMs, signal);
    throwIfCancelled(signal, 'probe');
  }
  return holds(true, t('only {host} holds the VIP in {count} consecutive samples', {host: args.owner, count: wanted}));
}

/** Holds if the VIP is on no interface of this host. */
async function notHere(context: CheckContext, args: {vip: string}, signal: AbortSignal): Promise<CheckResult> {
  return holds((await owners(context, {...args, hosts: [context.host]}, signal)).length === 0, `on ${context.host}`);
}

/** Holds if the ARP entry of the VIP is the owner's MAC address. A ping must create the entry first. */
async function arpEntryMatchesOwner(
  context: CheckContext,
  {vip, owner}: {vip: string; owner: string},
  signal: AbortSignal,
) {
  const [entry, addresses] = await Promise.all([
    context.inspector(context.host).inspect(vipNeighbourCommand(vip).argv, {timeoutMs: 5000}, signal),
    context.inspector(owner).inspect(addressesCommand.argv, {timeoutMs: 5000}, signal),
  ]);
  const arpMac = parseNeighbour(entry.stdout, vip, context.host).neighbourMac;
  const {mac} = parseAddresses(addresses.stdout, {vip, own: vip}, owner);
  if (arpMac === null) return no(t('{host} has no ARP entry for {vip}', {host: context.host, vip}));
  return holds(
    arpMac === mac,
    t('the ARP entry on {host} is {believed}; the MAC address of {owner} is {mac}', {
      host: context.host,
      believed: arpMac,
      owner,
      mac: mac ?? 'no MAC',
    }),
  );
}

/** Compares it with the state that keepalived's notify script last wrote. */
async function vrrpState(context: CheckContext, args: {state: string}, signal: AbortSignal): Promise<CheckResult> {
  const line = (await context.inspector(context.host).readFile(vrrpStatePath, signal))?.content.trim() ?? '';
  const state = line.split(' ')[2] ?? 'no state';
  return holds(state === args.state, t('keepalived on {host} is {state}', {host: context.host, state}));
}

/** Verifies, before the VIP is first used, that no host outside the cluster responds on it. */
async function notUsedByForeignHost(context: CheckContext, args: VipArgs, signal: AbortSignal): Promise<CheckResult> {
  const found = await owners(context, args, signal);
  const {vip} = args;
  if (found.length > 0) return holds(true, `${found.join(' and ')} has ${vip}`);
  const argv = ['ping', '-n', '-c', '1', '-W', '1', vip] as const;
  const output = await context.inspector(context.host).inspect(argv, {timeoutMs: 5000}, signal);
  const foreign = output.exitCode === 0;
  return holds(
    !foreign,
    foreign
      ? t('{vip} responds to ping although no controller holds it: another host is using this address', {vip})
      : t('{vip} is not in use', {vip}),
  );
}

/**
 * Holds if keepalived is in MASTER or BACKUP state, according to its notify script. FAULT is accepted only during
 * maintenance, or until phase 6 starts nginx.
 */
async function participatesInVrrp(context: CheckContext, _args: unknown, signal: AbortSignal): Promise<CheckResult> {
  const inspector = context.inspector(context.host);
  const argv = ['systemctl', 'show', '--value', '-p', 'ActiveState', 'keepalived.service'] as const;
  const active = (await inspector.inspect(argv, {timeoutMs: 5000}, signal)).stdout.trim();
  const line = (await inspector.readFile(vrrpStatePath, signal))?.content.trim() ?? '';
  // The line is `EPOCH INSTANCE STATE PRIORITY`.
  const state = line.split(' ')[2] ?? 'no state yet';
  const flag = (await inspector.readFile(vrrpMaintenancePath, signal))?.content.trim() ?? '0';
  const nginx = ['systemctl', 'show', '-p', 'ActiveState,UnitFileState', 'nginx.service'] as const;
  const awaitsNginx = async () =>
    /=(inactive|failed)\n.*=enabled/.test((await inspector.inspect(nginx, {timeoutMs: 5000}, signal)).stdout);
  const isFaultExpected = state === 'FAULT' && (flag !== '0' || (await awaitsNginx()));
  const participates = state === 'MASTER' || state === 'BACKUP' || isFaultExpected;
  return holds(
    active === 'active' && participates,
    `keepalived is ${active}, ${state}${isFaultExpected ? ` (${flag === '0' ? 'nginx' : 'maintenance'})` : ''}`,
  );
}

/** Holds if the VIP responds to a ping from this host. The ping crosses the network unless this host holds the VIP. */
async function vipResponds(context: CheckContext, {vip}: {vip: string}, signal: AbortSignal): Promise<CheckResult> {
  const argv = ['ping', '-n', '-c', '1', '-W', '1', vip] as const;
  const output = await context.inspector(context.host).inspect(argv, {timeoutMs: 5000}, signal);
  return holds(
    output.exitCode === 0,
    `${vip} ${output.exitCode === 0 ? 'responds' : 'does not respond'} to ping from ${context.host}`,
  );
}

export const keepalivedChecks = {
  'vip-owned-once': ownedOnce,
  'vip-owned-by': ownedBy,
  'vip-stays': staysWithOwner,
  'vip-not-here': notHere,
  'vip-neighbour': arpEntryMatchesOwner,
  'vrrp-state': vrrpState,
  'vip-not-foreign': notUsedByForeignHost,
  'vip-answers': vipResponds,
  'vrrp-takes-part': participatesInVrrp,
} satisfies CheckGroup;
