// Controllers whose commands are answered by a function.

import {HpchaError} from '../../src/base/core/error.ts';
import {labConfig} from '../support/lab-config.ts';

type Response = string | {readonly stdout?: string; readonly stderr?: string; readonly exitCode?: number};

/** `respond` gets the command line without `env` and its settings. A host in `hanging` never responds. */
export function fakeControllers(
  respond: (host: string, line: string) => Response,
  {hanging = [], down = []}: {hanging?: string[]; down?: string[]} = {},
) {
  const calls: {host: string; line: string; user: string}[] = [];
  const connection = (host: string) => {
    const connect = async () => {
      if (hanging.includes(host)) await new Promise(() => undefined);
      if (down.includes(host)) throw new HpchaError({code: 'unreachable', where: host, what: 'connection refused'});
    };
    const run = async (argv: readonly string[], user: string) => {
      await connect();
      const line = argv.join(' ').replace(/^env( \w+=\S+)* /, '');
      calls.push({host, line, user});
      const response = respond(host, line);
      return {
        stdout: '',
        stderr: '',
        exitCode: 0,
        tookMs: 1,
        truncated: false,
        ...(typeof response === 'string' ? {stdout: response} : response),
      };
    };
    return {
      host,
      reader: {ping: connect, read: ({argv}) => run(argv, 'login')},
      inspector: {inspect: (argv, {user = 'root'}) => run(argv, user)},
      async readLarge({argv, privileged}, onChunk) {
        const output = await run(argv, privileged ? 'root' : 'login');
        // Small chunks split lines and multi-byte characters.
        const bytes = Buffer.from(output.stdout);
        for (let at = 0; at < bytes.length; at += 7) onChunk(bytes.subarray(at, at + 7));
        return {...output, stdout: ''};
      },
    };
  };
  return {calls, source: {config: labConfig(), transport: {connection}, maySudo: true}};
}

/** The rows as squeue or sinfo prints them for the --Format in `line`. */
export function formatted(line: string, rows: readonly Readonly<Record<string, string>>[]): string {
  const columns = (/--Format=(\S+)/.exec(line)?.[1] ?? '').split(',').map((column) => column.split(':'));
  return rows.map((row) => `${columns.map(([name, mark]) => (row[name] ?? '') + mark).join('')}\n`).join('');
}
