// What programs/doctor/inspect.sh found on one host. Null and missing entries mean that nothing could be measured.

import type {HostName} from '../../base/core/service.ts';

export type Link = {readonly roundTripMs: number; readonly mtu: number; readonly carriesMtu: boolean};

export type Inspection = {
  /** `setup` has written the cluster's names to /etc/hosts. */
  readonly isDeployed: boolean;
  /** The mount point of the file system that holds the brick, or would hold it. */
  readonly brickMount: string | null;
  readonly fsyncMs: number | null;
  /** The address of each controller's name. It is empty if the name does not resolve. */
  readonly resolved: ReadonlyMap<HostName, string>;
  /** cloud-init will remove the cluster's names from /etc/hosts at the next boot. */
  readonly rewritesHostsFile: boolean;
  readonly isClockSynchronized: boolean | null;
  readonly listeners: readonly {readonly address: string; readonly port: number; readonly process: string}[] | null;
  /** The programs that may restart the cluster's services. */
  readonly restarters: readonly string[];
  readonly mungeChangelog: 'fixed' | 'unfixed' | null;
  readonly deniesStateTransfer: boolean;
  readonly links: ReadonlyMap<HostName, Link>;
  readonly isVipUsed: boolean | null;
  /** The versions of the running kernel, the loaded NVIDIA driver and some installed packages. */
  readonly versions: ReadonlyMap<string, string>;
};

export function parseInspection(text: string): Inspection {
  const lines = text.split('\n').map((line) => line.trim().split(' '));
  const all = (key: string): readonly string[][] => lines.flatMap(([first, ...rest]) => (first === key ? [rest] : []));
  const has = (key: string): boolean => all(key).length > 0;
  const value = (key: string): string | null => all(key)[0]?.join(' ') ?? null;
  const equals = (key: string, wanted: string): boolean | null => (has(key) ? value(key) === wanted : null);
  const fsyncMs = Number.parseFloat(value('fsync') ?? '');
  return {
    isDeployed: has('deployed'),
    brickMount: value('brick-mount'),
    fsyncMs: Number.isFinite(fsyncMs) ? fsyncMs : null,
    resolved: new Map(all('name').map(([name = '', address = '']) => [name, address])),
    rewritesHostsFile: has('hosts-rewritten'),
    isClockSynchronized: equals('synchronized', 'yes'),
    listeners: has('sockets-read')
      ? all('listener').map(([socket = '', ...name]) => ({
          address: socket.replace(/:?\d+$/, ''),
          port: Number(socket.split(':').at(-1)),
          process: name.join(' '),
        }))
      : null,
    restarters: all('restarts').flat(),
    mungeChangelog: (['fixed', 'unfixed'] as const).find((state) => state === value('munge-changelog')) ?? null,
    deniesStateTransfer: has('sst-denied'),
    links: new Map(
      all('link').map(([peer = '', roundTrip, mtu, fits]) => [
        peer,
        {roundTripMs: Number(roundTrip), mtu: Number(mtu), carriesMtu: fits === 'yes'},
      ]),
    ),
    isVipUsed: equals('vip', 'used'),
    versions: new Map(all('version').map(([name = '', version = '']) => [name, version])),
  };
}
