// Each kind of operation inspects the host, shows what differs and changes nothing else.

import {describe, expect, it} from 'vitest';
import {HpchaError} from '../../src/base/core/error.ts';
import type {Operation} from '../../src/base/core/operation.ts';
import {applyOperation, inspectOperation} from '../../src/engine/runner/operations/registry.ts';
import {makePermit} from '../../src/engine/runner/permit.ts';
import {FakeCluster, never} from './fake-cluster.ts';
import type {FakeHost} from './fake-host.ts';

const owner = {mode: '0644', owner: 'root', group: 'root'};

function one(): {cluster: FakeCluster; host: FakeHost} {
  const cluster = new FakeCluster('a');
  return {cluster, host: cluster.host('a')};
}

function looking(cluster: FakeCluster) {
  return {inspector: cluster.host('a').connection().inspector, secrets: cluster.secrets};
}

function acting(cluster: FakeCluster) {
  const {writer} = cluster.host('a').connection();
  return {...looking(cluster), writer, permit: makePermit('t', 'h'), timeoutMs: 5_000, progress: () => undefined};
}

/** Applies and looks again: every operation must then find nothing to do. */
async function converge(cluster: FakeCluster, operation: Operation): Promise<void> {
  await applyOperation(operation, acting(cluster), never);
  expect(await inspectOperation(operation, looking(cluster), never)).toEqual({needed: false});
}

describe('file', () => {
  const wanted: Operation = {kind: 'file', path: '/x', content: ['a\n'], ...owner};

  it('is needed when bytes, mode or owner differ, and then not any more', async () => {
    const {cluster, host} = one();
    for (const there of [
      {content: 'b\n', ...owner},
      {content: 'a\n', ...owner, mode: '600'},
      {content: 'a\n', ...owner, group: 'mysql'},
    ]) {
      host.files.set('/x', there);
      expect(await inspectOperation(wanted, looking(cluster), never)).toMatchObject({needed: true});
      await converge(cluster, wanted);
    }
  });

  it('takes 644 and 0644 for the same mode', async () => {
    const {cluster, host} = one();
    host.files.set('/x', {content: 'a\n', ...owner, mode: '644'});
    expect(await inspectOperation(wanted, looking(cluster), never)).toEqual({needed: false});
  });

  it('that is only seeded is left alone once it is there', async () => {
    const {cluster, host} = one();
    host.files.set('/x', {content: 'rewritten by its daemon\n', ...owner});
    expect(await inspectOperation({...wanted, seed: true}, looking(cluster), never)).toEqual({needed: false});
  });

  it('says that a secret changes without showing the old or the new one', async () => {
    const {cluster, host} = one();
    host.files.set('/x', {content: 'password=old-one\n', ...owner});
    const operation: Operation = {...wanted, content: ['password=', {secret: 'redis.password'}, '\n']};
    const {diff} = await inspectOperation(operation, looking(cluster), never);
    expect(diff).toBe('/x: only a secret value changes (•••)\n');
  });

  it('hides the old lines of a file that contains secrets', async () => {
    const {cluster, host} = one();
    host.files.set('/x', {content: 'user default on >s3cret-old\nkeep\n', ...owner});
    const operation: Operation = {...wanted, content: ['keep\nrequirepass ', {secret: 'redis.password'}, '\n']};
    const {diff} = await inspectOperation(operation, looking(cluster), never);
    expect(diff).not.toContain('s3cret-old');
    expect(diff).toContain(' keep');
  });

  it('hides passwords in an old file also where the new one has none', async () => {
    const {cluster, host} = one();
    host.files.set('/x', {content: 'wsrep_sst_auth=root:s3cret\nuser=mysql\n', ...owner});
    const {diff} = await inspectOperation(wanted, looking(cluster), never);
    expect(diff).not.toContain('s3cret');
    expect(diff).toContain('-user=mysql');
  });
});

