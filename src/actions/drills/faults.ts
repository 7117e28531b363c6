// What a drill is, and the faults that drills make: shell scripts, each with an idempotent one that takes it back, also without us.

import {programText} from '../../assets.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {CanaryWay, DrillClass, DrillSpec, Injection, Predictions} from '../../core/drill/drill.ts';
import type {Phrase} from '../../core/message.ts';
import {quote} from '../../core/quoting.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {sentinelFile} from '../redis/deploy-files.ts';
import {slurmControl} from '../slurm/control.ts';
import {leaseCommand} from '../slurm/lease/command.ts';
import type {Roles} from './catalogue.ts';

export type DrillContext = {
  readonly config: ClusterConfig;
  readonly snapshot: Snapshot;
  readonly roles: Roles;
  readonly target: HostName;
};

/** Which controller it is about: a role, or any but the one that holds the address. */
export type DrillTarget = keyof Roles | 'bystander';

export type DrillDefinition = {
  readonly id: string;
  readonly class: DrillClass;
  readonly title: Phrase;
  readonly target: DrillTarget;
  /** What is done to the target; absent: its power is taken away, or `injections` says it. */
  readonly fault?: (context: DrillContext) => Fault;
  readonly injections?: (context: DrillContext) => {
    readonly injections: readonly Injection[];
    readonly restore: string;
  };
  readonly predict: (context: DrillContext) => Predictions;
  /** Seconds that the fault lasts at least, beyond what the predictions ask for. */
  readonly lasts?: number;
  readonly extra?: Partial<Pick<DrillSpec, 'recover' | 'mustSee' | 'mustRefuse' | 'aims'>>;
  /** Ways of canaries that would stand in the way: an open file keeps a volume from being unmounted. */
  readonly without?: readonly CanaryWay['kind'][];
};

// The faults as shell scripts: what is done to a unit, and the idempotent script that takes it back, also without us.

/** Injection prints `injecting` right before it takes effect: that moment is t = 0. */
export type Fault = {readonly inject: string; readonly restore: string};

/** SIGKILL of a unit that its own Restart= may not revive before the drill is over. */
export function killUnit(unit: string): Fault {
  return {
    inject: `set -e
systemctl mask --runtime --quiet ${unit}
echo injecting
systemctl kill -s KILL ${unit}`,
    restore: startAgain(unit),
  };
}

export function stopUnit(unit: string): Fault {
  return {
    inject: `set -e
systemctl mask --runtime --quiet ${unit}
echo injecting
systemctl stop ${unit}`,
    restore: startAgain(unit),
  };
}

/** Frozen, not dead: the hard case for whoever waits for an answer ("gray failure"). */
export function freezeUnit(unit: string): Fault {
  return {
    inject: `set -e
echo injecting
systemctl kill -s STOP ${unit}`,
    restore: `systemctl kill -s CONT ${unit} || true
systemctl is-active --quiet ${unit} || { systemctl reset-failed ${unit} 2>/dev/null; systemctl start ${unit}; }`,
  };
}

function startAgain(unit: string): string {
  return `systemctl unmask --runtime --quiet ${unit}
systemctl reset-failed ${unit} 2>/dev/null || true
systemctl start ${unit}`;
}

/** A file of programs/ behind its values as variables of the shell: faults are scripts that are joined, so they have no arguments. */
function withValues(name: string, values: Readonly<Record<string, string | number>>): string {
  const assignments = Object.entries(values).map(([variable, value]) => `${variable}=${quote.shell(String(value))}`);
  return [...assignments, programText(name)].join('\n');
}

/** Several faults on one host, as one; t = 0 is the first. */
export function together(...faults: readonly Fault[]): Fault {
  return {
    inject: faults.map(({inject}) => inject).join('\n'),
    restore: faults.map(({restore}) => restore).join('\n'),
  };
}

/**
 * Cuts a controller off from its peers in both directions, and from nobody else: ssh and the console are left alone
 * (docs/services.md#drill-engine). One table of our own, so that taking it away restores exactly what was.
 */
export function partition(peers: readonly string[]): Fault {
  const set = peers.join(', ');
  return {
    inject: `set -e
echo injecting
nft -f - <<'RULES'
table inet hpcha_drill {
  chain in { type filter hook input priority -300; policy accept; tcp dport 22 accept; tcp sport 22 accept; ip saddr { ${set} } drop; }
  chain out { type filter hook output priority -300; policy accept; tcp dport 22 accept; tcp sport 22 accept; ip daddr { ${set} } drop; }
}
RULES`,
    restore: 'nft delete table inet hpcha_drill 2>/dev/null || true',
  };
}

/**
 * Fills the file system of a directory up to a few megabytes. A database node that could not write what the others wrote leaves them
 * and runs on as `Inconsistent`, for good: it is started anew then, and takes the data from another (seen in the lab).
 */
export function fillDisk(directory: string, leaveMb: number): Fault {
  const file = `${directory}/hpcha-drill.fill`;
  return {
    inject: withValues('drill/fill-disk.sh', {directory, leaveMb, file}),
    restore: withValues('drill/free-disk.sh', {file}),
  };
}

// Faults of single drills that know a service: what is done to it, and what its way back needs beside a start.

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
