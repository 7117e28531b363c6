// Faults that are specific to one service, mostly because restoring the service takes more than starting its unit.

import type {Injection} from '../../base/core/drill/drill.ts';
import {quote} from '../../base/core/quoting.ts';
import {slurmBinDirectory} from '../../base/core/slurm-conf.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import {sentinelFile} from '../redis/instances.ts';
import {slurmControl} from '../slurm/control.ts';
import {leaseCommand} from '../slurm/lease/command.ts';
import type {DrillContext} from './definition.ts';
import type {Fault} from './faults.ts';
import {killUnit, programWithVariables, stopUnit} from './faults.ts';

/**
 * Reads the password from the sentinel's own file and sends `AUTH` through stdin, so that it appears in no argument or
 * environment. Redis writes non-ASCII characters as `\xed` inside quotes, and redis-cli accepts that form. AUTH also
 * replies OK, so only the last reply is checked.
 */
const sentinelFailover = (name: string): string =>
  `{ sed -n 's/^requirepass "\\([^\\\\]*\\)"$/AUTH \\1/p;t;s/^requirepass /AUTH /p' ${sentinelFile} | head -n 1; echo 'SENTINEL FAILOVER ${name}'; } | redis-cli -p 26379 | tail -n 1 | grep -qx OK`;

export function switchOver({snapshot, config, roles, target}: DrillContext): Fault {
  const prefix = slurmBinDirectory(config.slurm.prefix);
  const successor = controllersWith(config, 'slurm').find(({hostname}) => hostname !== target)?.hostname ?? '';
  const move = slurmControl(snapshot, config).isLeased
    ? leaseCommand('switchover', successor)
    : [`${prefix}scontrol`, 'takeover', '1'];
  const slurmSwitchover = roles.slurmControl === target ? move.map((word) => quote.shell(word)).join(' ') : 'true';
  const redis = config.redis.mode === 'sentinel' ? sentinelFailover(config.redis.sentinel.master_name) : 'true';
  return {
    inject: `set -e\necho injecting\n${redis}\n${slurmSwitchover}`,
    // Without the lease, a slurmctld exits when it is taken over, and becomes active again when it is restarted
    // (docs/development/services.md#slurm-takeover).
    restore: 'systemctl reset-failed slurmctld 2>/dev/null || true\nsystemctl start slurmctld',
  };
}

/**
 * A killed keepalived leaves the VIP on the interface, so the restore script removes it before it starts the daemon
 * (docs/development/services.md#vip-ownership). The unit is frozen first, because the VRRP process gets SIGTERM when
 * its parent dies, and could remove the VIP before its own SIGKILL arrives.
 */
export function killKeepalived({config}: DrillContext): Fault {
  const {vip, vip_prefix} = config.network;
  const {restore} = killUnit('keepalived');
  const inject = `set -e
systemctl mask --runtime --quiet keepalived
echo injecting
systemctl kill -s STOP keepalived
systemctl kill -s KILL keepalived`;
  const removeVip = programWithVariables('drill/remove-address.sh', {vip, prefix: vip_prefix});
  return {inject, restore: `${removeVip}\n${restore}`};
}

export function killBrick({config}: DrillContext): Fault {
  const {volume_name, brick_path} = config.storage.gluster;
  const brick = brick_path.replace(/^\//, '').replaceAll('/', '-');
  return {
    inject: programWithVariables('drill/kill-brick.sh', {volume: volume_name, brick}),
    restore: `gluster --mode=script volume start ${volume_name} force`,
  };
}

/** The retry unit fails during the drill because slurmctld is masked. The restore script clears that failure. */
export function killSlurmctld(): Fault {
  const {inject, restore} = killUnit('slurmctld');
  return {inject, restore: `systemctl reset-failed hpcha-slurmctld-retry.service 2>/dev/null || true\n${restore}`};
}

/**
 * Other tools create mount units that require glusterd. Such a mount stops with glusterd and does not start with it
 * again, so the restore script mounts it.
 */
export function stopGlusterd({config}: DrillContext): Fault {
  const {inject, restore} = stopUnit('glusterd');
  const path = config.storage.gluster.mount_point;
  return {
    inject,
    restore: `${restore}\n${programWithVariables('drill/mount-again.sh', {path})}`,
  };
}

export function killAllDatabases({config}: DrillContext): {
  readonly injections: readonly Injection[];
  readonly restore: string;
} {
  const script = `set -e\nsystemctl mask --runtime --quiet mariadb\necho injecting\nsystemctl kill -s KILL mariadb`;
  const injections = controllersWith(config, 'mariadb').map(
    ({hostname}): Injection => ({via: 'script', on: hostname, script}),
  );
  // The restore script starts no node, because choosing the bootstrap node needs the state of all of them
  // (docs/development/services.md#galera-bootstrap).
  return {injections, restore: 'systemctl unmask --runtime --quiet mariadb'};
}

/**
 * Sets safe_to_bootstrap on a node that was not the last to stop. Bootstrapping from it would lose commits
 * (docs/development/services.md#galera-facts).
 */
export function falseSafeToBootstrap(): Fault {
  const marker = '/var/lib/hpcha/drill-trap.saved';
  return {
    inject: `set -e
systemctl stop mariadb
cp -p /var/lib/mysql/grastate.dat ${marker}
echo injecting
sed -i 's/^safe_to_bootstrap:.*/safe_to_bootstrap: 1/' /var/lib/mysql/grastate.dat`,
    restore: programWithVariables('drill/undo-trap.sh', {marker}),
  };
}
