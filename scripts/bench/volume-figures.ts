// Times file operations on a compute node: on the volume, on one with GlusterFS's defaults, and on the local disk.

import {readFileSync} from 'node:fs';
import type {Lab} from '../../src/lab/handle.ts';
import {runOnHost} from '../run-on-host.ts';
import {line, quantile, row} from './table.ts';

const works = ['unpack', 'list', 'python', 'remove', 'append', 'write', 'read'] as const;
const program = readFileSync(new URL('volume-work.sh', import.meta.url), 'utf8');
const [server, node] = ['server1', 'node001'];
const controllers = ['server1', 'server2', 'server3'];
const [ours, plain] = ['data_volume', 'bench_defaults'];
const plainBrick = `/data/gluster/${plain}`;
const mount = '/run/hpcha-bench';
const gluster = 'gluster --mode=script volume';
const minListedRequests = 100;

/** The number of requests of each kind that one brick received. */
type Requests = ReadonlyMap<string, number>;
type Sample = {readonly volume: string | null; readonly work: string; readonly ms: number; readonly requests: Requests};

/** GlusterFS lists what is no request, such as RELEASE and UPCALL, with a latency of zero. */
function parseProfile(profile: string): Requests {
  const requests = new Map<string, number>();
  for (const [, latency, count, kind = ''] of profile.matchAll(/([\d.]+) [nu]s +(\d+) +([A-Z]+)$/gm))
    if (Number(latency) > 0) requests.set(kind, (requests.get(kind) ?? 0) + Number(count) / controllers.length);
  return requests;
}

export async function volumeFigures(lab: Lab, rounds: number): Promise<void> {
  const on = (host: string, command: string) => runOnHost(lab, host, command, {timeoutMs: 600_000});
  const run = async (...args: readonly string[]) =>
    Number(await runOnHost(lab, node, `bash -s ${args.join(' ')}`, {input: program, timeoutMs: 600_000}));
  const requestsSince = async (volume: string): Promise<Requests> =>
    parseProfile(await on(server, `${gluster} profile ${volume} info incremental`));
  const options = await on(node, 'findmnt --fstab -no OPTIONS /mnt/glusterfs');

  /** Each workload gets a new mount, so that it finds the client's caches empty. */
  async function sample(volume: string | null, work: string): Promise<Sample> {
    if (volume === null) return {volume, work, ms: await run(work, '/var/tmp/hpcha-bench'), requests: new Map()};
    const given = volume === ours ? options : 'defaults';
    await on(node, `mkdir -p ${mount} && mount -t glusterfs -o '${given}' ${server}:/${volume} ${mount}`);
    try {
      await requestsSince(volume);
      const ms = await run(work, `${mount}/bench`);
      return {volume, work, ms, requests: await requestsSince(volume)};
    } finally {
      await on(node, `umount ${mount}`);
    }
  }

  const samples: Sample[] = [];
  const bricks = controllers.map((host) => `${host}:${plainBrick}`).join(' ');
  await run('prepare');
  await on(server, `${gluster} create ${plain} replica 3 ${bricks} force && ${gluster} start ${plain}`);
  try {
    for (const volume of [ours, plain]) await on(server, `${gluster} profile ${volume} start`);
    for (let round = 0; round < rounds; round += 1)
      for (const work of works) for (const volume of [ours, plain, null]) samples.push(await sample(volume, work));
  } finally {
    await on(server, `${gluster} profile ${ours} stop; ${gluster} stop ${plain}; ${gluster} delete ${plain}`);
    await on(server, 'rm -rf /mnt/glusterfs/bench');
    for (const host of controllers) await on(host, `rm -rf ${plainBrick}`);
  }
  print(samples);
}

function print(samples: readonly Sample[]): void {
  const samplesOf = (volume: string | null, work: string): readonly Sample[] =>
    samples.filter((each) => each.volume === volume && each.work === work);
  const median = (volume: string | null, work: string): number => quantile(samplesOf(volume, work).map(({ms}) => ms));
  for (const work of works)
    row({
      what: `${work}: volume / defaults`,
      value: median(ours, work),
      unit: 'ms',
      baseline: median(plain, work),
      times: 1.1,
    });
  const logs = works.map((work) => Math.log(median(ours, work) / median(plain, work)));
  const mean = Math.exp(logs.reduce((sum, each) => sum + each) / works.length);
  row({what: 'geometric mean of these ratios', value: mean, unit: '×', most: 0.7});
  line('volume / local disk', 'result', 'baseline', 'ratio');
  for (const work of works) {
    const [volumeMs, localMs] = [median(ours, work), median(null, work)];
    line(work, `${volumeMs} ms`, `${localMs} ms`, `${(volumeMs / localMs).toFixed(1)} ×`);
  }
  line('requests to one brick in the last round', 'volume', 'defaults');
  for (const work of works) {
    const profiles = [ours, plain].map((volume): Requests => samplesOf(volume, work).at(-1)?.requests ?? new Map());
    for (const kind of new Set(profiles.flatMap((requests) => [...requests.keys()]))) {
      const counts = profiles.map((requests) => Math.round(requests.get(kind) ?? 0));
      if (Math.max(...counts) >= minListedRequests) line(`${work}: ${kind}`, ...counts.map(String));
    }
  }
}
