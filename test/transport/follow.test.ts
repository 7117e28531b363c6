// Following a command: each line arrives once, the command restarts when it stops, and a flood is throttled.

import {existsSync, mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, describe, expect, it, onTestFinished, vi} from 'vitest';
import type {ReadCommand} from '../../src/base/core/read-command.ts';
import {processStart} from '../../src/engine/runner/record/run-meta.ts';
import {followCommand} from '../../src/engine/transport/follow.ts';
import type {StreamState} from '../../src/engine/transport/host.ts';
import {LocalLink} from '../../src/engine/transport/local-link.ts';
import {RootAccess} from '../../src/engine/transport/root-rights.ts';
import {SudoPasswords} from '../../src/engine/transport/sudo-passwords.ts';

const link = new LocalLink('server1', '10.0.0.1');
const way = {link, rights: new RootAccess(link, 'none', new SudoPasswords(undefined))};
const abort = {now: new AbortController()};

afterEach(() => {
  abort.now.abort();
  abort.now = new AbortController();
});

function follow(script: string, ...words: readonly string[]) {
  const look: ReadCommand = {
    name: 'test',
    argv: ['sh', '-c', script, 'sh', ...words],
    privileged: false,
    timeoutMs: 1000,
  };
  const lines: string[] = [];
  const states: StreamState[] = [];
  const times: number[] = [];
  const sink = {
    onLine: (line: string) => {
      lines.push(line);
      times.push(performance.now());
    },
    onState: (state: StreamState) => void states.push(state),
  };
  followCommand(way, look, sink, abort.now.signal);
  return {lines, states, times};
}

const within = {timeout: 8000, interval: 20};

describe('a followed command', () => {
  it('gives its lines, clean, and says that it is open', async () => {
    const {lines, states} = follow('printf "one\\n\\033[31mtwo\\n"; sleep 60');
    await vi.waitFor(() => expect(lines).toEqual(['one', 'two']), within);
    expect(states).toEqual([{kind: 'open'}]);
  });

  it('that exits is lost whatever its exit code, and is restarted', async () => {
    const {lines, states} = follow('echo line; exit 0');
    await vi.waitFor(() => expect(lines.length).toBeGreaterThan(1), within);
    expect(states.slice(0, 3)).toMatchObject([{kind: 'open'}, {kind: 'lost', retryMs: 500}, {kind: 'open'}]);
  });

  it('says why it is lost', async () => {
    const {states} = follow('echo "no journal files were found" >&2; exit 1');
    await vi.waitFor(() => expect(states[1]).toMatchObject({kind: 'lost'}), within);
    const lost = states[1];
    expect(String(lost?.kind === 'lost' ? lost.error.what : '')).toContain('no journal files were found');
  });

  it('is killed when the caller stops following, even if it never writes', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'hpcha-follow-'));
    onTestFinished(() => rmSync(directory, {recursive: true, force: true}));
    const file = join(directory, 'pid');
    follow('echo $$ > "$1"; exec sleep 300', file);
    await vi.waitFor(() => expect(existsSync(file) && readFileSync(file, 'utf8').trim()).toMatch(/^\d+$/), within);
    const pid = Number(readFileSync(file, 'utf8'));
    abort.now.abort();
    // A zombie has ended; when it is reaped is up to the machine's init.
    await vi.waitFor(async () => expect(await processStart(pid)).toBeNull(), within);
  });

  it('that floods is throttled without losing a line', async () => {
    const {lines, times} = follow('seq 100000; sleep 60');
    await vi.waitFor(() => expect(lines.length).toBe(100_000), {timeout: 15_000, interval: 50});
    expect(lines.every((line, index) => line === String(index + 1))).toBe(true);
    // 588 KiB in pieces of at most 64 KiB, with the rest of a tick between them.
    expect((times.at(-1) ?? 0) - (times[0] ?? 0)).toBeGreaterThan(500);
  });
});
