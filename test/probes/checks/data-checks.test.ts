// The host, Gluster and Galera checks: when they hold, and that a failed command proves nothing.

import {describe, expect, it} from 'vitest';
import type {Check, CheckResult} from '../../../src/base/core/check.ts';
import {HpchaError} from '../../../src/base/core/error.ts';
import type {CheckContext, HostInspector, SqlRow} from '../../../src/engine/transport/host.ts';
import {checks} from '../../../src/probes/checks.ts';

type Said = {readonly exitCode?: number; readonly stdout?: string; readonly stderr?: string};

/** A fake host that returns the output of the first pattern matching the command line. Other commands fail. */
function hostWith(
  commands: readonly (readonly [RegExp, Said | Error])[],
  rows: readonly SqlRow[] | Error = new HpchaError({code: 'missing', where: 'server1', what: 'no socket'}),
): HostInspector {
  return {
    host: 'server1',
    readFile: async () => null,
    readFiles: async (paths) => paths.map(() => null),
    inspect: async (argv) => {
      const line = argv.join(' ');
      const said = commands.find(([pattern]) => pattern.test(line))?.[1];
      if (said === undefined)
        throw new HpchaError({code: 'timeout', where: 'server1', what: `${argv[0]} did not answer`});
      if (said instanceof Error) throw said;
      return {exitCode: 0, stdout: '', stderr: '', tookMs: 1, truncated: false, ...said};
    },
    query: async () => {
      if (rows instanceof Error) throw rows;
      return rows;
    },
    redis: async () => null,
  };
}

function ask(
  name: string,
  inspector: HostInspector,
  args: Check['args'] = {},
  others: Readonly<Record<string, HostInspector>> = {},
) {
  const context: CheckContext = {
    host: 'server1',
    inspector: (host) => others[host] ?? inspector,
    reader: () => {
      throw new Error('not used');
    },
  };
  const check = checks.get(name);
  if (check === undefined) throw new Error(`no check ${name}`);
  return check(context, args, new AbortController().signal);
}

async function holds(answer: Promise<CheckResult>): Promise<string> {
  return (await answer).holds;
}

const status = (over: Readonly<Record<string, string>> = {}): readonly SqlRow[] =>
  Object.entries({
    wsrep_cluster_status: 'Primary',
    wsrep_cluster_size: '3',
    wsrep_local_state: '4',
    wsrep_local_state_comment: 'Synced',
    wsrep_ready: 'ON',
    wsrep_connected: 'ON',
    wsrep_cluster_state_uuid: 'd612cea9-e707-11f1-a5f2-8f10a0a773d5',
    ...over,
  }).map(([Variable_name, Value]) => ({Variable_name, Value}));

describe('a check whose command fails', () => {
  it('is unknown, with the reason', async () => {
    const silent = hostWith([]);
    for (const [name, args] of [
      ['unit-active', {unit: 'x'}],
      ['packages-installed', {names: ['x']}],
      ['mounted', {path: '/mnt', fstype: 'fuse.glusterfs'}],
      ['gluster-peers-connected', {count: 2}],
      ['gluster-bricks-online', {volume: 'v', bricks: 3}],
      ['galera-synced', {}],
      ['galera-fresh', {}],
      ['galera-at-rest', {}],
    ] as const) {
      const answer = await ask(name, silent, args);
      expect([name, answer.holds]).toEqual([name, 'unknown']);
      expect(String(answer.saw)).toMatch(/server1: /);
    }
  });
});

