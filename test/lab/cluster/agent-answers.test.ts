// Compares the agent's built-in commands with the real ones, on a deployed controller.

import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import type {ReadCommand} from '../../../src/base/core/read-command.ts';
import {loadConfig} from '../../../src/engine/config/load.ts';
import type {ClusterConfig} from '../../../src/engine/config/schema.ts';
import type {HostReader, ReadResult, Transport} from '../../../src/engine/transport/host.ts';
import {openTransport} from '../../../src/engine/transport/open-transport.ts';
import {allReadCommands} from '../../../src/probes/catalogue.ts';
import {deployedLab} from '../support/deployed-lab.ts';

const never = new AbortController().signal;
let transport: Transport;
let reader: HostReader;
let config: ClusterConfig;

beforeAll(async () => {
  const lab = await deployedLab();
  const loaded = await loadConfig(lab.config, process.env);
  config = loaded.config;
  transport = openTransport(config, {secrets: loaded.secrets});
  reader = transport.connection('server1').reader;
}, 1_800_000);

afterAll(async () => transport?.close());

/** Removes values that change constantly, and differences in order, padding and process state flags. */
function steady(look: ReadCommand, result: ReadResult | undefined): string {
  if (result?.kind !== 'output') return `${result?.error.code}`;
  const {exitCode, stdout, stderr} = result.output;
  const lines = stdout.split('\n').map((line) => line.replace(/\s+/g, ' ').trim());
  return [exitCode, ...lines.map((line) => unchanging(look, line)).sort(), stderr.trim()].join('\n');
}

function unchanging(look: ReadCommand, line: string): string {
  if (look.argv[0] === 'ps') return line.replace(/^\S+ /, '');
  // Its first field is the time of the controller's last write to the volume.
  if (look.name === 'gluster-write-check') return line.replace(/^\d+/, '#');
  if (look.name === 'gluster-repair-report') return line.replace(/\d+/g, '#');
  if (look.argv[0] === 'date') return line.replace(/\d/g, '#');
  return /^\/proc\/(loadavg:|meminfo:|uptime:|self\/stat )/.test(line) ? line.replace(/\d+/g, '#') : line;
}

describe('the agent on a controller', () => {
  it('returns the same output as the real command for every read that it handles itself', async () => {
    const own = new Set(['grep', 'cat', 'tail', 'stat', 'date', 'find', 'sha256sum', 'pgrep', 'ps']);
    const looks = allReadCommands(config).filter(
      ({argv}) => own.has(argv[0]) && !(argv[0] === 'stat' && argv[1] === '-f'),
    );
    expect(looks.length).toBeGreaterThan(20);
    const differing: string[] = [];
    for (const look of looks) {
      const asked = (): Promise<string> => reader.readAll([look], never).then(([result]) => steady(look, result));
      const started = (): Promise<string> =>
        reader.readAll([{...look, argv: ['env', ...look.argv]}], never).then(([result]) => steady(look, result));
      // The cluster keeps running, so a result that changed between the two queries is read again.
      const [first, again] = [await asked(), await started()];
      if (first !== again && (await asked()) !== (await started()))
        differing.push(`${look.name}\n${first}\n---\n${again}`);
    }
    expect(differing).toEqual([]);
  });
});
