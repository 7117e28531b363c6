// Faults that are specific to one service, mostly because restoring the service takes more than starting its unit.

import {controllersOf} from '../../config/order.ts';
import type {Injection} from '../../core/drill/drill.ts';
import {quote} from '../../core/quoting.ts';
import {sentinelFile} from '../redis/deploy-files.ts';
import {slurmControl} from '../slurm/control.ts';
import {leaseCommand} from '../slurm/lease/command.ts';
import type {DrillContext} from './definition.ts';
import type {Fault} from './faults.ts';
import {killUnit, stopUnit, withValues} from './faults.ts';

/**
 * With `AUTH` from the instance's own file, by stdin: no password in an argument or an environment. Redis writes letters beyond ASCII as
 * `\xed` within quotes, which redis-cli reads as the file has them. AUTH says OK as well: the last answer counts.
 */
const sentinelFailover = (name: string): string =>
  `{ sed -n 's/^requirepass "\\([^\\\\]*\\)"$/AUTH \\1/p;t;s/^requirepass /AUTH /p' ${sentinelFile} | head -n 1; echo 'SENTINEL FAILOVER ${name}'; } | redis-cli -p 26379 | tail -n 1 | grep -qx OK`;

export function switchOver({snapshot, config, roles, target}: DrillContext): Fault {
  const prefix = config.slurm.prefix === undefined ? '' : `${config.slurm.prefix}/bin/`;
  const successor = controllersOf(config, 'slurm').find(({hostname}) => hostname !== target)?.hostname ?? '';
  const move = slurmControl(snapshot, config).isLeased
    ? leaseCommand('switchover', successor)
    : [`${prefix}scontrol`, 'takeover', '1'];
  const takes = roles.slurmControl === target ? move.map((word) => quote.shell(word)).join(' ') : 'true';
  const redis = config.redis.mode === 'sentinel' ? sentinelFailover(config.redis.sentinel.master_name) : 'true';
  return {
    inject: `set -e\necho injecting\n${redis}\n${takes}`,
    // A controller that was taken over ends: started again, it takes control back (docs/services.md#slurm-takeover).
    restore: 'systemctl reset-failed slurmctld 2>/dev/null || true\nsystemctl start slurmctld',
  };
}

/**
 * keepalived killed outright leaves the address on the interface: it is taken off before the daemon comes back (docs/services.md#vip-ownership).
 * Frozen first: its VRRP process is sent SIGTERM when its parent dies, and one that runs may take the address off before its own KILL.
 */
export function killKeepalived({config}: DrillContext): Fault {
  const {vip, vip_prefix} = config.network;
  const {restore} = killUnit('keepalived');
  const inject = `set -e
systemctl mask --runtime --quiet keepalived
echo injecting
systemctl kill -s STOP keepalived
systemctl kill -s KILL keepalived`;
  const leftover = withValues('drill/remove-address.sh', {vip, prefix: vip_prefix});
  return {inject, restore: `${leftover}\n${restore}`};
}

export function killBrick({config}: DrillContext): Fault {
  const {volume_name, brick_path} = config.storage.gluster;
  const brick = brick_path.replace(/^\//, '').replaceAll('/', '-');
  return {
    inject: withValues('drill/kill-brick.sh', {volume: volume_name, brick}),
    restore: `gluster --mode=script volume start ${volume_name} force`,
  };
}

/** The unit that starts a killed slurmctld again finds it masked, and fails: that is the drill's doing and not left behind. */
export function killSlurmctld(): Fault {
  const {inject, restore} = killUnit('slurmctld');
  return {inject, restore: `systemctl reset-failed hpcha-slurmctld-retry.service 2>/dev/null || true\n${restore}`};
}

/** A mount that requires glusterd (other tools set it up so) goes with it, and does not come back with it: it is looked after here. */
export function stopGlusterd({config}: DrillContext): Fault {
  const {inject, restore} = stopUnit('glusterd');
  const path = config.storage.gluster.mount_point;
  return {
    inject,
    restore: `${restore}\n${withValues('drill/mount-again.sh', {path})}`,
  };
}

export function everyDatabase({config}: DrillContext): {
  readonly injections: readonly Injection[];
  readonly restore: string;
} {
  const script = `set -e\nsystemctl mask --runtime --quiet mariadb\necho injecting\nsystemctl kill -s KILL mariadb`;
  const injections = controllersOf(config, 'mariadb').map(
    ({hostname}): Injection => ({via: 'script', on: hostname, script}),
  );
  // Nobody is started here: which node may begin is a decision on all of them (docs/services.md#galera-bootstrap).
  return {injections, restore: 'systemctl unmask --runtime --quiet mariadb'};
}

/** A node that says it left last although it did not: whoever believes it loses commits (docs/services.md#galera-facts). */
export function trap(): Fault {
  const marker = '/var/lib/hpcha/drill-trap.saved';
  return {
    inject: `set -e
systemctl stop mariadb
cp -p /var/lib/mysql/grastate.dat ${marker}
echo injecting
sed -i 's/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/' /var/lib/mysql/grastate.dat`,
    restore: withValues('drill/undo-trap.sh', {marker}),
  };
}
