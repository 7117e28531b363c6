// The service of the user checks, without a cluster. test/long/user-path-faults.test.ts runs it on real services.

import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import fc from 'fast-check';
import {describe, expect, it, onTestFinished} from 'vitest';
import {programText} from '../../src/assets.ts';
import {command} from '../../src/controller/user-checks/command.ts';
import {parseHostReport, tellingLines, withoutSecrets} from '../../src/controller/user-checks/host-report.ts';
import {doubtNode, NodeRotation, parseNodeStates} from '../../src/controller/user-checks/node-rotation.ts';
import {readPassed, resultLines} from '../../src/controller/user-checks/result-files.ts';
import {isWaitNormal} from '../../src/controller/user-checks/run-job.ts';
import {parseStages, stagedProgram} from '../../src/controller/user-checks/stages.ts';
import {Standings} from '../../src/controller/user-checks/standings.ts';
import {parseUserChecks} from '../../src/probes/host/read-user-checks.ts';

function directory(): string {
  const path = mkdtempSync(join(tmpdir(), 'hpcha-user-checks-'));
  onTestFinished(() => rmSync(path, {recursive: true}));
  return path;
}

describe('a session', () => {
  async function session(profile: string, parts = 'login store slurm') {
    const home = directory();
    writeFileSync(join(home, '.profile'), profile.replaceAll('HOME', home));
    writeFileSync(join(home, 'sinfo'), '#!/bin/sh\necho "no $SBATCH_ACCOUNT"; exit 1\n', {mode: 0o755});
    const input = stagedProgram('session', [parts, 'server1', `${home}/`]);
    const {output} = await command(['env', `HOME=${home}`, 'sh', '-s'], {input, silenceMs: 30_000});
    return {home, ...parseStages(output, 'cut off')};
  }

  it("runs each stage with the login shell's settings for Slurm, and leaves an empty file", async () => {
    const {stages, environment, hasFinished, home} = await session('export SBATCH_ACCOUNT=ops SLURM_JWT=x OTHER=y');
    expect(stages.map(({name, error}) => [name, error])).toEqual([
      ...['shell', 'directory', 'home', 'write'].map((name) => [name, undefined]),
      ['sinfo', 'no ops'],
    ]);
    expect(environment.filter((each) => !each.startsWith('PATH='))).toEqual(['SBATCH_ACCOUNT=ops']);
    expect([hasFinished, statSync(join(home, '.hpcha/server1')).size]).toEqual([true, 0]);
  });

  it('fails if a login script ends the shell', async () => {
    const {stages} = await session('echo closed for today; exit 0', 'login');
    expect(stages[0].error).toMatch(/closed for today.*the login shell has exited/);
  });

  it('names the line in which a login script hangs, without its arguments', {timeout: 60_000}, async () => {
    const {stages, home} = await session('\nTOKEN=hidden; while :; do sleep 1; done', 'login');
    // bash ignores PS4 in root's environment, so the position is printed only for an ordinary user.
    const position = process.getuid() === 0 ? '' : ` in ${home}/.profile:2`;
    expect(stages[0].error).toMatch(new RegExp(`^no response within \\d+ s${position}$`));
  });

  it('is parsed whatever a command prints', () => {
    fc.assert(
      fc.property(fc.string(), (text) => {
        const output = `@hpcha 1.00 begin write\n>${text}\n@hpcha 1.25 end write 1\n@hpcha 1.30 begin sinfo\n`;
        expect(parseStages(output, 'cut off').stages).toEqual([
          {name: 'write', ms: 250, error: `>${text}`},
          {name: 'sinfo', ms: 0, error: 'cut off'},
        ]);
      }),
      {seed: 1},
    );
  });
});

it('gives up on a command that prints nothing, although its child keeps the pipe open', async () => {
  const result = await command(['sh', '-c', 'sleep 5 & wait'], {silenceMs: 100});
  expect(result).toMatchObject({hasTimedOut: true, error: 'no response within 0 s'});
});

