// The read commands for the VIP and keepalived. The kernel's state takes precedence over the daemon's own files
// (docs/development/services.md#vip-ownership).

import type {ReadCommand} from '../../base/core/read-command.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {defineCommand} from '../read-kit.ts';
import {unitShowCommand} from '../units.ts';
import {daemonSettings, keepalivedConfPath} from './conf.ts';

export const keepalivedUnit = 'keepalived.service';

// The scripts installed by phase 5 keep these files. We read them because signalling the daemon for its state would not
// be a read-only operation.
// - vrrp-events.log has one line per transition: `EPOCH INSTANCE STATE [PRIORITY]`.
// - vrrp.state has the last such line.
// - vrrp.maint is 0 or 1, and keepalived tracks it. vrrp.maint.json records who set it, why and when.
// - check/NAME has the last result of a health check: `ok`, or `fail` and the reason.
export const vrrpEventsPath = '/var/log/hpcha/vrrp-events.log';
export const vrrpStatePath = '/run/hpcha/vrrp.state';
export const vrrpMaintenancePath = '/run/hpcha/vrrp.maint';
export const vrrpMaintenanceNotePath = '/run/hpcha/vrrp.maint.json';
export const vrrpChecksPath = '/run/hpcha/check';

export const keepalivedUnitCommand: ReadCommand = unitShowCommand('keepalived-unit', [keepalivedUnit]);

/** Lists all addresses with the MAC address of each interface. `-4` would omit the MAC addresses. */
export const addressesCommand: ReadCommand = defineCommand('ip-addresses', ['ip', '-j', 'addr', 'show']);

export function vipNeighbourCommand(vip: string): ReadCommand {
  return defineCommand('vip-neighbour', ['ip', '-j', 'neigh', 'show', vip]);
}

/**
 * Prints `path:line` lines. Exit code 1 means no lines. With exit code 2, stderr shows whether a file is missing or
 * unreadable.
 */
export const vrrpStateFilesCommand: ReadCommand = defineCommand(
  'vrrp-marks',
  ['grep', '-rH', '', vrrpStatePath, vrrpMaintenancePath, vrrpMaintenanceNotePath, vrrpChecksPath],
  {acceptedExitCodes: [0, 1, 2], privileged: true},
);

/** Exit code 1 means that there is no event log. */
export const vrrpEventsCommand: ReadCommand = defineCommand('vrrp-events', ['tail', '-n', '200', vrrpEventsPath], {
  acceptedExitCodes: [0, 1],
  privileged: true,
});

export const keepalivedDirectory = '/etc/keepalived';

/**
 * Extracts the settings that decide when the VIP moves. From the check scripts it extracts the commands that only test
 * for a process and those that query a service. `-o` keeps the rest of each line, such as a password, on the host.
 */
export const keepalivedSetupCommand: ReadCommand = defineCommand(
  'keepalived-setup',
  [
    'grep',
    '-rHsoE',
    [
      '^[[:space:]]*(vrrp_script[[:space:]]+[A-Za-z0-9_.-]+',
      'vrrp_instance[[:space:]]+[A-Za-z0-9_.-]+',
      'track_[a-z]+',
      'state[[:space:]]+[A-Z]+',
      'nopreempt',
      'weight[[:space:]]+-?[0-9]+',
      'script[[:space:]]+("[^"]*"|[^[:space:]]+)',
      '[A-Za-z0-9_.-]+[[:space:]]+weight[[:space:]]+-?[0-9]+)',
      'is-active|killall[[:space:]]+-0|pidof|pgrep|redis-cli|(mysql|mariadb)(-?admin)?[[:space:]]+-|curl|wget|stat[[:space:]]+-f|touch',
    ].join('|'),
    keepalivedDirectory,
  ],
  {acceptedExitCodes: [0, 1, 2], privileged: true},
);

/** Reads every line that has no password. The daemon's options provide the name that `@` lines are compared with. */
export function keepalivedConfCommand(
  targets: readonly string[] = [keepalivedConfPath, ...daemonSettings],
): ReadCommand {
  const unwanted = 'auth_pass|^[[:space:]]*([#!]|[$][a-z0-9_]*(pass|secret|auth|pw))';
  return defineCommand('keepalived-conf', ['grep', '-RHasviE', unwanted, ...targets], {
    acceptedExitCodes: [0, 1, 2],
    privileged: true,
  });
}

/** A keepalived that phase 5 did not set up records its transitions only in the systemd journal. */
export const vrrpJournalCommand: ReadCommand = defineCommand(
  'vrrp-journal',
  [
    'journalctl',
    '-q',
    '-b',
    '-u',
    keepalivedUnit,
    '-o',
    'short-unix',
    '--grep=Entering [A-Z]+ STATE|entering FAULT state',
  ],
  {acceptedExitCodes: [0, 1], privileged: true},
);

export const keepalivedClockCommand: ReadCommand = defineCommand('keepalived-clock', ['date', '+%s.%N']);

export function keepalivedCommands(config: ClusterConfig): readonly ReadCommand[] {
  return [
    keepalivedUnitCommand,
    addressesCommand,
    vipNeighbourCommand(config.network.vip),
    vrrpStateFilesCommand,
    vrrpEventsCommand,
    keepalivedClockCommand,
    keepalivedSetupCommand,
    keepalivedConfCommand(),
    vrrpJournalCommand,
  ];
}
