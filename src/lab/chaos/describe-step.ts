// A step of a schedule in words, for the timeline and for --dry-run.

import type {Step, Target, Targets} from './schedule.ts';

/** The host that has each role in one episode. */
export type Roles = Readonly<Record<Target, string>> & {readonly controllers: readonly string[]};

export function hostsOf(targets: Targets, roles: Roles): readonly string[] {
  return targets.flatMap((target) => roles[target]);
}

export function describeStep(step: Step, roles: Roles): string {
  const list = (targets: Targets): string => hostsOf(targets, roles).join(', ');
  switch (step.kind) {
    case 'wait':
      return `wait ${step.seconds} s`;
    case 'power-off':
      return `power failure of ${list(step.hosts)}`;
    case 'shut-down':
      return `orderly shutdown of ${list(step.hosts)}`;
    case 'power-on':
      return `power on ${list(step.hosts)}`;
    case 'restart-mariadb':
      return `restart MariaDB on ${list(step.hosts)}`;
    case 'kill':
      return `kill ${step.daemon} on ${roles[step.host]}`;
    case 'operator':
      return ['operator: hpcha-tui', ...step.words, ...(step.host === undefined ? [] : [roles[step.host]])].join(' ');
    case 'expect':
      return `expect ${step.service} to work`;
    case 'link-down':
      return `link of ${roles[step.host]} down`;
    case 'partition': {
      const host = roles[step.host];
      const peers = hostsOf(step.peers, roles)
        .filter((peer) => peer !== host)
        .join(', ');
      if (step.drops === 'both') return `partition between ${host} and ${peers}`;
      return `packets dropped from ${step.drops === 'outgoing' ? `${host} to ${peers}` : `${peers} to ${host}`}`;
    }
    case 'packet-loss':
      return `${step.percent} % packet loss on ${roles[step.host]}`;
    case 'freeze':
      return `freeze of ${roles[step.host]}`;
    case 'full-disk':
      return `full disk on ${roles[step.host]}`;
    case 'hung-disk':
      return `hung disk on ${roles[step.host]}`;
    case 'full-volume':
      return 'volume filled by a user';
  }
}