it("authorizes a key once, drops those of removed controllers, and keeps the user's own", () => {
  const home = directory();
  const file = join(home, '.ssh/authorized_keys');
  mkdirSync(join(home, '.ssh'));
  const line = (key, host) => `restrict ssh-ed25519 ${key} hpcha-user-checks@${host}`;
  writeFileSync(file, [line('OLD', 'a'), line('B', 'b'), line('GONE', 'c'), 'ssh-rsa OWN kim@laptop'].join('\n'));
  const args = ['-c', programText('health/authorize-key.sh'), 'key', line('NEW', 'a'), 'b'];
  for (const _ of [1, 2]) execFileSync('sh', args, {env: {...process.env, HOME: home}});
  expect(readFileSync(file, 'utf8')).toBe(`${line('B', 'b')}\nssh-rsa OWN kim@laptop\n${line('NEW', 'a')}\n`);
});

describe('the choice of a node', () => {
  const take = (rotation, states) => {
    rotation.observe(states);
    const [turn] = rotation.next(states.candidates);
    rotation.take(turn);
    return `${turn.kind} ${turn.node}`;
  };

  it('leaves out nodes that are full, drained, unresponsive, powered down or in a closed partition', () => {
    const lines = ['idle|a', 'mixed|b', 'allocated|c', 'drained|d', 'idle*|e', 'idle~|f', 'planned|g', 'reserved|h'];
    const text = [...lines.map((line) => `main*|up|${line}`), 'gpu|up|idle|a,i', 'old|down|idle|j'].join('\n');
    expect(parseNodeStates(text, undefined).candidates).toEqual([
      {node: 'a', isIdle: true},
      {node: 'b', isIdle: false},
      {node: 'i', isIdle: true, partition: 'gpu'},
    ]);
  });

  it('gives every node both kinds of job in turn', () => {
    const [rotation, states] = [new NodeRotation(['run', 'srun']), parseNodeStates('main*|up|idle|n[1-2]', undefined)];
    expect([1, 2, 3, 4].map(() => take(rotation, states))).toEqual(['run n1', 'srun n2', 'srun n1', 'run n2']);
  });

  it('prefers a node that has returned or is in doubt, and asks for at most three of 10,000', () => {
    const rotation = new NodeRotation(['run']);
    take(rotation, parseNodeStates('main*|up|idle|n[1-9999]', undefined));
    const states = parseNodeStates('main*|up|idle|n[1-10000]', undefined);
    expect(take(rotation, states)).toBe('run n10000');
    doubtNode('n77');
    expect([take(rotation, states), rotation.next(states.candidates).length]).toEqual(['run n77', 3]);
  });

  it.each([
    ['Priority', false, true],
    ['QOSGrpCpuLimit', true, true],
    ['QOSGrpCpuLimit', false, false],
    ['AssocMaxJobsLimit', true, false],
  ])('a wait for %s, with busy nodes %s, is normal: %s', (reason, isBusy, expected) => {
    expect(isWaitNormal(reason, isBusy)).toBe(expected);
  });
});

describe('the results', () => {
  function record(attempts, passed = new Set()) {
    const standings = new Standings({checks: ['store'], intervalMs: 60_000}, passed);
    for (const [index, attempt] of attempts.entries())
      standings.record([{check: 'store', ms: 100, ...attempt}], index * 1000, index * 1000 + 100);
    const text = resultLines(standings.entriesOf('store')).results;
    const [result] = parseUserChecks(`/run/hpcha-user-checks/store:${text}`, attempts.length);
    return {...result, pauseMs: standings.pauseMs(attempts.length * 1000)};
  }
  const times = (count, attempt) => Array(count).fill(attempt);

  it('count failures in a row, which are repeated after 10 s', () => {
    expect(record([{error: 'a'}, {}, {error: 'b\nc'}, {error: 'b\nc'}])).toMatchObject({
      ...{failures: 2, error: 'b c', hasPassed: true, pauseMs: 10_000},
    });
  });

  it('do not hurry after one slow attempt', () => {
    expect(record([...times(5, {}), {ms: 6000}]).pauseMs).toBe(60_000);
  });

  it('do not hurry for what has never passed', () => {
    expect(record(times(3, {error: 'no'}))).toMatchObject({hasPassed: false, pauseMs: 60_000});
  });

  it.each([
    [[...times(5, {}), ...times(3, {ms: 6000})], 100],
    [[...times(5, {}), ...times(2, {ms: 6000})], undefined],
    [[...times(5, {}), ...times(3, {ms: 4000})], undefined],
    [[...times(5, {ms: 1000}), ...times(3, {ms: 6000})], undefined],
  ])('are slow only after three attempts that take 5 s and ten times the median', (attempts, usualMs) => {
    expect(record(attempts).usualMs).toBe(usualMs);
  });

  it('remember what has passed only while the rules are the same', () => {
    const text = readFileSync(new URL('../compat/user-checks-2/passed.json', import.meta.url), 'utf8');
    expect([[...readPassed('0123456789abcdef', text)], [...readPassed('other', text)]]).toEqual([
      ['login@', 'run'],
      [],
    ]);
  });
});

