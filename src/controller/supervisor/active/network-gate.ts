// The nftables table that decides whether this host's slurmctld can talk to clients and compute nodes.
//
// The gate depends on a timer, which is a set element with a timeout, so the kernel closes it even if the supervisor
// hangs. A timeout counts from the moment when nft runs, and on a frozen host that may be after the lease has ended.
// So a spare timer is started first, and the gate switches to it only if the lease still outlasts it. A switch that is
// delayed finds the timer expired.
//
// A paused virtual machine has a paused kernel too. For that case each connection to slurmd carries the term, and
// compute nodes drop a term lower than one they have seen.

import {mapConcurrently} from '../../../base/core/concurrency.ts';
import {leasePaths, leasePorts} from '../../../base/core/slurm-lease.ts';
import {type HeldLease, safetyMarginMs} from '../lease/held-lease.ts';
import {nft} from '../nft.ts';
import {errorText} from '../runtime.ts';
import type {SlurmAccount} from '../slurm-account.ts';
import type {System} from '../system/system.ts';

const table = 'inet hpcha_slurm';
const supervisorMark = '0x68706368';

/** Compute nodes compare 15 bits. Beyond that all terms are equal, which fences nothing and blocks nothing. */
const maxToken = 0x7fff;

function accountingRefusal(uid: number): string {
  return `tcp dport 6819 meta skuid ${uid} tcp flags syn reject with tcp reset`;
}

/**
 * The supervisor's own queries run as root with Slurm's group. They pass a closed gate, so that it can inspect what was
 * loaded.
 */
function gateRules(term: number, {uid, gid}: SlurmAccount): string {
  const stamp = `tcp flags & (syn | ack) == syn tcp urgptr set ${Math.min(term, maxToken)}`;
  return `table ${table}
delete table ${table}
table ${table} {
  set timer0 { type inet_proto; flags timeout; }
  set timer1 { type inet_proto; flags timeout; }
  set refused_accounting { type ipv4_addr; flags timeout; }
  chain pass_if_open {
  }
  chain input {
    type filter hook input priority -10; policy accept;
    tcp dport 6817 jump pass_if_open
    tcp dport 6817 ct mark != ${supervisorMark} reject with tcp reset
  }
  chain starting {
  }
  chain output {
    type filter hook output priority -10; policy accept;
    jump starting
    ip daddr @refused_accounting ${accountingRefusal(uid)}
    oifname "lo" tcp dport 6817 meta skuid 0 meta skgid ${gid} ct mark set ${supervisorMark}
    tcp dport 6818 meta skuid ${uid} ${stamp}
    tcp dport ${leasePorts.fence} meta skuid 0 ${stamp}
    jump pass_if_open
    tcp sport 6817 tcp flags & rst == 0 ct mark != ${supervisorMark} drop
    tcp dport 6818 meta skuid ${uid} drop
  }
}
`;
}

export type NetworkGate = {
  /** Opens the gate for the time that remains of the lease, or closes it if none remains. */
  openDuring(lease: Pick<HeldLease, 'remainingMs'>): Promise<void>;
  close(): Promise<void>;
  /**
   * Sends the term to every compute node. slurmctld itself contacts most nodes of a large cluster only through other
   * nodes.
   */
  announceTerm(): Promise<void>;
  /** Makes new connections to the slurmdbd at that address fail immediately. */
  refuseAccounting(address: string, ms: number): Promise<void>;
  /**
   * Refuses connections to every slurmdbd until the gate first opens. slurmctld then starts from its cached
   * associations, whereas it exits or waits where slurmdbd responds and its database does not.
   */
  hideAccounting(): Promise<void>;
};

/** Installs the gate, closed. */
export async function installGate(system: System, term: number, account: SlurmAccount): Promise<NetworkGate> {
  const rules = gateRules(term, account);
  await nft(system, rules);
  const closing = `flush chain ${table} starting\nflush chain ${table} pass_if_open\n`;
  // A reload of the site's firewall with `flush ruleset` deletes the table. If that was not the cause, the second
  // attempt fails as well.
  const change = (commands: string): Promise<void> =>
    nft(system, commands).catch((thrown: unknown) => {
      system.log(`loading the nftables table ${table} again, because a change failed: ${errorText(thrown)}`);
      return nft(system, rules + commands);
    });
  let spare = 0;
  return {
    async openDuring(lease) {
      for (let ms = lease.remainingMs(); ms >= 1; ms = lease.remainingMs()) {
        const timer = `timer${spare}`;
        await change(
          `flush set ${table} ${timer}\nadd element ${table} ${timer} { tcp timeout ${Math.floor(ms)}ms }\n`,
        );
        const remainingMs = lease.remainingMs();
        const leaseOutlastsTimer = remainingMs > 0 && remainingMs + safetyMarginMs >= ms;
        if (!leaseOutlastsTimer) continue;
        await change(`${closing}add rule ${table} pass_if_open meta l4proto @${timer} accept\n`);
        spare = 1 - spare;
        return;
      }
      await change(closing);
    },
    close: () => change(closing),
    async announceTerm() {
      const addresses = (await system.files.readFile(leasePaths.nodeAddresses, 'utf8')).split('\n').filter(Boolean);
      // The first packet is the whole message. Nothing listens on the port, so a refusal is the normal result.
      await mapConcurrently(addresses, (address) => system.acceptsConnection(address, leasePorts.fence, 200), 256);
    },
    refuseAccounting: (address, ms) =>
      nft(system, `add element ${table} refused_accounting { ${address} timeout ${ms}ms }`),
    hideAccounting: () => nft(system, `add rule ${table} starting ${accountingRefusal(account.uid)}`),
  };
}
