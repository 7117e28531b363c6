// `lab up --like`: builds a cluster on the lab's hosts without this program, for testing `discover` and `adopt`.

import {readFile} from 'node:fs/promises';
import {programText} from '../assets.ts';
import {quoteArgument} from '../base/core/argv.ts';
import {HpchaError} from '../base/core/error.ts';
import {passwordsIn} from './config-file.ts';
import type {Lab} from './handle.ts';
import {vipAddress} from './naming.ts';
import type {Progress} from './progress.ts';

export const LIKES = ['legacy', 'by-hand'] as const;
export type Like = (typeof LIKES)[number];

/** Rejects with `refused` if the hosts are not bare, and with `command` if a step fails. */
export async function buildForeignCluster(lab: Lab, like: Like, progress: Progress): Promise<void> {
  const {machines, index} = await lab.state();
  const controllers = machines.filter(({role}) => role === 'controller');
  const nodes = machines.filter(({role}) => role === 'compute');
  const passwords = passwordsIn(await readFile(lab.config, 'utf8'));
  const listed = (some: typeof machines): string => some.map(({name, address}) => `${name}=${address}`).join(' ');
  const wipe = `hpcha-tui lab down --wipe --name ${lab.name}`;
  const run = async (part: string, host: (typeof machines)[number]): Promise<void> => {
    const given = {
      ...{LIKE: like, NAME: lab.name, VIP: vipAddress(index), CONTROLLERS: listed(controllers), NODES: listed(nodes)},
      ...{HOST: host.name, ADDRESS: host.address, PLACE: String(controllers.indexOf(host))},
      ...{DB_PASSWORD: passwords['DB_ROOT_PASSWORD'] ?? '', REDIS_PASSWORD: passwords['REDIS_PASSWORD'] ?? ''},
    };
    const input = [
      ...Object.entries(given).map(([name, value]) => `${name}=${quoteArgument(value)}`),
      programText('lab/foreign-cluster.sh'),
      // A real cluster's files reached the disk long ago, but a lab host loses all unsynced data at a power failure.
      'sync -f / /data',
    ].join('\n');
    progress(`${host.name}: ${like}: ${part}`);
    const {exitCode, stderr} = await lab.ssh(host.name, `sh -s ${part}`, {input, timeoutMs: 900_000});
    if (exitCode !== 0) throw new HpchaError({code: 'command', where: host.name, what: stderr.slice(-800), hint: wipe});
  };
  for (const {name} of machines) {
    if ((await lab.ssh(name, 'test -e /etc/munge -o -e /var/lib/hpcha')).exitCode === 0)
      throw new HpchaError({
        code: 'refused',
        where: name,
        what: '--like needs hosts on which nothing is set up',
        hint: wipe,
      });
  }
  await Promise.all([...controllers.map((each) => run('controller', each)), ...nodes.map((each) => run('node', each))]);
  for (const first of controllers.slice(0, 1)) await run('begin', first);
  for (const each of controllers) await run('join', each);
  await Promise.all(nodes.map((each) => run('compute', each)));
}
