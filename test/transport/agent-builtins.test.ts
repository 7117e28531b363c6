// Each built-in of the probe agent returns exactly what the real command would, or leaves the request to it.

import {execFileSync, spawn} from 'node:child_process';
import {chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {afterAll, describe, expect, it} from 'vitest';
import type {Argv} from '../../src/base/core/argv.ts';
import type {ReadCommand} from '../../src/base/core/read-command.ts';
import type {ReadResult} from '../../src/engine/transport/host.ts';
import type {Link} from '../../src/engine/transport/link.ts';
import {LocalLink} from '../../src/engine/transport/local-link.ts';
import {Reads} from '../../src/engine/transport/read-commands.ts';
import {RootAccess} from '../../src/engine/transport/root-rights.ts';
import {SudoPasswords} from '../../src/engine/transport/sudo-passwords.ts';

const never = new AbortController().signal;
// /tmp may be a separate filesystem, on which the agent would start the real command anyway.
mkdirSync('.cache', {recursive: true});
const dir = mkdtempSync(join(process.cwd(), '.cache', 'agent-'));
const at = (name: string): string => join(dir, name);

mkdirSync(at('tree/deep'), {recursive: true});
writeFileSync(at('tree/info'), 'type=2\nstatus=1\nserver.keepalive-time=2\n');
writeFileSync(at('tree/deep/info'), 'no newline at the end');
writeFileSync(at('tree/deep/other'), 'type=3\n');
writeFileSync(at('empty'), '');
writeFileSync(at('lines'), Array.from({length: 30}, (_unused, index) => `line ${index}\n`).join(''));
writeFileSync(at('binary'), 'a\0b\n');
writeFileSync(at('conf'), '  ClusterName = alpha\n#SlurmctldHost=x\nSlurmctldHost=server1(10.0.0.1)\r\n');
symlinkSync('lines', at('link'));
symlinkSync('tree', at('linked-tree'));
symlinkSync('nowhere', at('dangling'));
symlinkSync('../lines', at('tree/up'));
utimesSync(at('empty'), 1_700_000_000, 1_700_000_000);
chmodSync(at('conf'), 0o600);

/** Reads as over SSH, but with the agent running locally. */
function asking(path?: string, around: readonly string[] = []): Reads {
  const local = new LocalLink('server1', '127.0.0.1');
  const [perl] = execFileSync('which', ['perl'], {encoding: 'utf8'}).trim().split('\n');
  const worded = (argv: Argv): Argv => {
    if (path === undefined) return argv;
    const words = argv.map((word) =>
      word.startsWith('PATH=') ? `PATH=${path}` : word === 'perl' ? (perl ?? '') : word,
    );
    const [program = 'env', ...rest] = [...around, 'env', ...words.slice(1)];
    return [program, ...rest];
  };
  const link: Link = {
    host: 'server1',
    address: '127.0.0.1',
    batchesReads: true,
    user: 'root',
    exec: (request, signal) => local.exec({...request, argv: worded(request.argv)}, signal),
    openStream: (target, signal) => local.openStream(target, signal),
    close: () => local.close(),
  };
  return new Reads(link, new RootAccess(link, 'none', new SudoPasswords(undefined)));
}
const looks = asking();
/** With an empty PATH no program can be started, so only built-ins succeed. */
const alone = asking('/nonexistent');

const look = (argv: Argv): ReadCommand => ({
  name: 'x',
  argv,
  privileged: true,
  timeoutMs: 5000,
  acceptedExitCodes: [0, 1, 2],
});

async function ask(argv: Argv, of: Reads = looks): Promise<string> {
  const [result] = await of.all([look(argv)], never);
  return said(result);
}

function said(result: ReadResult | undefined): string {
  if (result?.kind !== 'output') return `${result?.error.code}`;
  return `${result.output.exitCode}\n${result.output.stdout}\n${result.output.stderr}`;
}

/** `env` has no built-in, so the real command runs. */
const started = (argv: Argv): Promise<string> => ask(['env', ...argv]);

const named = (all: readonly Argv[]): [string, Argv][] => all.map((argv) => [argv.join(' ').replaceAll(dir, ''), argv]);
const sorted = (text: string): string => text.split('\n').sort().join('\n');

afterAll(() => rmSync(dir, {recursive: true}));

describe('the built-ins of the agent', () => {
  const exact: readonly Argv[] = [
    ['cat', at('lines')],
    ['cat', at('link')],
    ['cat', at('missing')],
    ['cat', at('tree')],
    ['cat', at('dangling')],
    ['tail', '-n', '5', at('lines')],
    ['tail', '-n', '200', at('lines')],
    ['tail', '-n', '3', at('tree/deep/info')],
    ['tail', '-n', '5', at('empty')],
    ['tail', '-n', '5', at('missing')],
    ['stat', '-c', '%Y %n', at('empty'), at('missing')],
    ['stat', '-c', '%Y %n', at('link')],
    ['sha256sum', at('lines')],
    ['sha256sum', at('missing')],
    ['id', '-un'],
    ['grep', '-Hs', '', at('lines'), at('missing'), at('empty')],
    ['grep', '-H', '', at('lines'), at('missing')],
    ['grep', '-Hs', '^type', at('tree/info')],
    ['grep', '-Hs', '^nothing', at('tree/info')],
    ['grep', '-Hs', '', at('binary')],
    ['grep', '-Hs', '', at('tree')],
    ['grep', '-Hs', '', at('link'), at('dangling')],
    ['grep', '-iE', '^[[:space:]]*(clustername|slurmctldhost)[[:space:]]*=', at('conf')],
    ['grep', '-iE', '^[[:space:]]*(x|y)$', at('conf')],
    ['grep', '-iE', '(', at('conf')],
    ['grep', '-c', 'line', at('lines')],
    ['systemctl', 'show', '--property=Nonsense', '--', 'x.service'],
    ['find', at('missing'), '-maxdepth', '1', '-printf', '%y %s %p\\n'],
    ['find', at('lines'), '-newer', at('empty'), '-printf', '%p\\n'],
  ];
  it.each(named(exact))('%s', async (_name, words) => {
    expect(await ask(words)).toBe(await started(words));
  });

  const unordered: readonly Argv[] = [
    ['grep', '-rHs', '', at('tree')],
    ['grep', '-rH', '', at('tree'), at('missing')],
    ['grep', '-rHs', '', at('tree'), at('lines')],
    ['grep', '-rhsE', '^(type|line 1)', at('tree'), at('lines'), at('missing')],
    ['grep', '-rHsE', '--include=info', '^(type|status|[a-z]+\\.[a-z.-]+)=', at('tree')],
    ['find', at('tree'), '-maxdepth', '1', '-printf', '%y %s %p\\n'],
    ['find', '-H', at('linked-tree'), at('dangling'), at('missing'), '-maxdepth', '1', '-printf', '%y %s %p\\n'],
    ['find', at('tree'), at('missing'), '-maxdepth', '2', '-type', 'f', '-printf', '%p\\n'],
  ];
  it.each(named(unordered))('%s, in any order', async (_name, words) => {
    expect(sorted(await ask(words))).toBe(sorted(await started(words)));
  });

  it('date returns the current time', async () => {
    const before = Date.now();
    const seconds = Number((await ask(['date', '+%s.%N'])).split('\n')[1]);
    expect(seconds * 1000).toBeGreaterThanOrEqual(before - 1);
    expect(seconds * 1000).toBeLessThanOrEqual(Date.now() + 1);
  });

  it('processes are those that pgrep and ps list', async () => {
    const child = spawn('sleep', ['60'], {stdio: 'ignore'});
    try {
      const list = ['pgrep', '-l', '-x', 'sleep|no-such-process'] as const;
      // On a busy host, the process has its name some time before it has its arguments.
      const table = () => ask(['ps', '-C', 'sleep', '-o', 'stat=,comm=,args=']);
      await expect.poll(table, {timeout: 30_000}).toMatch(/^[RSD] sleep sleep 60$/m);
      expect(await ask(list)).toContain(`${child.pid} sleep\n`);
    } finally {
      child.kill();
    }
    const none = ['pgrep', '-l', '-x', 'no-such-process'] as const;
    expect(await ask(none)).toBe(await started(none));
  });

  it('start no program', async () => {
    const own: readonly Argv[] = [
      ['cat', at('link')],
      ['tail', '-n', '200', at('lines')],
      ['stat', '-c', '%Y %n', at('empty')],
      ['date', '+%s.%N'],
      ['id', '-un'],
      ['sha256sum', at('lines')],
      ['grep', '-rHs', '', at('tree'), at('missing')],
      ['grep', '-iE', '^SlurmctldHost', at('conf')],
      ['find', at('tree'), '-maxdepth', '2', '-type', 'f', '-printf', '%p\\n'],
      ['find', '-H', at('linked-tree'), '-maxdepth', '1', '-printf', '%y %s %p\\n'],
      ['pgrep', '-l', '-x', 'no-such-process'],
      ['ps', '-C', 'no-such-process', '-o', 'stat=,comm=,args='],
    ];
    for (const argv of own) expect(await ask(argv, alone), argv.join(' ')).toMatch(/^[012]\n/);
    expect(await ask(['env', 'true'], alone)).toBe('missing');
  });

  it.runIf(process.getuid?.() === 0)(
    'start none either where systemd has made /etc a mount of its own, of the same filesystem',
    async () => {
      const hardened = ['unshare', '-m', 'sh', '-c', `mount --bind ${dir} ${dir} && exec "$@"`, 'sh'];
      const looks = asking('/nonexistent', hardened);
      expect(await ask(['cat', at('link')], looks)).toMatch(/^0\nline 0\n/);
      expect(await ask(['cat', at('missing')], looks)).toMatch(/^1\n\ncat: .*: No such file or directory/);
      expect(await ask(['sha256sum', at('lines')], looks)).toMatch(/^0\n[0-9a-f]{64} /);
    },
  );
});
