// The canaries that the Runner itself runs, mostly over its existing connections to the controllers.

import type {StreamSpec} from '../../../base/core/drill/drill.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {HostName} from '../../../base/core/service.ts';
import {holdTestJob} from '../../../base/core/test-job.ts';
import {commandFailed} from '../operations/contract.ts';
import type {AttemptRecorder} from './attempt-recorder.ts';
import {fileArgv, fileDirectory, insertSql, jobArgv, streamShortName} from './canary-data.ts';
import type {DrillDeps} from './drill-deps.ts';
import {runVipCanary, runWebCanary} from './network-canaries.ts';
import {type RedisLocations, redisCanary} from './redis-canary.ts';
import {runSshCanary} from './ssh-canary.ts';
import {type Canary, runStream} from './stream.ts';

/** Starts all of the console's streams. Resolves after `stop` has aborted and all of them have ended. */
export async function watchFromConsole(
  watch: AttemptRecorder,
  locations: RedisLocations,
  deps: DrillDeps,
  stop: AbortSignal,
): Promise<void> {
  const own = watch.streams.flatMap((stream, index) => (stream.vantage === 'console' ? [{stream, index}] : []));
  await Promise.all(
    own.map(async ({stream, index}) => {
      const record = (attempt: Parameters<Parameters<typeof runStream>[2]>[0]): void =>
        watch.record(stream.id, attempt);
      const {vip} = deps.support.config.network;
      if (stream.way.kind === 'knock') return runVipCanary(vip, stream, record, stop);
      if (stream.way.kind === 'web') return runWebCanary(vip, stream, record, stop);
      if (stream.way.kind === 'ssh') return runSshCanary(vip, stream.way.port, stream, record, stop);
      return runStream(createCanary(stream, index, locations, deps), stream, record, stop);
    }),
  );
}

function createCanary(stream: StreamSpec, index: number, locations: RedisLocations, deps: DrillDeps): Canary {
  const {way, timeoutMs} = stream;
  const {runId, permit, support} = deps;
  const writerFor = (host: HostName) => deps.connection(host).writer;
  const close = (): void => undefined;
  switch (way.kind) {
    case 'sql':
      return {
        close,
        async write(seq, signal) {
          await writerFor(way.host).sql(insertSql(runId, index, seq), permit, signal, {timeoutMs});
        },
      };
    case 'redis':
      return redisCanary(
        (host, port, command, signal) => writerFor(host).redis(port, command, permit, signal),
        locations,
        runId,
        index,
      );
    case 'file': {
      const directory = `${fileDirectory(support.config, runId)}/${streamShortName(index)}`;
      return {
        close,
        write: (seq, signal) => runOrThrow(way.host, fileArgv(directory, seq), timeoutMs, deps, signal),
      };
    }
    case 'job': {
      const holdJob = holdTestJob(support.config);
      return {
        close,
        write: (seq, signal) => runOrThrow(way.host, jobArgv(holdJob, runId, index, seq), timeoutMs, deps, signal),
      };
    }
    case 'knock':
    case 'web':
    case 'ssh':
    case 'sql-vip':
      throw new HpchaError({
        code: 'bug',
        where: stream.id,
        what: 'the console has no writing canary for this kind of stream',
      });
  }
}

async function runOrThrow(
  host: HostName,
  argv: readonly [string, ...string[]],
  timeoutMs: number,
  deps: DrillDeps,
  signal: AbortSignal,
): Promise<void> {
  const output = await deps.connection(host).writer.run(argv, deps.permit, {timeoutMs}, signal);
  if (output.exitCode !== 0) throw commandFailed(host, argv, output);
}