describe('checks of a host', () => {
  it('packages-installed: does not hold for a half-installed package', async () => {
    const dpkg = hostWith([[/^dpkg-query/, {exitCode: 1, stdout: 'chrony installed\nnftables half-configured\n'}]]);
    const answer = await ask('packages-installed', dpkg, {names: ['chrony', 'nftables', 'redis-server']});
    expect(answer).toEqual({holds: 'no', saw: 'not installed: nftables, redis-server'});
    expect(await holds(ask('packages-installed', dpkg, {names: ['chrony']}))).toBe('yes');
  });

  it('unit-active: does not hold for an activating unit', async () => {
    const activating = hostWith([[/^systemctl show/, {stdout: 'activating\n'}]]);
    expect(await ask('unit-active', activating, {unit: 'mariadb.service'})).toEqual({
      holds: 'no',
      saw: 'mariadb.service is activating',
    });
    expect(await holds(ask('unit-inactive', activating, {unit: 'mariadb.service'}))).toBe('no');
  });

  it('mounted: does not hold for another filesystem type at the path', async () => {
    const ext4 = hostWith([[/^cat/, {stdout: '/dev/sda1 /mnt/glusterfs ext4 rw 0 0\n'}]]);
    const fuse = hostWith([[/^cat/, {stdout: 'localhost:/v /mnt/glusterfs fuse.glusterfs rw 0 0\n'}]]);
    const args = {path: '/mnt/glusterfs', fstype: 'fuse.glusterfs'};
    expect(await holds(ask('mounted', ext4, args))).toBe('no');
    expect(await holds(ask('mounted', fuse, args))).toBe('yes');
    expect(await holds(ask('not-mounted', fuse, args))).toBe('no');
  });

  it('file-fresh: does not hold for an old or missing file', async () => {
    const aged = (seconds: string) => hostWith([[/hpcha-age/, {stdout: `${seconds}\n`}]]);
    const args = {path: '/run/hpcha/checks/gluster-write', seconds: 60};
    expect(await holds(ask('file-fresh', aged('12'), args))).toBe('yes');
    expect(await holds(ask('file-fresh', aged('61'), args))).toBe('no');
    expect(await holds(ask('file-fresh', hostWith([[/hpcha-age/, {exitCode: 2, stdout: ''}]]), args))).toBe('no');
  });
});

describe('checks of Gluster', () => {
  const pool = (...connected: readonly number[]) =>
    `<?xml version="1.0"?><cliOutput><opRet>0</opRet><opErrno>0</opErrno><opErrstr/><peerStatus><peer><uuid>a</uuid><hostname>localhost</hostname><connected>1</connected><stateStr>Peer in Cluster</stateStr></peer>${connected
      .map(
        (each, index) =>
          `<peer><uuid>${index}</uuid><hostname>server${index + 2}</hostname><connected>${each}</connected><stateStr>x</stateStr></peer>`,
      )
      .join('')}</peerStatus></cliOutput>`;

  it('gluster-peers-connected: holds only if every peer is connected', async () => {
    const asked = (...connected: readonly number[]) =>
      holds(ask('gluster-peers-connected', hostWith([[/pool list/, {stdout: pool(...connected)}]]), {count: 2}));
    expect(await asked(1, 1)).toBe('yes');
    expect(await asked(1, 0)).toBe('no');
    expect(await asked(1)).toBe('no');
    expect(await asked(1, 1, 0)).toBe('no');
  });

  it('gluster-bricks-online: is unknown while another client holds the lock', async () => {
    const busy =
      '<cliOutput><opRet>-1</opRet><opErrno>30800</opErrno><opErrstr>Another transaction is in progress for v. Please try again after some time.</opErrstr></cliOutput>';
    const answer = await ask('gluster-bricks-online', hostWith([[/volume status/, {stdout: busy}]]), {
      volume: 'v',
      bricks: 3,
    });
    expect(answer.holds).toBe('unknown');
  });

  it('gluster-brick-spare: holds if no heal is pending or the leaving brick is down, and is unknown without a count', async () => {
    const heal = (pending: string) =>
      `<cliOutput><healInfo><bricks><brick><name>a:/b</name><status>Connected</status><numberOfEntriesInHealPending>${pending}</numberOfEntriesInHealPending><numberOfEntriesInSplitBrain>0</numberOfEntriesInSplitBrain></brick></bricks></healInfo><opRet>0</opRet></cliOutput>`;
    const asked = (exitCode: number, pending: string) =>
      holds(
        ask(
          'gluster-brick-spare',
          hostWith([
            [/heal-count/, {stdout: 'Number of entries: 7\n'}],
            [/heal v info summary/, {stdout: heal(pending)}],
          ]),
          {volume: 'v', leaving: 'server3'},
          {server3: hostWith([[/^pgrep -x glusterfsd/, {exitCode}]])},
        ),
      );
    expect(await asked(0, '0')).toBe('yes');
    expect(await asked(0, '7')).toBe('no');
    expect(await asked(0, '-')).toBe('unknown');
    expect(await asked(1, '-')).toBe('yes');
  });

  it('gluster-heal-zero: does not list a large backlog', async () => {
    const host = hostWith([[/heal-count/, {stdout: 'Number of entries: 0\n\nNumber of entries: 12936\n'}]]);
    const answer = await ask('gluster-heal-zero', host, {volume: 'v'});
    expect([answer.holds, String(answer.saw)]).toEqual(['no', '12936 entries pending heal']);
  });

  it('gluster-caught-up: does not wait for a disk that was replaced', async () => {
    const args = {volume: 'v', path: '/data/brick'};
    const asked = (stdout: string) => holds(ask('gluster-caught-up', hostWith([[/hpcha-brick/, {stdout}]]), args));
    expect(await asked('blank\n')).toBe('yes');
    expect(await asked('absent\n')).toBe('yes');
    expect(await asked('used\n')).toBe('unknown');
  });

  it('gluster-brick-known: refuses only an existing empty directory, and lists the remedies', async () => {
    const asked = (stdout: string) =>
      ask('gluster-brick-known', hostWith([[/hpcha-brick/, {stdout}]]), {path: '/data/brick'});
    for (const found of ['used', 'absent', 'idle']) expect(await holds(asked(`${found}\n`))).toBe('yes');
    expect(await holds(asked(''))).toBe('unknown');
    const {holds: blank, saw} = await asked('blank\n');
    expect(blank).toBe('no');
    expect(String(saw)).toMatch(/Mount its disk.*replace-brick --host server1.*stop glusterd on server1/);
  });

  it('gluster-brick-disk: does not hold if the brick disk is not mounted', async () => {
    const on = (mount: string) => hostWith([[/hpcha-brick-disk/, {stdout: `${mount}\n`}]]);
    const asked = (own: string, server2: string, server3: string) =>
      ask(
        'gluster-brick-disk',
        on(own),
        {path: '/data/brick', others: ['server2', 'server3']},
        {server2: on(server2), server3: on(server3)},
      );
    expect(await asked('/', '/data', '/data')).toMatchObject({
      holds: 'no',
      saw: expect.stringMatching(/root filesystem of server1.*server2: \/data.*Mount the brick disk/),
    });
    expect(await holds(asked('/data', '/data', '/data'))).toBe('yes');
    expect(await holds(asked('/', '/', '/'))).toBe('yes');
    expect(await holds(asked('/', '/data', ''))).toBe('unknown');
    expect(await holds(asked('', '/data', '/data'))).toBe('unknown');
  });

  it('gluster-brick-unused: does not hold if the directory has any content', async () => {
    const args = {path: '/data/brick', volume: 'v'};
    expect(await holds(ask('gluster-brick-unused', hostWith([[/^find/, {stdout: ''}]]), args))).toBe('yes');
    expect(
      await holds(ask('gluster-brick-unused', hostWith([[/^find/, {stdout: '/data/brick/.glusterfs\n'}]]), args)),
    ).toBe('no');
    const denied = hostWith([[/^find/, {exitCode: 1, stderr: 'find: Input/output error'}]]);
    expect(await holds(ask('gluster-brick-unused', denied, args))).toBe('unknown');
  });
});

