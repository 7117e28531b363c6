// `lab up --like`: a cluster on the lab's machines that somebody else could have built.

import {readFile} from 'node:fs/promises';
import {programText} from '../assets.ts';
import {quoteWord} from '../core/argv.ts';
import {HpchaError} from '../core/error.ts';
import {passwordsIn} from './cluster-yaml.ts';
import type {Progress} from './context.ts';
import type {Lab} from './handle.ts';
import {vipAddress} from './naming.ts';

export const LIKES = ['legacy', 'by-hand'] as const;
export type Like = (typeof LIKES)[number];

/** Rejects with `refused` where the machines are not bare, with `command` where a part fails. */
export async function buildForeignCluster(lab: Lab, like: Like, progress: Progress): Promise<void> {
  const {machines, index} = await lab.state();
  const controllers = machines.filter(({role}) => role === 'controller');
  const nodes = machines.filter(({role}) => role === 'compute');
  const passwords = passwordsIn(await readFile(lab.config, 'utf8'));
  const listed = (some: typeof machines): string => some.map(({name, address}) => `${name}=${address}`).join(' ');
  const wipe = `hpcha-tui lab down --wipe --name ${lab.name}`;
  const run = async (part: string, machine: (typeof machines)[number]): Promise<void> => {
    const given = {
      ...{LIKE: like, NAME: lab.name, VIP: vipAddress(index), CONTROLLERS: listed(controllers), NODES: listed(nodes)},
      ...{HOST: machine.name, ADDRESS: machine.address, PLACE: String(controllers.indexOf(machine))},
      ...{DB_PASSWORD: passwords['DB_ROOT_PASSWORD'] ?? '', REDIS_PASSWORD: passwords['REDIS_PASSWORD'] ?? ''},
    };
    const input = [
      ...Object.entries(given).map(([name, value]) => `${name}=${quoteWord(value)}`),
      programText('lab/foreign-cluster.sh'),
    ].join('\n');
    progress(`${machine.name}: ${like}: ${part}`);
    const {exitCode, stderr} = await lab.ssh(machine.name, `sh -s ${part}`, {input, timeoutMs: 900_000});
    if (exitCode !== 0)
      throw new HpchaError({code: 'command', where: machine.name, what: stderr.slice(-800), hint: wipe});
  };
  for (const {name} of machines) {
    if ((await lab.ssh(name, 'test -e /etc/munge -o -e /var/lib/hpcha')).exitCode === 0)
      throw new HpchaError({code: 'refused', where: name, what: '--like needs bare machines', hint: wipe});
  }
  await Promise.all([...controllers.map((each) => run('controller', each)), ...nodes.map((each) => run('node', each))]);
  for (const first of controllers.slice(0, 1)) await run('begin', first);
  for (const each of controllers) await run('join', each);
  await Promise.all(nodes.map((each) => run('compute', each)));
}
