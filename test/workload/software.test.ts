// The table of `software` shows where the hosts differ, and what could not be read.

import {expect, it} from 'vitest';
import {translate} from '../../src/base/core/message.ts';
import type {ReadCommand} from '../../src/base/core/read-command.ts';
import {runProcess} from '../../src/base/system/run-process.ts';
import {readSoftware} from '../../src/engine/workload/read-software.ts';
import type {WorkloadSource} from '../../src/engine/workload/slurm-client.ts';
import {configOf} from '../actions/support/cluster.ts';
import {scratchHost} from '../support/scratch-host.ts';

/** A host that `installed` lacks is down. `find` runs on this machine. */
async function read(installed: Readonly<Record<string, string>>, sections: Parameters<typeof configOf>[1]) {
  const connection = (host: string) => ({
    reader: {
      ping: async () => ({}),
      async read({argv}: ReadCommand) {
        const output = argv[0] === 'find' ? await runProcess(argv) : {stdout: installed[host], exitCode: 0};
        if (output.stdout === undefined || output.exitCode !== 0) throw new Error('no response');
        return output;
      },
    },
  });
  const source = {config: configOf(3, sections), transport: {connection}, maySudo: false} as unknown as WorkloadSource;
  const {rows, problems = []} = await readSoftware(source, new AbortController().signal);
  return {rows: rows.map((row) => row.slice(1)), problems: problems.map((each) => translate(each, 'en'))};
}

it('reports a missing package, different versions and a host that is down', async () => {
  const installed = {server1: 'git 2 installed', server2: 'git 3 installed', node001: 'rdma-core 4 installed'};
  expect(await read(installed, {software: {packages: ['git']}, packages: {nodes: ['rdma-core']}})).toEqual({
    rows: [
      ['git', '2', 'server1'],
      ['git', '3', 'server2'],
      ['git', null, 'node001'],
      ['rdma-core', '4', 'node001'],
    ],
    problems: [
      'the packages of server3 could not be read',
      'git is missing on node001; run hpcha-tui setup',
      'the hosts have different versions of git; run hpcha-tui upgrade',
    ],
  });
});

it('lists the visible modules in the order of their versions, or says that the tree cannot be read', async () => {
  const files = ['gcc/12.lua', 'gcc/9.lua', 'gcc/default', 'gcc/.version', 'mpi/open/4.1', 'site.lua'];
  const {root} = scratchHost({}, Object.fromEntries(files.map((file) => [`/tree/${file}`, ''])));
  expect((await read({}, {software: {modules: `${root}/tree`}})).rows).toEqual([
    ['gcc', '9', null],
    ['gcc', '12', null],
    ['mpi/open', '4.1', null],
    ['site', null, null],
  ]);
  expect((await read({}, {software: {modules: `${root}/none`}})).problems.at(-1)).toContain(`${root}/none: `);
});
