// The power state of hosts, as their BMCs report it.

import type {Text} from './message.ts';
import type {ReadError} from './reading.ts';
import type {HostName} from './service.ts';

/** A host that is booting or shutting down is `on`. */
export type PowerState = 'on' | 'off';

export type HostPower = {
  /** A BMC that does not respond proves nothing, because a host without mains power has no BMC either. */
  readonly bmc: {readonly state: PowerState | 'unconfigured'} | {readonly state: 'unknown'; readonly why: Text};
  /** Whether the BMC controls this host, by their UUIDs and serial numbers. Absent if they could not be compared. */
  readonly isOwnBmc?: boolean;
  /** Null if the login succeeded. */
  readonly sshError: ReadError | null;
};

export type PowerFacts = {
  readonly hosts: Readonly<Record<HostName, HostPower>>;
  /** The host of the cluster on which this program runs, if any. */
  readonly ownHost?: HostName;
};

/** The reason with which `power off` drains nodes. `power on` resumes only nodes that have it. */
export const poweredOffReason = 'powered off by hpcha-tui';

/** A host that rejects the login is running too. */
export function respondsToSsh({sshError}: HostPower): boolean {
  return sshError === null || sshError.code === 'auth' || sshError.code === 'host-key';
}

/** A host that responds although its BMC reports `off` has been given the BMC of another host. */
export function hasWrongBmc(power: HostPower): boolean {
  return power.isOwnBmc === false || (power.bmc.state === 'off' && respondsToSsh(power));
}

export function isPoweredOff(power: HostPower | undefined): boolean {
  return power?.bmc.state === 'off' && !hasWrongBmc(power);
}