describe('checks of a serving database node', () => {
  it('galera-synced: Primary, Synced, connected and ready, all four', async () => {
    expect(await holds(ask('galera-synced', hostWith([], status())))).toBe('yes');
    for (const [key, value] of [
      ['wsrep_cluster_status', 'non-Primary'],
      ['wsrep_local_state', '2'],
      ['wsrep_ready', 'OFF'],
      ['wsrep_connected', 'OFF'],
    ] as const) {
      expect([key, await holds(ask('galera-synced', hostWith([], status({[key]: value}))))]).toEqual([key, 'no']);
    }
  });

  it('galera-size: a size that a non-Primary component reports does not count', async () => {
    expect(await holds(ask('galera-size', hostWith([], status()), {size: 3}))).toBe('yes');
    expect(await holds(ask('galera-size', hostWith([], status({wsrep_cluster_size: '2'})), {size: 3}))).toBe('no');
    const withArbitrator = hostWith([], status({wsrep_cluster_size: '4'}));
    expect(await holds(ask('galera-size', withArbitrator, {size: 3}))).toBe('no');
    expect(await holds(ask('galera-size', withArbitrator, {size: 3, arbitrators: 1}))).toBe('yes');
    expect(await holds(ask('galera-size', withArbitrator, {size: 2, arbitrators: 1}))).toBe('no');
    expect(
      await holds(ask('galera-size', hostWith([], status({wsrep_cluster_status: 'non-Primary'})), {size: 3})),
    ).toBe('no');
  });

  it('galera-same-cluster: does not hold for two Primary components with different state UUIDs', async () => {
    const other = hostWith([], status({wsrep_cluster_state_uuid: '0f0f0f0f-e707-11f1-a5f2-8f10a0a773d5'}));
    expect(await holds(ask('galera-same-cluster', hostWith([], status()), {as: 'server2'}, {server2: other}))).toBe(
      'no',
    );
    const same = hostWith([], status());
    expect(await holds(ask('galera-same-cluster', same, {as: 'server2'}, {server2: same}))).toBe('yes');
    const empty = hostWith([], status({wsrep_cluster_state_uuid: ''}));
    expect(await holds(ask('galera-same-cluster', empty, {as: 'server2'}, {server2: empty}))).toBe('no');
  });

  it('galera-new-history: holds only for a valid state UUID other than the old one', async () => {
    const old = 'd612cea9-e707-11f1-a5f2-8f10a0a773d5';
    const other = hostWith([], status({wsrep_cluster_state_uuid: '0f0f0f0f-e707-11f1-a5f2-8f10a0a773d5'}));
    expect(await holds(ask('galera-new-history', other, {old}))).toBe('yes');
    expect(await holds(ask('galera-new-history', hostWith([], status({wsrep_cluster_state_uuid: old})), {old}))).toBe(
      'no',
    );
    expect(await holds(ask('galera-new-history', hostWith([], status({wsrep_cluster_state_uuid: ''})), {old}))).toBe(
      'no',
    );
  });

  it('galera-same-cluster: does not hold for two components with one state UUID and no common member', async () => {
    const [here, there] = ['10.0.0.101:0', '10.0.0.102:0'].map((members) =>
      hostWith([], status({wsrep_incoming_addresses: members})),
    );
    if (here === undefined || there === undefined) throw new Error('two hosts are needed');
    expect(await holds(ask('galera-same-cluster', here, {as: 'server2'}, {server2: there}))).toBe('no');
  });
});

