// The cluster that the acceptance tests share. It is deployed once on fresh hosts, and saved while it is healthy.

import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {existsSync, mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import {resolve} from 'node:path';
import {type Lab, openLab} from '../../../src/lab/handle.ts';
import {cli, type Status, untilGreen} from './cli.ts';

/** Another lab may be named, so that several people can run these tests on one machine. */
export const labName = process.env['HPCHA_TEST_LAB'] ?? 'hpchatest';
export const labRelease = process.env['HPCHA_TEST_RELEASE'] ?? 'bookworm';
export const cachePath = resolve(import.meta.dirname, '../../../.cache/cluster');
const recordPath = resolve(cachePath, 'deployment.json');
const samplesPath = resolve(cachePath, 'samples.json');

/** The observations from the first `setup` on fresh hosts. */
export type Deployment = {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly tookMs: number;
  readonly samplesPath: string;
};

/** `status` is the cluster's status at the time that the test received it. */
export type DeployedLab = {
  readonly lab: Lab;
  readonly config: string;
  readonly deployment: Deployment;
  readonly status: Status;
};

/**
 * Returns the healthy shared lab, and deploys it on first use. After an earlier test, it has two minutes to recover.
 */
export async function deployedLab(): Promise<DeployedLab> {
  mkdirSync(cachePath, {recursive: true});
  await bringUp();
  const lab = await openLab(labName);
  const bare = (await lab.ssh('server1', 'test -e /var/lib/hpcha')).exitCode !== 0;
  if (bare || !existsSync(recordPath)) {
    const deployment = await deploy(lab.config);
    if (deployment.exitCode !== 0)
      throw new Error(`setup exited ${deployment.exitCode}\n${deployment.stdout}\n${deployment.stderr}`);
    writeFileSync(recordPath, JSON.stringify(deployment));
  }
  const deployment: Deployment = JSON.parse(readFileSync(recordPath, 'utf8'));
  await forgetTransitions(lab);
  return {lab, config: lab.config, deployment, status: await untilGreen(lab.config, 120_000)};
}

export async function bringUp(): Promise<void> {
  // A lab that HPCHA_TEST_LAB names keeps its own release and traits.
  const traits = process.env['HPCHA_TEST_LAB'] === undefined ? ['--traits', 'quick'] : [];
  const shape = ['--controllers', '3', '--compute', '1', '--release', labRelease, ...traits];
  const up = await cli(['lab', 'up', '--install-host-packages', '--name', labName, ...shape], {timeoutMs: 900_000});
  if (up.exitCode !== 0) throw new Error(`lab up: ${up.stderr}`);
}

/** Clears the record of VIP moves, because earlier tests moved the VIP more often than a healthy cluster does. */
async function forgetTransitions(lab: Lab): Promise<void> {
  const hosts = ['server1', 'server2', 'server3'];
  await Promise.all(hosts.map((host) => lab.ssh(host, ': > /var/log/hpcha/vrrp-events.log')));
}

async function deploy(config: string): Promise<Deployment> {
  const stop = await startSampler();
  const result = await cli(['setup', '--yes', '--config', config], {timeoutMs: 1_500_000});
  await stop();
  return {...result, samplesPath};
}

/** Starts sampling processes. Resolves, once the sampler is ready, to a function that stops it. */
async function startSampler(): Promise<() => Promise<void>> {
  const sampler = spawn(process.execPath, [resolve(import.meta.dirname, 'sample-processes.ts'), samplesPath], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(sampler, 'exit');
  await Promise.race([
    once(sampler.stdout, 'data'),
    ended.then(() => {
      throw new Error('the sampler ended before it began');
    }),
  ]);
  return async () => {
    sampler.kill('SIGTERM');
    await ended;
  };
}
