// One run of `hpcha-tui slurm-ha` on a simulated host: the product's own code, on a System that is made of the models.

import {hash} from 'node:crypto';
import {leasePorts} from '../../../src/base/core/slurm-lease.ts';
import {runSupervisorCommand} from '../../../src/controller/supervisor/commands.ts';
import {errorText} from '../../../src/controller/supervisor/runtime.ts';
import type {System} from '../../../src/controller/supervisor/system/system.ts';
import type {Host} from './host.ts';
import {Process} from './process.ts';
import {runProgram} from './programs.ts';
import {Slurmctld} from './slurmctld.ts';

export class ProgramRun {
  readonly process: Process;
  readonly children: Process;
  /** Resolves to the exit code, or to null if the process was killed. */
  readonly exit: Promise<number | null>;
  status: (() => object) | null = null;
  readonly #listeners = new Set<{name: string; listener: () => void}>();
  #exited: (code: number | null) => void;

  constructor(host: Host, args: readonly string[]) {
    this.process = new Process(host);
    this.children = new Process(host);
    this.exit = new Promise((resolve) => {
      this.#exited = resolve;
    });
    host.runs.add(this);
    const start = async (): Promise<void> => this.kill(await runSupervisorCommand(this.#system(args[0]), args));
    this.process.after(host.world.random.integer(20, 200), start);
  }

  signal(name: NodeJS.Signals): void {
    this.process.deliver(() => {
      const listeners = [...this.#listeners].filter((each) => each.name === name);
      for (const {listener} of listeners) listener();
      if (listeners.length === 0) this.kill();
    });
  }

  kill(code: number | null = null): void {
    this.process.kill();
    this.children.kill();
    this.process.host.runs.delete(this);
    this.#exited(code);
  }

  #system(command: string): System {
    const {process, children} = this;
    const {host} = process;
    const {world} = host;
    const files = host.disk.filesOf(process);
    let lastId = '';
    return {
      now: () => host.now(),
      wallClock: () => host.wallClock(),
      uptime: () => host.now() / 1000,
      after: (ms, action) => process.after(ms, action),
      sleep: (ms, signal) =>
        new Promise((resolve) => {
          const finish = () => {
            cancel();
            signal?.removeEventListener('abort', finish);
            resolve(undefined);
          };
          const cancel = process.after(signal?.aborted ? 0 : ms, finish);
          signal?.addEventListener('abort', finish);
        }),
      randomId: () => {
        lastId = world.observer.newId(host);
        return lastId;
      },
      // The status files are made when they are read, and not twice a second.
      files: {...files, readFile: (path, encoding) => host.readStatus(path) ?? files.readFile(path, encoding)},
      compress: async (parts) => Buffer.concat(parts),
      decompress: async (bytes) => bytes,
      sha256: async (bytes) => hash('sha256', bytes),
      httpsClient: () => world.network.clientOf(process),
      async serveHttps(port, _, handle) {
        const respondTo = ({method, path, body = ''}, respond): void =>
          void handle({method, path, body}).then(respond, (thrown) =>
            respond({status: 500, body: Buffer.from(errorText(thrown))}),
          );
        host.listeners.set(port, {process, handle: respondTo});
      },
      async acceptsConnection(address, port, timeoutMs) {
        const isAccepted = connect(host, address, port);
        await process.sleep(isAccepted === null ? timeoutMs : 1);
        return isAccepted === true;
      },
      run: (program, args, options) => runProgram(process, children, program, args, options),
      hookLibrary: () => Buffer.from('hook'),
      startDaemon(_program, _args, {env, onChannelLine}) {
        const daemon = new Slurmctld(host, lastId, env, lineSender(process, onChannelLine));
        host.daemon = daemon;
        const exit = new Promise((resolve) => void daemon.exit.then((end) => process.deliver(() => resolve(end))));
        const sendChannelLine = lineSender(daemon.process, (line) => daemon.hook.obey(line));
        return {exit, kill: (name) => daemon.signal(name), sendChannelLine};
      },
      onSignal: (name, listener) => {
        const entry = {name, listener};
        this.#listeners.add(entry);
        return () => void this.#listeners.delete(entry);
      },
      log: (message) => host.log(`${command}: ${message}`),
      publishStatus: (_, current) => {
        this.status = current;
      },
      keepHeapSmall: () => undefined,
    };
  }
}

/** The lines keep their order, although the events of a frozen process do not. */
function lineSender(receiver: Process, receive: (line: string) => void): (line: string) => void {
  const lines: string[] = [];
  return (line) => {
    lines.push(line);
    receiver.after(receiver.host.world.random.integer(0, 1), () => receive(lines.shift()));
  };
}

/** Null if there is no response. The kernel accepts a connection for a process that is stopped. */
function connect(host: Host, address: string, port: number): boolean | null {
  const {world} = host;
  const node = world.nodes.find((each) => each.address === address);
  if (node !== undefined && host.faults.cutFromNodes > 0) return null;
  if (port === leasePorts.fence) return world.sendTerm(host.daemon, node) ? false : null;
  if (node !== undefined) return true;
  const peer = world.hostAt(address);
  return world.network.areLinked(host, peer) ? peer.daemon?.isListening === true && peer.gate.isOpen : null;
}
