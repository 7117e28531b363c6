// Runs on a cluster that has changed since setup: a mount from a removed controller, and a keepalived whose nginx was
// stopped.

import {expect, it} from 'vitest';
import {mountKind} from '../../src/engine/runner/operations/mount.ts';
import {keepalivedChecks} from '../../src/probes/keepalived/checks.ts';

const {signal} = new AbortController();

it.each([
  ['gone:/data', '--volfile-server=gone --volfile-server=server3 /mnt/g', true],
  ['gone:/data', '--volfile-server=gone --volfile-server=server30 /mnt/g', false],
  ['gone:/data', '--volfile-server=server3 /mnt/other', false],
  ['server3:/other', '--volfile-server=server3 /mnt/g', false],
])('a mount of %s by a client with %s is ours: %s', async (source, args, isOurs) => {
  const inspect = async ([program]: readonly string[]) => ({
    exitCode: 0,
    stdout: program === 'ps' ? `glusterfs ${args}\n` : `${source} fuse.glusterfs\n`,
  });
  const mount = {
    kind: 'mount',
    path: '/mnt/g',
    source: 'server2:/data',
    fstype: 'glusterfs',
    options: 'defaults',
    servers: ['server2', 'server3'],
  } as const;
  const seen = mountKind.inspect(
    mount,
    {inspector: {host: 'node001', inspect, readFile: async () => null}} as never,
    signal,
  );
  await (isOurs ? expect(seen).resolves.toMatchObject({needed: true}) : expect(seen).rejects.toThrow('is mounted on'));
});

it.each([
  ['inactive', 'enabled', 'yes'],
  ['failed', 'enabled', 'yes'],
  ['active', 'enabled', 'no'],
  ['inactive', '', 'no'],
])(
  'a keepalived in FAULT beside an nginx that is %s and "%s" lets the run go on: %s',
  async (active, enabled, holds) => {
    const inspector = () => ({
      inspect: async (argv: readonly string[]) => ({
        stdout: argv.includes('nginx.service') ? `ActiveState=${active}\nUnitFileState=${enabled}\n` : 'active\n',
      }),
      readFile: async (path: string) => ({content: path.endsWith('state') ? '1 vip FAULT 90' : '0'}),
    });
    expect(await keepalivedChecks['vrrp-takes-part']?.({inspector} as never, {}, signal)).toMatchObject({holds});
  },
);
