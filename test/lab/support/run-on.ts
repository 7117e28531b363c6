// Runs a command on a lab host, and fails the test unless it succeeds.

import {expect} from 'vitest';
import type {Lab} from '../../../src/lab/handle.ts';

export async function on(lab: Lab, host: string, command: string, input = ''): Promise<string> {
  const {exitCode, stdout, stderr} = await lab.ssh(host, command, {input, timeoutMs: 600_000});
  expect(exitCode, `${host}: ${command}\n${stdout}${stderr}`).toBe(0);
  return stdout.trim();
}
