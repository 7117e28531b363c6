// Measures everyday changes of a cluster against the same work done with plain ssh.

import {readFile, writeFile} from 'node:fs/promises';
import {execa} from 'execa';
import type {Document} from 'yaml';
import {editText} from '../../src/engine/config/edit-text.ts';
import {loadConfig} from '../../src/engine/config/load.ts';
import type {Lab} from '../../src/lab/handle.ts';
import {row} from './table.ts';

type PlannedStep = {
  readonly on: string;
  readonly operation: {readonly kind: string; readonly names?: readonly string[]};
};

async function hpcha({config}: Lab, ...words: readonly string[]): Promise<string> {
  return (await execa('bin/hpcha-tui', [...words, '--config', config], {stdin: 'ignore', timeout: 900_000})).stdout;
}

async function seconds(work: () => Promise<unknown>): Promise<number> {
  const since = performance.now();
  await work();
  return (performance.now() - since) / 1000;
}

async function onAll(lab: Lab, hosts: readonly string[], command: string): Promise<void> {
  await Promise.all(
    hosts.map(async (host) => {
      const {exitCode, stderr} = await lab.ssh(host, command, {timeoutMs: 900_000});
      if (exitCode !== 0) throw new Error(`${host}: ${command}: ${stderr}`);
    }),
  );
}

async function edit({config}: Lab, change: (document: Document) => void): Promise<void> {
  await writeFile(config, editText(await readFile(config, 'utf8'), change));
}

/** Needs a deployed lab. It leaves two accounts and a partition there. */
export async function changeFigures(lab: Lab): Promise<void> {
  const {nodes, storage} = (await loadConfig(lab.config, {})).config;
  const hosts = [...nodes.controllers, ...nodes.compute_nodes].map(({hostname}) => hostname);
  const [first, setup] = [hosts.slice(0, 1), () => hpcha(lab, 'setup', '--yes')];
  const limit = (document: Document, max_time: string) =>
    document.setIn(
      ['slurm', 'partitions'],
      document.createNode([{name: 'bench', nodes: hosts.slice(-1), default: true, max_time}]),
    );
  await edit(lab, (document) => limit(document, '4:00:00'));
  await setup();

  // A verdict other than ok is an exit code, and takes as long.
  const status = await seconds(() => execa('bin/hpcha-tui', ['status', '--config', lab.config], {reject: false}));
  row({what: 'setup, no edit / cold status', value: await seconds(setup), unit: 's', baseline: status, times: 3});

  const uid = 20_000 + 2 * Math.floor(Math.random() * 10_000);
  const plainUser = await seconds(async () => {
    await onAll(lab, hosts, `useradd --no-create-home --uid ${uid} bench${uid}`);
    await onAll(lab, first, `install -d -m 0700 -o ${uid} ${storage.gluster.mount_point}/home/bench${uid}`);
  });
  await edit(lab, (document) => {
    if (!document.has('users')) document.set('users', document.createNode([]));
    document.addIn(['users'], document.createNode({name: `bench${uid + 1}`, uid: uid + 1}));
  });
  row({what: 'add a user / parallel ssh', value: await seconds(setup), unit: 's', baseline: plainUser, times: 3});

  const plainLimit = await seconds(async () => {
    await onAll(lab, hosts, `sed -i 's/^#never/&/' /etc/slurm/slurm.conf`);
    await onAll(lab, first, 'scontrol update PartitionName=bench MaxTime=6:00:00');
  });
  await edit(lab, (document) => limit(document, '8:00:00'));
  row({what: 'change a limit / parallel ssh', value: await seconds(setup), unit: 's', baseline: plainLimit, times: 3});
}

/** Needs a lab with three blank compute nodes. The second gets only the packages, and the third is added. */
export async function nodeAddFigure(lab: Lab): Promise<void> {
  const [like, plain, added] = (await loadConfig(lab.config, {})).config.nodes.compute_nodes;
  if (like === undefined || plain === undefined || added === undefined)
    throw new Error('three compute nodes are needed');
  await edit(lab, (document) => {
    for (const index of [2, 1]) document.deleteIn(['nodes', 'compute_nodes', index]);
  });
  await hpcha(lab, 'setup', '--yes');
  const words = ['node', 'add', added.hostname, '--address', added.ip_address, '--like', like.hostname];
  const {steps}: {readonly steps: readonly PlannedStep[]} = JSON.parse(
    await hpcha(lab, ...words, '--dry-run', '--json'),
  );
  const packages = steps.flatMap(({on, operation}) => (on === added.hostname ? (operation.names ?? []) : []));
  const install = `apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends`;
  const baseline = await seconds(() => onAll(lab, [plain.hostname], `${install} ${packages.join(' ')}`));
  const value = await seconds(() => hpcha(lab, ...words, '--yes'));
  row({what: 'node add / apt-get install', value, unit: 's', baseline, times: 1.5});
}
