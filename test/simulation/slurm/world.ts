// A simulated cluster: the controllers with their settings, etcd, the network and the compute nodes.

import {leasePaths, leaseSeconds} from '../../../src/base/core/slurm-lease.ts';
import {createRandom, type Random} from '../random.ts';
import {Scheduler} from '../scheduler.ts';
import type {Trace} from '../simulation.ts';
import {Etcd} from './etcd.ts';
import {messageTimeoutMs} from './hook.ts';
import {Host} from './host.ts';
import type {Save} from './job-files.ts';
import {Network} from './network.ts';
import {Observer} from './observer.ts';
import type {Setup} from './schedule.ts';
import type {Slurmctld} from './slurmctld.ts';

export type ComputeNode = {
  readonly name: string;
  readonly address: string;
  /** When each of its jobs finishes. */
  readonly jobs: Map<number, number>;
  highestTerm: number;
};

export const slurmConf = '/etc/slurm/slurm.conf';

export class World {
  readonly scheduler = new Scheduler();
  readonly random: Random;
  readonly setup: Setup;
  readonly leaseSeconds: number;
  readonly hosts: readonly Host[];
  readonly nodes: readonly ComputeNode[];
  readonly network = new Network(this);
  readonly observer = new Observer(this);
  readonly etcd = new Etcd(this);
  readonly saves: Save[] = [];
  readonly #trace: Trace;

  constructor(seed: number, setup: Setup, trace: Trace) {
    this.random = createRandom(seed);
    this.setup = setup;
    this.#trace = trace;
    this.leaseSeconds = leaseSeconds(setup.controllerTimeout);
    const runsSlurmctld = (index: number): boolean => !setup.hasWitness || index < setup.voters - 1;
    this.hosts = Array.from({length: setup.voters}, (_, index) => new Host(this, index, runsSlurmctld(index)));
    this.nodes = [1, 2].map((n) => ({name: `node${n}`, address: `10.0.1.${n}`, jobs: new Map(), highestTerm: 0}));
    for (const host of this.hosts) this.#install(host);
  }

  log(line: string): void {
    this.#trace(`${(this.scheduler.now / 1000).toFixed(3).padStart(8)} ${line}`);
  }

  hostAt(address: string): Host {
    return this.hosts.find((host) => host.address === address);
  }

  /** A client may be on any side of a partition, so it can reach every slurmctld that serves. */
  anyServing(): Slurmctld | undefined {
    return this.random.pick(this.hosts.map(({daemon}) => daemon).filter((daemon) => daemon?.isServing));
  }

  /** Returns whether the first packet of a connection arrives and passes the node's fence. */
  sendTerm(daemon: Slurmctld, node: ComputeNode): boolean {
    const {gate, faults} = daemon.host;
    if (faults.cutFromNodes > 0) return false;
    if (gate.term === null) return true;
    if (gate.term < node.highestTerm) return false;
    node.highestTerm = gate.term;
    this.observer.termReceived(daemon, node);
    return true;
  }

  #install({name, disk, runsSlurmctld}: Host): void {
    const voters = this.hosts.map((each) => ({
      host: each.name,
      address: each.address,
      runsSlurmctld: each.runsSlurmctld,
    }));
    const paths = {slurmConf, slurmctld: 'slurmctld', bin: '', logDirectory: '/var/log/slurm'};
    const {controllerTimeout: controllerTimeoutSeconds, hook} = this.setup;
    const settings = {host: name, voters, controllerTimeoutSeconds, waitsForReplication: hook !== 'counts', ...paths};
    disk.install(leasePaths.settings, JSON.stringify(settings));
    for (const file of ['ca.crt', 'host.crt', 'host.key']) disk.install(`${leasePaths.settingsDirectory}/${file}`, '');
    disk.install(leasePaths.nodeAddresses, this.nodes.map(({address}) => address).join('\n'));
    if (runsSlurmctld) disk.install(slurmConf, `ClusterName=lab\nMessageTimeout=${messageTimeoutMs / 1000}\n`);
  }
}
