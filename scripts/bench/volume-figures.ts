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

/** `operations` are the requests that one brick received. */
type Sample = {readonly volume: string | null; readonly work: string; readonly ms: number; readonly operations: number};

export async function volumeFigures(lab: Lab, rounds: number): Promise<void> {
  const on = (host: string, command: string) => runOnHost(lab, host, command, {timeoutMs: 600_000});
  const run = async (...args: readonly string[]) =>
    Number(await runOnHost(lab, node, `bash -s ${args.join(' ')}`, {input: program, timeoutMs: 600_000}));
  const operationsSince = async (volume: string): Promise<number> => {
    const profile = await on(server, `${gluster} profile ${volume} info incremental`);
    const calls = [...profile.matchAll(/ us +(\d+) +(?!FORGET|RELEASE)[A-Z]+$/gm)].map(([, count]) => Number(count));
    return Math.round(calls.reduce((sum, count) => sum + count, 0) / controllers.length);
  };
  const options = await on(node, 'findmnt --fstab -no OPTIONS /mnt/glusterfs');

  /** Each workload gets a new mount, so that it finds the client's caches empty. */
  async function sample(volume: string | null, work: string): Promise<Sample> {
    if (volume === null) return {volume, work, ms: await run(work, '/var/tmp/hpcha-bench'), operations: 0};
    const given = volume === ours ? options : 'defaults';
    await on(node, `mkdir -p ${mount} && mount -t glusterfs -o '${given}' ${server}:/${volume} ${mount}`);
    try {
      await operationsSince(volume);
      const ms = await run(work, `${mount}/bench`);
      return {volume, work, ms, operations: await operationsSince(volume)};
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
  const median = (volume: string | null, work: string, field: 'ms' | 'operations' = 'ms'): number =>
    quantile(samples.filter((each) => each.volume === volume && each.work === work).map((each) => each[field]));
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
  line('requests to a brick, and the local disk', 'volume', 'defaults', 'local', 'ratio');
  for (const work of works) {
    const requests = [ours, plain].map((volume) => String(median(volume, work, 'operations')));
    line(work, ...requests, `${median(null, work)} ms`, `${(median(ours, work) / median(null, work)).toFixed(1)} ×`);
  }
}
