// Runs a command on a lab host for a script, and throws unless it succeeds.

import type {Lab} from '../src/lab/handle.ts';

export async function runOnHost(
  lab: Lab,
  host: string,
  command: string,
  options: Parameters<Lab['ssh']>[2] = {},
): Promise<string> {
  const result = await lab.ssh(host, command, options);
  if (result.exitCode !== 0) throw new Error(`${host}: ${command.slice(0, 200)}: ${result.stderr}`);
  return result.stdout.trim();
}

export async function controllersOf(lab: Lab): Promise<readonly string[]> {
  return (await lab.state()).machines.filter(({role}) => role === 'controller').map(({name}) => name);
}