describe('files', () => {
  const wanted: Operation = {
    kind: 'files',
    files: ['/a', '/b', '/c'].map((path) => ({path, content: [`${path}\n`], ...owner, marks: [`mark${path}`, 'all']})),
  };

  it('writes those that differ in one go, and leaves the others alone', async () => {
    const {cluster, host} = one();
    host.files.set('/b', {content: '/b\n', ...owner});
    host.files.set('/c', {content: 'other\n', ...owner});
    const {diff, marks} = await inspectOperation(wanted, looking(cluster), never);
    expect(marks).toEqual(['mark/a', 'all', 'mark/c']);
    expect(diff).toContain('+/a');
    expect(diff).toContain('-other');
    expect(diff).not.toContain('/b');
    await converge(cluster, wanted);
    expect(host.writes).toEqual(['write /a /c']);
  });

  it('has systemd read its units once, however many there are', async () => {
    const {cluster, host} = one();
    const paths = ['/etc/systemd/system/a.service', '/etc/systemd/system/b.socket'];
    await converge(cluster, {kind: 'files', files: paths.map((path) => ({path, content: ['x'], ...owner, marks: []}))});
    expect(host.writes).toEqual([`write ${paths.join(' ')}`, 'systemctl daemon-reload']);
  });
});

describe('block', () => {
  const wanted: Operation = {kind: 'block', path: '/etc/hosts', name: 'cluster', content: ['10.0.0.1 a\n']};

  it('replaces its own lines and leaves every other byte as it is', async () => {
    const {cluster, host} = one();
    const rest = '127.0.0.1 localhost\n# BEGIN hpcha cluster\n10.9.9.9 old\n# END hpcha cluster\n::1 ip6\n';
    host.files.set('/etc/hosts', {content: rest, mode: '0640', owner: 'root', group: 'adm'});
    await converge(cluster, wanted);
    expect(host.files.get('/etc/hosts')).toMatchObject({
      content: '127.0.0.1 localhost\n# BEGIN hpcha cluster\n10.0.0.1 a\n# END hpcha cluster\n::1 ip6\n',
      mode: '0640',
      group: 'adm',
    });
  });

  it('finds its markers after an editor wrote CRLF, and touches no block without an end', async () => {
    const {cluster, host} = one();
    host.files.set('/etc/hosts', {content: 'x\r\n# BEGIN hpcha cluster\r\nold\r\n# END hpcha cluster\r\n', ...owner});
    await converge(cluster, wanted);
    expect(host.files.get('/etc/hosts')?.content).toBe('x\r\n# BEGIN hpcha cluster\n10.0.0.1 a\n# END hpcha cluster\n');
    host.files.set('/etc/hosts', {content: '# BEGIN hpcha cluster\nold\n', ...owner});
    await expect(converge(cluster, wanted)).rejects.toThrow();
    expect(host.files.get('/etc/hosts')?.content).toBe('# BEGIN hpcha cluster\nold\n');
  });

  it('is added to a file that does not end with a newline', async () => {
    const {cluster, host} = one();
    host.files.set('/etc/hosts', {content: '127.0.0.1 localhost', ...owner});
    await converge(cluster, wanted);
    expect(host.files.get('/etc/hosts')?.content).toMatch(/^127\.0\.0\.1 localhost\n# BEGIN hpcha cluster\n/);
  });

  it('does not take a block of a similar name for its own', async () => {
    const {cluster, host} = one();
    const other = '# BEGIN hpcha cluster-old\nx\n# END hpcha cluster-old\n';
    host.files.set('/etc/hosts', {content: other, ...owner});
    await converge(cluster, wanted);
    expect(host.files.get('/etc/hosts')?.content.startsWith(other)).toBe(true);
  });
});

describe('line', () => {
  const wanted = {kind: 'line', path: '/g', match: '^safe_to_bootstrap:', line: 'safe_to_bootstrap: 1'} as const;

  it('changes that line and no other', async () => {
    const {cluster, host} = one();
    host.files.set('/g', {content: '# GALERA\nseqno: -1\nsafe_to_bootstrap: 0\n', ...owner});
    await converge(cluster, {...wanted, append: false});
    expect(host.files.get('/g')?.content).toBe('# GALERA\nseqno: -1\nsafe_to_bootstrap: 1\n');
  });

  it('is refused where the file has no such line and none may be added', async () => {
    const {cluster, host} = one();
    host.files.set('/g', {content: 'x\n', ...owner});
    const look = inspectOperation({...wanted, append: false}, looking(cluster), never);
    await expect(look).rejects.toMatchObject({code: 'missing'});
    await converge(cluster, {...wanted, append: true});
  });
});

describe('package', () => {
  it('installs what is missing and only that', async () => {
    const {cluster, host} = one();
    host.packages.add('munge');
    const wanted: Operation = {kind: 'package', names: ['munge', 'slurmctld']};
    expect(await inspectOperation(wanted, looking(cluster), never)).toEqual({
      ...{needed: true, diff: 'install slurmctld\n'},
    });
    await converge(cluster, wanted);
  });

  it('rejects a package name that contains shell syntax', async () => {
    const {cluster} = one();
    const wanted: Operation = {kind: 'package', names: ['munge; rm -rf /']};
    await expect(inspectOperation(wanted, looking(cluster), never)).rejects.toMatchObject({code: 'bug'});
  });
});

describe('unit', () => {
  it('unmasks, enables and starts in that order, each only where it is needed', async () => {
    const {cluster, host} = one();
    Object.assign(host.unit('x'), {file: 'masked'});
    const wanted: Operation = {kind: 'unit', unit: 'x', state: 'started', enabled: true, masked: false};
    await converge(cluster, wanted);
    expect(host.writes).toEqual([
      ...[
        'systemctl --no-reload --runtime unmask x',
        'systemctl --no-reload unmask x',
        'env SYSTEMD_OFFLINE=1 systemctl enable x',
        'systemctl daemon-reload',
        'systemctl start x',
        'sync -f /etc/systemd/system',
      ],
    ]);
  });

  it.each(['enabled', 'disabled', 'masked'])(
    'reloads systemd once before it starts an edited unit that is %s',
    async (file) => {
      const {cluster, host} = one();
      Object.assign(host.unit('x'), {file});
      host.editedUnits.add('x');
      await converge(cluster, {kind: 'unit', unit: 'x', state: 'started', enabled: true, masked: false});
      expect(host.writes.filter((write) => /daemon-reload|start/.test(write))).toEqual([
        'systemctl daemon-reload',
        'systemctl start x',
      ]);
    },
  );

  it('treats a failed unit as stopped, and an activating one as not started', async () => {
    const {cluster, host} = one();
    host.unit('x').active = 'failed';
    const stopped: Operation = {kind: 'unit', unit: 'x', state: 'stopped'};
    expect(await inspectOperation(stopped, looking(cluster), never)).toEqual({needed: false});
    host.unit('x').active = 'activating';
    const started: Operation = {kind: 'unit', unit: 'x', state: 'started'};
    expect(await inspectOperation(started, looking(cluster), never)).toMatchObject({needed: true});
  });

  it('starts a target again for a member that does not run, and says which', async () => {
    const {cluster, host} = one();
    host.wants.set('all.target', ['a', 'b']);
    const wanted: Operation = {kind: 'unit', unit: 'all.target', members: ['a', 'b'], state: 'started', clears: ['m']};
    expect(await applyOperation(wanted, acting(cluster), never)).toEqual({clears: ['m']});
    host.unit('b').active = 'failed';
    expect(await inspectOperation(wanted, looking(cluster), never)).toEqual({
      ...{needed: true, diff: 'all.target: start (b)\n'},
    });
    // The one that ran on has not read what the pending restart is for: the mark stays.
    expect(await applyOperation(wanted, acting(cluster), never)).toEqual({});
    expect(await inspectOperation(wanted, looking(cluster), never)).toEqual({needed: false});
  });
});

describe('restart', () => {
  it('starts a member of a target once more that the restart left failed, and no other', async () => {
    const {cluster, host} = one();
    host.marks.add('m');
    Object.assign(host.unit('a'), {active: 'failed'});
    Object.assign(host.unit('b'), {active: 'inactive'});
    const members = ['a', 'b', 'c'];
    const wanted: Operation = {kind: 'restart', unit: 'all.target', members, mark: 'm', how: 'restart'};
    expect(await applyOperation(wanted, acting(cluster), never)).toEqual({clears: ['m']});
    expect(host.writes).toEqual(['systemctl try-restart all.target', 'systemctl start a']);
  });
});

describe('directory', () => {
  const wanted: Operation = {kind: 'directory', path: '/home', ...owner, mode: '0755', immutableWhenUnmounted: true};

  it('is refused as a mount point while it contains files, and names them', async () => {
    const {cluster, host} = one();
    host.directories.set('/home', '755|root|root|no|alice bob ');
    await expect(inspectOperation(wanted, looking(cluster), never)).rejects.toMatchObject({
      ...{
        code: 'refused',
        what: expect.stringContaining('/home is not empty; mounting there would hide alice bob'),
        hint: expect.stringContaining('move'),
      },
    });
    // Not where nothing will be mounted, nor where it was a mount point before.
    const {immutableWhenUnmounted: _, ...plain} = wanted;
    expect(await inspectOperation(plain, looking(cluster), never)).toEqual({needed: false});
    host.directories.set('/home', '755|root|root|yes|alice');
    expect(await inspectOperation(wanted, looking(cluster), never)).toEqual({needed: false});
    host.directories.set('/home', '755|root|root|no|');
    await converge(cluster, wanted);
  });
});

describe('mount', () => {
  const wanted: Operation = {
    ...{kind: 'mount', path: '/m', source: 'localhost:/v', fstype: 'glusterfs', options: 'defaults'},
    servers: ['server1', '10.0.0.101'],
  };

  it('of the same volume by any server of the cluster stays; a volume of that name from elsewhere is refused', async () => {
    const {cluster, host} = one();
    host.files.set('/etc/fstab', {content: 'localhost:/v /m glusterfs defaults 0 0\n', ...owner});
    const look = (source: string) => {
      host.commands.set('findmnt', () => ({exitCode: 0, stdout: `${source} fuse.glusterfs\n`}));
      return inspectOperation(wanted, looking(cluster), never);
    };
    for (const source of ['localhost:/v', 'server1:/v', '10.0.0.101:v'])
      expect(await look(source)).toEqual({needed: false});
    for (const source of ['old1:/v', 'server1:/w', '/dev/sda1'])
      await expect(look(source)).rejects.toMatchObject({code: 'refused', what: expect.stringContaining(source)});
  });

  it('reloads systemd even if the fstab line exists, because an earlier run may have died after writing it', async () => {
    const {cluster, host} = one();
    host.files.set('/etc/fstab', {content: 'localhost:/v /m glusterfs defaults 0 0\n', ...owner});
    host.commands.set('findmnt', () => ({exitCode: 1}));
    await applyOperation(wanted, acting(cluster), never);
    expect(host.writes).toEqual(['systemctl daemon-reload', 'hpcha-mount /m']);
  });

  it('through a symbolic link is refused, with the resolved path as the hint', async () => {
    const {cluster, host} = one();
    host.commands.set('findmnt', () => ({exitCode: 1}));
    host.commands.set('realpath', () => ({exitCode: 0, stdout: '/srv/m\n'}));
    await expect(inspectOperation(wanted, looking(cluster), never)).rejects.toMatchObject({
      ...{code: 'refused', hint: 'use /srv/m as the mount point'},
    });
    host.commands.set('realpath', () => ({exitCode: 0, stdout: '/m\n'}));
    expect(await inspectOperation(wanted, looking(cluster), never)).toMatchObject({needed: true});
  });

  it('keeps one fstab line across runs, whatever the mount point is called', async () => {
    const {cluster, host} = one();
    const odd: Operation = {...wanted, path: '/mnt/my data#1'};
    host.commands.set('findmnt', () => ({exitCode: 0, stdout: 'localhost:/v fuse.glusterfs\n'}));
    await converge(cluster, odd);
    expect(await inspectOperation(odd, looking(cluster), never)).toEqual({needed: false});
    expect(host.files.get('/etc/fstab')?.content).toBe('localhost:/v /mnt/my\\040data\\0431 glusterfs defaults 0 0\n');
  });

  it('keeps the options that the site added, but not those that decide when the volume is mounted', async () => {
    const {cluster, host} = one();
    const content =
      'server1:/v /m glusterfs noauto,acl,x-systemd.automount,backupvolfile-server=old,log-level=ERROR 0 0\n';
    host.files.set('/etc/fstab', {content, ...owner});
    host.commands.set('findmnt', () => ({exitCode: 0, stdout: 'localhost:/v fuse.glusterfs\n'}));
    await converge(cluster, wanted);
    expect(host.files.get('/etc/fstab')?.content).toBe('localhost:/v /m glusterfs defaults,acl,log-level=ERROR 0 0\n');
  });

  it('replaces the line of its mount point even if that has a trailing slash', async () => {
    const {cluster, host} = one();
    host.files.set('/etc/fstab', {content: 'localhost:/v /m/ glusterfs defaults 0 0\n', ...owner});
    host.commands.set('findmnt', () => ({exitCode: 0, stdout: 'localhost:/v fuse.glusterfs\n'}));
    await converge(cluster, wanted);
    expect(host.files.get('/etc/fstab')?.content).toBe('localhost:/v /m glusterfs defaults 0 0\n');
  });
});

describe('sql', () => {
  it('compares rows as tabs and newlines, and never shows a secret of its statements', async () => {
    const {cluster, host} = one();
    const operation: Operation = {
      kind: 'sql',
      look: {query: ['SELECT 1'], expect: ['a\tNULL\nb\t2']},
      statements: [['SET PASSWORD = ', {secret: 'redis.password', form: 'mysql-native'}]],
    };
    expect(await inspectOperation(operation, looking(cluster), never)).toEqual({
      ...{needed: true, diff: 'sql: SET PASSWORD = •••\n'},
    });
    host.sqlRows = [
      {x: 'a', y: null},
      {x: 'b', y: '2'},
    ];
    expect(await inspectOperation(operation, looking(cluster), never)).toEqual({needed: false});
  });
});

describe('redis', () => {
  it('looks up the id of a cluster node, and does not take a failed one', async () => {
    const {cluster, host} = one();
    const nodes = ['dead1 10.0.0.2:6379@16379 master,fail', 'beef2 10.0.0.2:6379@16379,server2 master'].join('\n');
    host.redisReplies.set('CLUSTER NODES', nodes);
    const operation: Operation = {
      kind: 'redis',
      port: 6380,
      look: {command: ['ROLE'], matches: '^slave'},
      commands: [['CLUSTER', 'REPLICATE', {nodeIdOf: '10.0.0.2:6379'}]],
    };
    await applyOperation(operation, acting(cluster), never);
    expect(host.writes).toEqual(['redis CLUSTER REPLICATE beef2']);
  });
});

describe('exec', () => {
  const wanted: Operation = {
    kind: 'exec',
    argv: ['gluster', 'peer', 'probe', 'b'],
    stdin: [{secret: 'redis.password'}],
    unless: {argv: ['look'], expect: {kind: 'stdout-is', text: 'joined'}},
  };

  it('is skipped only if the output of its unless command matches exactly', async () => {
    const {cluster, host} = one();
    host.commands.set('look', () => ({exitCode: 0, stdout: 'joined\n'}));
    expect(await inspectOperation(wanted, looking(cluster), never)).toEqual({needed: false});
    host.commands.set('look', () => ({exitCode: 1, stdout: 'joined\n'}));
    expect(await inspectOperation(wanted, looking(cluster), never)).toMatchObject({needed: true});
  });

  it('gets secrets by stdin, never by argv', async () => {
    const {cluster, host} = one();
    await applyOperation(wanted, acting(cluster), never);
    expect(host.stdins).toEqual(['hunter2-secret']);
    expect(host.writes.join('\n')).not.toContain('hunter2');
  });

  it('fails with the output of the command', async () => {
    const {cluster, host} = one();
    host.commands.set('gluster', () => ({exitCode: 1, stderr: 'peer probe: failed: no route'}));
    const act = applyOperation(wanted, acting(cluster), never);
    await expect(act).rejects.toMatchObject({code: 'command', what: expect.stringContaining('no route')});
  });
});

describe('verify', () => {
  it('reports once, and not as an error, that a replica skipped a write', async () => {
    const {cluster, host} = one();
    host.beforeWrite = async () => {
      const what = "Redis on port 6379 returned an error: READONLY You can't write against a read only replica.";
      throw new HpchaError({code: 'command', where: 'a', what});
    };
    const commands = [
      ['INCR', 'k'],
      ['EXPIRE', 'k', '300'],
    ];
    const operation: Operation = {
      kind: 'verify',
      act: {via: 'redis', port: 6379, commands, tolerates: 'READONLY|MOVED'},
    };
    const done = await applyOperation(operation, acting(cluster), never);
    expect(done).toEqual({saw: 'skipped: another instance accepts this write (READONLY)'});
    const strict: Operation = {kind: 'verify', act: {via: 'redis', port: 6379, commands, tolerates: 'MOVED'}};
    await expect(applyOperation(strict, acting(cluster), never)).rejects.toThrow('READONLY');
  });
});
