// Encodes the status as frames: a snapshot for new clients and a delta for the others, each serialized once.

import jsonPatch from 'fast-json-patch';
import type {Judgement} from '../../base/core/verdict.ts';
import {bilingualStatusJson} from '../../engine/monitor/status-json.ts';

export type StatusFrames = {
  readonly seq: number;
  /** Takes a client from `from` to `seq`. It is null for the first status, or if a snapshot is smaller. */
  readonly delta: {readonly from: number; readonly frame: Buffer} | null;
  /** The full status as one frame. It is serialized once, however many clients there are. */
  snapshot(): Buffer;
};

/** `full` includes the evidence for operators. `plain` is what every user may see. */
export type StatusView = 'full' | 'plain';

const heartbeatMs = 5_000;

export class StatusChannel {
  #seq = 0;
  #status: object | undefined;
  #at = 0;
  #frames: StatusFrames | undefined;
  readonly #view: StatusView;

  constructor(view: StatusView) {
    this.#view = view;
  }

  get frames(): StatusFrames | undefined {
    return this.#frames;
  }

  /** The current status object. */
  get status(): unknown {
    return this.#status;
  }

  /** Returns undefined if only the time has changed, except every few seconds as a heartbeat. */
  publish(judgement: Judgement): StatusFrames | undefined {
    const status = statusOf(judgement, this.#view);
    const before = this.#status;
    const patch = before === undefined ? undefined : jsonPatch.compare(before, status);
    const isSame = patch?.every(({path}) => path === '/at') === true;
    if (isSame && judgement.at - this.#at < heartbeatMs) return undefined;
    const from = this.#seq;
    this.#seq += 1;
    this.#status = status;
    this.#at = judgement.at;
    const [seq, at] = [this.#seq, this.#at];
    let whole: Buffer | undefined;
    const snapshot = (): Buffer => {
      whole ??= Buffer.from(JSON.stringify({type: 'snapshot', seq, at, status}));
      return whole;
    };
    const frame = patch === undefined ? undefined : Buffer.from(JSON.stringify({type: 'delta', seq, from, at, patch}));
    const isWorth = frame !== undefined && frame.length < snapshot().length;
    this.#frames = {seq, delta: isWorth ? {from, frame} : null, snapshot};
    return this.#frames;
  }
}

/** Builds the `status --json` object. The plain view omits the evidence, which quotes commands and logs. */
export function statusOf(judgement: Judgement, view: StatusView): object {
  const {findings} = judgement;
  const shown = view === 'full' ? findings : findings.map(({evidence: _evidence, ...finding}) => finding);
  return JSON.parse(bilingualStatusJson({...judgement, findings: shown}));
}
