// The probe agent's program text, and the requests and frames exchanged with it (see programs/agent/loop.pl).

import {programText} from '../../assets.ts';
import type {Argv} from '../../base/core/argv.ts';
import {withEnvironment} from './command.ts';
import {outputLimitBytes} from './link.ts';

const script = `${programText('agent/builtins.pl')}\n${programText('agent/loop.pl')}`;
const boot = programText('agent/boot.pl');

export const agentProgram: Buffer = Buffer.from(script, 'utf8');

export function agentArgv(): Argv {
  return withEnvironment(['perl', '-e', boot, '--', String(agentProgram.length), String(outputLimitBytes)]);
}

/** Encodes one read command as a request to the agent. */
export function agentRequest(id: number, argv: Argv, timeoutMs: number): Buffer {
  const args = argv.map((word) => Buffer.from(word, 'utf8'));
  const head = [id, Math.ceil(timeoutMs / 1000), ...args.map((word) => word.length)].join(' ');
  return Buffer.concat([Buffer.from(`${head}\n`), ...args]);
}

/** Encodes a request to kill a running command. */
export function agentKill(id: number): Buffer {
  return Buffer.from(`${id} k\n`);
}

export type AgentFrame =
  | {readonly kind: 'stdout' | 'stderr'; readonly id: number; readonly bytes: Buffer}
  | {readonly kind: 'exit'; readonly id: number; readonly code: number}
  | {readonly kind: 'deadline'; readonly id: number};

/** Splits the agent's output into frames, regardless of how it is chunked. */
export class FrameReader {
  #rest: Buffer = Buffer.alloc(0);
  #broken = false;

  /** True after invalid data, such as a login script's greeting. Nothing after that is trusted. */
  get broken(): boolean {
    return this.#broken;
  }

  read(chunk: Buffer): readonly AgentFrame[] {
    this.#rest = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    const frames: AgentFrame[] = [];
    for (let frame = this.#next(); frame !== undefined; frame = this.#next()) frames.push(frame);
    return frames;
  }

  #next(): AgentFrame | undefined {
    const end = this.#rest.indexOf(10);
    if (this.#broken || (end < 0 && this.#rest.length < 64)) return undefined;
    const header = /^(\d{1,12}) ([oext]) (\d{1,8})$/.exec(end < 0 ? '' : this.#rest.toString('latin1', 0, end));
    if (header === null) {
      this.#broken = true;
      return undefined;
    }
    const [, id = '', letter = '', number = ''] = header;
    if (letter === 'x' || letter === 't') {
      this.#rest = this.#rest.subarray(end + 1);
      return letter === 'x' ? {kind: 'exit', id: Number(id), code: Number(number)} : {kind: 'deadline', id: Number(id)};
    }
    const until = end + 1 + Number(number);
    if (this.#rest.length < until) return undefined;
    const bytes = this.#rest.subarray(end + 1, until);
    this.#rest = this.#rest.subarray(until);
    return {kind: letter === 'o' ? 'stdout' : 'stderr', id: Number(id), bytes};
  }
}
