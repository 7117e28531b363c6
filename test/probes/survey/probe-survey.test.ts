// The whole survey. The local host's files are really read, and cluster commands respond as on a fresh host.

import {spawnSync} from 'node:child_process';
import {hostname} from 'node:os';
import {expect, it} from 'vitest';
import type {ReadCommand} from '../../../src/base/core/read-command.ts';
import type {HostReader, Output} from '../../../src/engine/transport/host.ts';
import {surveyProbe} from '../../../src/probes/survey/read.ts';
import {configOf} from '../../actions/support/cluster.ts';

const bare: Readonly<Record<string, string>> = {
  'survey-machine': 'x86_64\n',
  'survey-disk': '1B-blocks\n500000000000\n',
  'survey-virtualisation': 'none\n',
  'survey-addresses': '[]',
};

function answer({name, argv}: ReadCommand): Output {
  const rest = {tookMs: 1, truncated: false};
  if (name !== 'survey-files') return {exitCode: 0, stdout: bare[name] ?? '', stderr: '', ...rest};
  const [program, ...words] = argv;
  const {status, stdout, stderr} = spawnSync(program, words, {encoding: 'utf8'});
  return {exitCode: status ?? 255, stdout, stderr, ...rest};
}

function notAsked(): never {
  throw new Error('a survey asks looks alone');
}

const reader: HostReader = {
  host: 'node001',
  address: '10.0.0.201',
  read: async (look) => answer(look),
  readAll: async (looks) => looks.map((look) => ({kind: 'output', command: look, output: answer(look)})),
  query: notAsked,
  redis: notAsked,
  ping: notAsked,
};

it('reads the host name, also on compute nodes, because slurmd identifies itself by it', async () => {
  const config = configOf();
  const [node] = config.nodes.compute_nodes;
  if (node === undefined) throw new Error('no compute node');
  const facts = await surveyProbe.read(reader, {config, controller: node}, new AbortController().signal);
  expect(facts).toMatchObject({hostname: hostname(), architecture: 'x86_64', rootDiskBytes: 500e9});
});
