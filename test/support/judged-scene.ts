// Runs the real probes and the real judge on a recorded scene.

import {readFileSync} from 'node:fs';
import type {ServiceId} from '../../src/base/core/service.ts';
import type {Snapshot} from '../../src/base/core/snapshot.ts';
import type {ClusterConfig} from '../../src/engine/config/schema.ts';
import {collect} from '../../src/engine/monitor/collect.ts';
import type {JudgeService, ServiceJudgement} from '../../src/probes/judge-types.ts';
import {probesForService} from '../../src/probes/services.ts';
import type {Transcript} from './transcript.ts';
import {replay} from './transcript.ts';

export function transcriptOf(service: ServiceId, name: string): Transcript {
  return JSON.parse(
    readFileSync(new URL(`../fixtures/${service}/${name}.json`, import.meta.url), 'utf8'),
  ) as Transcript;
}

/** The snapshot that the service's probes collect from the transcript. */
export async function snapshotOf(service: ServiceId, transcript: Transcript, config: ClusterConfig): Promise<Snapshot> {
  return await collect(probesForService(service), {config, ...replay(transcript)}, new AbortController().signal);
}

export type Said = {
  readonly level: string;
  readonly tolerance: number | null;
  readonly line: string;
  readonly words: Readonly<Record<string, string>>;
  /** `level code where`, in the judge's order. */
  readonly found: readonly string[];
};

export function saidBy(part: ServiceJudgement): Said {
  return {
    level: part.verdict.level,
    tolerance: part.verdict.tolerance,
    line: part.verdict.line.en,
    words: Object.fromEntries(Object.entries(part.verdict.controllers).map(([host, cell]) => [host, cell.word.en])),
    found: part.findings.map((finding) => `${finding.level} ${finding.code} ${finding.where}`),
  };
}

/** Reads and judges one scene, with the earlier scenes (oldest first) as its history. */
export async function sceneOf(
  service: ServiceId,
  judge: JudgeService,
  names: readonly string[],
  config: ClusterConfig,
): Promise<Said> {
  const snapshots: Snapshot[] = [];
  for (const name of names) snapshots.push(await snapshotOf(service, transcriptOf(service, name), config));
  const [snapshot, ...history] = snapshots.reverse();
  if (snapshot === undefined) throw new Error('a scene needs a name');
  return saidBy(judge({snapshot, config, history}));
}
