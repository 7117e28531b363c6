// What a drill is, and the faults that drills make: shell scripts, each with an idempotent one that takes it back, also without us.

import {programText} from '../../assets.ts';
import {quote} from '../../core/quoting.ts';

export type {DrillContext} from './definition.ts'; // FORWARD

export {killSlurmctld} from './service-faults.ts'; // FORWARD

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
export function withValues(name: string, values: Readonly<Record<string, string | number>>): string {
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