describe('checks of a stopped database node', () => {
  const grastate = (uuid: string, seqno: number, safe: number) =>
    ['version: 2.1', `uuid:    ${uuid}`, `seqno:   ${seqno}`, `safe_to_bootstrap: ${safe}`]
      .map((line) => `/var/lib/mysql/grastate.dat:${line}\n`)
      .join('');
  const uuid = 'd612cea9-e707-11f1-a5f2-8f10a0a773d5';
  const zero = '00000000-0000-0000-0000-000000000000';
  const files = (listing: string, state = '', exitCode = 0) =>
    hostWith([
      [/^find/, {stdout: `d 4096 /var/lib/mysql\n${listing}`, exitCode: 1}],
      [/^grep/, {stdout: state, exitCode}],
    ]);

  it('galera-at-rest: no process, and systemd agrees', async () => {
    const none = (state: string) =>
      hostWith([
        [/^pgrep/, {exitCode: 1}],
        [/^systemctl/, {stdout: `${state}\n`}],
      ]);
    expect(await holds(ask('galera-at-rest', none('inactive')))).toBe('yes');
    expect(await holds(ask('galera-at-rest', none('activating')))).toBe('no');
    expect(await holds(ask('galera-at-rest', hostWith([[/^pgrep/, {stdout: '12 mariadbd\n'}]])))).toBe('no');
    expect(await holds(ask('galera-at-rest', hostWith([[/^pgrep/, {exitCode: 3}]])))).toBe('unknown');
  });

  it('galera-fresh: holds for a new installation, but not with a user database or a state UUID', async () => {
    const fresh = files('d 4096 /var/lib/mysql/mysql\nf 12 /var/lib/mysql/ibdata1\n', '', 1);
    expect(await holds(ask('galera-fresh', fresh))).toBe('yes');
    expect(await holds(ask('galera-fresh', files('d 4096 /var/lib/mysql/shop\n', '', 1)))).toBe('no');
    expect(await holds(ask('galera-fresh', files('f 113 /var/lib/mysql/grastate.dat\n', grastate(uuid, -1, 0))))).toBe(
      'no',
    );
    expect(await holds(ask('galera-fresh', files('f 0 /var/lib/mysql/grastate.dat\n', '', 1)))).toBe('no');
  });

  it('galera-no-foreign-data: does not hold for databases without grastate.dat', async () => {
    expect(await holds(ask('galera-no-foreign-data', files('d 4096 /var/lib/mysql/shop\n', '', 1)))).toBe('no');
    const member = files('d 4096 /var/lib/mysql/shop\nf 113 /var/lib/mysql/grastate.dat\n', grastate(zero, -1, 0));
    expect(await holds(ask('galera-no-foreign-data', member))).toBe('yes');
  });

  it('galera-safe-to-bootstrap: requires the flag, a state UUID and a seqno', async () => {
    const asked = (...state: Parameters<typeof grastate>) =>
      holds(ask('galera-safe-to-bootstrap', files('f 113 /var/lib/mysql/grastate.dat\n', grastate(...state))));
    expect(await asked(uuid, 87, 1)).toBe('yes');
    expect(await asked(uuid, 87, 0)).toBe('no');
    expect(await asked(uuid, -1, 1)).toBe('no');
    expect(await asked(zero, 87, 1)).toBe('no');
  });
});
