// The faults and the assertions that the Galera recovery tests share.

import {expect} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';
import {type CliResult, cli, untilCalm} from './cli.ts';
import {missingRows} from './written-rows.ts';

export const nodes = ['server1', 'server2', 'server3'] as const;

/** systemd must not restart the servers, because the operator's recovery is under test. */
export async function killAll(lab: Lab, hosts: readonly string[] = nodes): Promise<void> {
  // Masking can take seconds, in which the other servers would form a new view without the first one that was killed.
  for (const command of ['systemctl mask --runtime mariadb', 'systemctl kill --signal=KILL mariadb'])
    await Promise.all(hosts.map((host) => lab.ssh(host, command)));
}

export async function stopOne(lab: Lab, host: string): Promise<void> {
  const result = await lab.ssh(host, 'systemctl stop mariadb', {timeoutMs: 60_000});
  if (result.exitCode !== 0) throw new Error(`${host}: ${result.stderr}`);
}

export function bootstrap(config: string, ...more: readonly string[]): Promise<CliResult> {
  return cli(['bootstrap-galera', '--config', config, ...more], {timeoutMs: 240_000});
}

export function confirmed(cluster: string): readonly string[] {
  return ['--yes', '--confirm', cluster, '--reason', 'a test of the recovery'];
}

/** Expects exit code 77, that finding code, and all of these words in the output. */
export async function expectRefused(config: string, flags: readonly string[], words: readonly RegExp[]): Promise<void> {
  const {exitCode, stderr} = await bootstrap(config, ...flags);
  expect(stderr).toContain('refused; nothing was changed');
  for (const word of words) expect(stderr).toMatch(word);
  expect(exitCode).toBe(77);
}

export async function expectRecovered(lab: Lab, result: CliResult, writer: string): Promise<void> {
  expect(`${result.stdout}${result.stderr}`).toMatch(/\d+ changed, \d+ unchanged, 0 failed/);
  expect(result.exitCode).toBe(0);
  for (const node of nodes)
    expect(await missingRows(lab, writer, node), `acknowledged rows missing on ${node}`).toEqual([]);
  // The VIP follows the database, so several recoveries in a row rightly cause the warning VipFlapping.
  await untilCalm(lab.config, 90_000);
}
