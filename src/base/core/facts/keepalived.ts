// What keepalived and the kernel report about the VIP on one controller.

import type {UnitFacts} from './host.ts';

/** The failover settings in keepalived.conf. The password is never included. */
export type KeepalivedSetup = {
  /**
   * The `state` of the VIP's instance, MASTER or BACKUP. It is null in older recordings if the file does not set it.
   */
  readonly state: string | null;
  readonly nopreempt: boolean;
  /** The commands of its vrrp_scripts. */
  readonly scripts: readonly string[];
  /** The checks that change the priority instead of putting the instance into FAULT, as `NAME WEIGHT`. */
  readonly weighted: readonly string[];
  /** The scripts that test only whether a process or a unit exists. */
  readonly shallow: readonly string[];
  /** This field and the following ones are absent in older recordings. */
  readonly instance?: string;
  readonly priority?: number;
  /** The addresses that advertisements are sent to. An empty list means multicast. */
  readonly unicastPeers?: readonly string[];
  /** With `use_vmac`, the MAC address moves together with the VIP. */
  readonly virtualMac?: boolean;
};

export type KeepalivedFacts = {
  readonly unit: UnitFacts;
  /** The interface that has the VIP according to the kernel, or null if this host does not hold it. */
  readonly vipOn: string | null;
  /** The additional VIPs that this host has. It is absent if none is configured. */
  readonly additionalVips?: readonly string[];
  /** The MAC address of that interface, or else of the interface with the controller's own address. */
  readonly mac: string | null;
  /** The MAC address for the VIP in this host's ARP cache, or null if there is no entry. */
  readonly neighbourMac: string | null;
  /** The state of that ARP entry (REACHABLE, STALE, FAILED …), or null if there is no entry. */
  readonly neighbourState: string | null;
  /** The VRRP state (MASTER, BACKUP, FAULT, STOP) from the event log of the notify script, or null if there is none. */
  readonly vrrpState: string | null;
  /** Milliseconds since 1970, by this host's clock. */
  readonly lastTransitionAt: number | null;
  /** How often it became MASTER in the last ten minutes, or null without an event log. */
  readonly transitions10min: number | null;
  /** Up to eight state changes from the event log, newest first. `at` is by this host's clock. */
  readonly transitions: readonly {readonly at: number; readonly state: string}[];
  /** `since` is in milliseconds since 1970, by this host's clock. It is 0 if the maintenance flag has no time. */
  readonly maintenance: {readonly owner: string; readonly reason: string; readonly since: number} | null;
  /** It is absent if keepalived.conf could not be read. */
  readonly setup?: KeepalivedSetup;
  /** Whether each health check passes, according to its result file. */
  readonly checks: Readonly<Record<string, boolean>>;
  /**
   * This host's clock at the time of the probe, in milliseconds since 1970. The ages of the times above are computed
   * from it.
   */
  readonly now: number;
};
