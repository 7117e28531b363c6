// Replays the recorded responses to one `status` query of three controllers through the probes and judges.

import {readFileSync} from 'node:fs';
import {gunzipSync} from 'node:zlib';
import {collect} from '../../src/engine/monitor/collect.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {statusProbes} from '../../src/probes/services.ts';
import {configOf} from '../actions/support/cluster.ts';
import {replay} from './transcript.ts';

export async function judgeRecordedStatus(file: URL) {
  const scene = JSON.parse(gunzipSync(readFileSync(file)).toString());
  const config = configOf(3, scene.config);
  const snapshot = await collect(statusProbes, {config, ...replay(scene.transcript)}, AbortSignal.timeout(60_000));
  return {config, snapshot, raw: judge({snapshot, config, history: []})};
}
