// General faults as shell scripts. Each has an idempotent restore script, which also works when the Runner is not there
// to run it.

import {programText} from '../../assets.ts';
import {quote} from '../../base/core/quoting.ts';

/** `inject` prints `injecting` immediately before the fault takes effect. That moment is t = 0. */
export type Fault = {readonly inject: string; readonly restore: string};

/** Kills a unit with SIGKILL. It is masked first, so that `Restart=` cannot start it before the drill ends. */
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

/** Stops a unit with SIGSTOP. Clients get neither a response nor an error, which is the hard case ("gray failure"). */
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

/**
 * A program from programs/, preceded by shell variable assignments. Fault scripts are concatenated, so they cannot take
 * arguments.
 */
export function programWithVariables(name: string, values: Readonly<Record<string, string | number>>): string {
  const assignments = Object.entries(values).map(([variable, value]) => `${variable}=${quote.shell(String(value))}`);
  return [...assignments, programText(name)].join('\n');
}

/**
 * Drops all traffic between a controller and its peers, except SSH. The console is not affected
 * (docs/development/services.md#drill-engine). The rules are in a table of their own, so deleting it restores the
 * previous rule set exactly.
 */
export function partition(peers: readonly string[]): Fault {
  const set = peers.join(', ');
  return {
    inject: `set -e
echo injecting
nft -f - <<'RULES'
table inet hpcha_drill {
  chain input { type filter hook input priority -300; policy accept; tcp dport 22 accept; tcp sport 22 accept; ip saddr { ${set} } drop; }
  chain output { type filter hook output priority -300; policy accept; tcp dport 22 accept; tcp sport 22 accept; ip daddr { ${set} } drop; }
}
RULES`,
    restore: 'nft delete table inet hpcha_drill 2>/dev/null || true',
  };
}

/**
 * Fills the file system of a directory, except for `leaveMb` megabytes. A Galera node that cannot apply a write leaves
 * the cluster and stays `Inconsistent` (observed in the lab). The restore script restarts such a node, which then
 * receives a state transfer.
 */
export function fillDisk(directory: string, leaveMb: number): Fault {
  const file = `${directory}/hpcha-drill.fill`;
  return {
    inject: programWithVariables('drill/fill-disk.sh', {directory, leaveMb, file}),
    restore: programWithVariables('drill/free-disk.sh', {file}),
  };
}