describe('the report of a host', () => {
  const now = Date.parse('2027-01-08T18:00:00+09:00') / 1000;
  const report = (...lines) => parseHostReport('n1', [`now\t${now}\t+0900`, ...lines].join('\n'));

  it.each([
    `${now - 60}.000000 sshd[1]: text`,
    '[2027-01-08T17:59:00.000] text',
    '[2027-01-08 08:59:00.000000 +0000] text',
    '2027-01-08 17:59:00 +0900 text',
    '2027/01/08 17:59:00 text',
    '12:M 08 Jan 2027 17:59:00.000 text',
  ])('dates the line %j', (line) => {
    expect(report(`log\tany\t${line}`).lines).toMatchObject([{ageMs: 60_000, text: expect.stringMatching(/text$/)}]);
  });

  it('selects errors and unusual lines of the time of the failure', () => {
    const lines = [
      '57:00] error: old 1',
      '57:00] started 1',
      '59:58] started 2',
      '59:58] error: old 2',
      '59:58] new',
      '59:59] error: new',
      '59:30] error: earlier',
    ];
    const all = report(...lines.map((line) => `log\tslurmd\t[2027-01-08T17:${line}`)).lines;
    const selected = tellingLines(all, {failureMs: 5000, successMs: 60_000, user: 'probe'});
    expect(selected.map(({text}) => text)).toEqual(['error: new', 'new', 'error: old 2']);
  });

  it('lists the rare kinds of change first, and hides secret values', () => {
    const {changes} = report(
      'change\tfile /etc/x\t\t=644',
      'change\tslurm StoragePass\t=a\t=b',
      'change\thostname\t=n1\t=n2',
    );
    expect(changes).toEqual([
      {host: 'n1', item: 'hostname', before: 'n1', after: 'n2'},
      {host: 'n1', item: 'slurm StoragePass', before: '•••', after: '•••'},
      {host: 'n1', item: 'file /etc/x', after: '644'},
    ]);
  });

  it('never shows a password in a URL, an option or a header', () => {
    fc.assert(
      fc.property(fc.stringMatching(/^Z[a-z0-9]{8,20}$/), (secret) => {
        for (const text of [
          `https://u:${secret}@x/`,
          `rw,password=${secret},uid=0`,
          `StoragePass = "${secret}"`,
          `Bearer ${secret}`,
        ])
          expect(withoutSecrets(text)).not.toContain(secret);
      }),
      {seed: 1},
    );
  });

  it('is parsed whatever the host sends', () => {
    const cell = fc.oneof(fc.string(), fc.constantFrom('now', 'log', 'change'));
    fc.assert(
      fc.property(fc.array(fc.array(cell)), (rows) => {
        const {changes} = parseHostReport('n1', rows.map((row) => row.join('\t')).join('\n'));
        expect(changes).toHaveLength(rows.filter(([kind]) => kind === 'change').length);
      }),
      {seed: 1},
    );
  });
});

it('output beyond the limit is an error, so that no part of a queue is taken for the whole', async () => {
  expect((await command(['head', '-c', '5000000', '/dev/zero'])).error).toBe('head printed more than 4 MB');
});
