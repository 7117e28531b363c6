// Reboots, resumes and reservations, run against stand-ins for Slurm's commands.

import {spawnSync} from 'node:child_process';
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import fc from 'fast-check';
import {describe, expect, it, onTestFinished} from 'vitest';
import {shellProgram} from '../../src/actions/command-operations.ts';
import {parseInput} from '../../src/actions/parse-input.ts';
import {planNodes} from '../../src/actions/slurm/nodes.ts';
import {formActions} from '../../src/base/text/action-forms.ts';
import {planOf, seen, withReadings} from './support/cluster.ts';
import {config, controller, healthy} from './support/healthy.ts';

/** Runs a program whose arguments start with `args(bin)`, and returns the changes that it asked scontrol for. */
function runWith(commands: Record<string, string>, name: string, args: (bin: string) => readonly string[]) {
  const bin = mkdtempSync(`${tmpdir()}/hpcha-slurm-`);
  onTestFinished(() => rmSync(bin, {recursive: true}));
  writeFileSync(`${bin}/calls`, '');
  for (const [command, body] of Object.entries(commands))
    writeFileSync(`${bin}/${command}`, `#!/bin/sh\ncd ${bin}\n${body}\n`, {mode: 0o755});
  const [program = '', ...words] = shellProgram(name, ...args(`${bin}/`));
  const {status, stdout} = spawnSync(program, words, {encoding: 'utf8'});
  return {status, stdout, calls: readFileSync(`${bin}/calls`, 'utf8').split('\n').filter(Boolean)};
}

describe('the nodes of slurm-node', () => {
  const drain = (nodes: string, file = config, nodesTotal = 1) => {
    const snapshot = {...healthy(), shared: {...healthy().shared, slurmCluster: seen({nodesTotal})}};
    return planNodes({config: file, snapshot, input: {nodes, mode: 'drain', why: 'x'}, overrides: []}).kind;
  };

  it.each(['node[001-1000000000]', 'node002', 'node001,server1', 'node[9-1]'])('%s is a usage error', (nodes) => {
    expect(() => drain(nodes)).toThrow(/unknown compute node/);
  });

  it('may be ALL, or names that only Slurm knows', () => {
    const withNodeSet = {...config, slurm: {...config.slurm, lines: ['NodeSet=big Feature=big']}};
    expect([drain('node001'), drain('ALL'), drain('big', withNodeSet), drain('gpu[1-4]', config, 5)]).toEqual(
      Array(4).fill('plan'),
    );
    expect(() => drain('gpu[1-1000000000]', config, 5)).toThrow(/more nodes than the 5/);
  });
});

describe('a reboot', () => {
  const reboot = (states: readonly string[], nodes = 'n[1-9]') => {
    const shown = states.map((state, at) => `NodeName=n${at + 1} CPUTot=2 State=${state} NextState=RESUME Reason=DOWN`);
    const scontrol = `case "$*" in
      '--oneliner show node' | '--oneliner show node n[1-9]') echo '${shown.join('\n')}';;
      reboot*) echo "$*" >>calls;;
      *) exit 1;; esac`;
    return runWith({scontrol}, 'slurm/reboot-nodes', (bin) => [`${bin}scontrol`, nodes, 'new kernel']);
  };

  it('resumes only the nodes that were in service, and keeps the reasons of the others', () => {
    const states = [
      'IDLE',
      'IDLE+DRAIN',
      'MIXED',
      'DOWN',
      'ALLOCATED+FAIL',
      'DOWN+DRAIN',
      'MIXED+DRAIN+REBOOT_REQUESTED',
    ];
    expect(reboot(states)).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/n2,n5,n6.*n4.*n7/s),
      calls: ['reboot ASAP nextstate=RESUME reason=new kernel n1,n3', 'reboot n2,n5,n6', 'reboot nextstate=DOWN n4'],
    });
  });

  it('is planned with that program, and the plan says that drained nodes stay drained', () => {
    const server1 = seen(controller({conf: {...controller().conf, reboots: true}}));
    const snapshot = withReadings(healthy(), 'slurm', {server1});
    const input = {nodes: 'node001', mode: 'reboot', why: 'new kernel'} as const;
    const {steps, mayLose} = planOf(planNodes({config, snapshot, input, overrides: []}));
    expect(steps.map(({operation}) => operation.argv)).toEqual([
      shellProgram('slurm/reboot-nodes', expect.stringMatching(/scontrol$/), 'node001', 'new kernel'),
    ]);
    expect(String(mayLose)).toContain('already drained or down stay so');
  });

  it('never sends an empty node list, which would reboot every node', () => {
    expect(reboot(['IDLE+DRAIN'], 'ALL')).toMatchObject({status: 0, calls: ['reboot n1']});
    expect(reboot([])).toMatchObject({status: 1, calls: []});
    expect(reboot(['IDLE'], 'unknown')).toMatchObject({status: 1, calls: []});
  });
});

describe('nodes whose reason says that GPUs were missing', () => {
  const reason = 'gres/gpu count reported lower than configured (0 < 2)';
  const run = (verb: string, sacctmgr: string) =>
    runWith(
      {
        sinfo: `for node in n1 n2 n3; do grep -q $node calls || echo "$node|${reason}"; done`,
        scontrol: 'echo "$*" >>calls',
        sacctmgr,
      },
      'slurm/resume-repaired',
      (bin) => [verb, bin, 'n[1-3]'],
    );
  const events = (...lines: readonly string[]): string => `echo '${lines.join('\n')}'`;

  it('stay drained if the accounting shows that a person drained them', () => {
    const sacctmgr = events(
      'n1|2026-12-01T10:00:00|root(0)|an earlier repair',
      `n1|Unknown|root(0)|${reason}`,
      'n2|Unknown|root(0)|bad fan',
      'n3|Unknown|slurm(64030)|Not responding',
    );
    expect(run('resume', sacctmgr)).toMatchObject({status: 0, calls: ['update NodeName=n1,n3 State=RESUME']});
  });

  it('need no step if a person drained all of them', () => {
    expect(run('check', events(...[1, 2, 3].map((node) => `n${node}|Unknown|kim(2001)|bad fan`))).status).toBe(0);
  });

  it('are resumed on a cluster without accounting', () => {
    const sacctmgr = 'echo "You are not running a supported accounting_storage plugin" >&2; exit 1';
    expect(run('resume', sacctmgr)).toMatchObject({status: 0, calls: ['update NodeName=n1,n2,n3 State=RESUME']});
  });

  it('stay drained while the accounting cannot be read', () => {
    const sacctmgr = 'echo "sacctmgr: error: Connection refused" >&2; exit 1';
    for (const verb of ['check', 'resume']) expect(run(verb, sacctmgr)).toMatchObject({status: 1, calls: []});
  });
});

describe('the start of a reservation', () => {
  const startOf = (start: string) =>
    `StartTime=${parseInput('slurm-reservation', formActions['slurm-reservation'].fields, {name: 'a', mode: 'create', nodes: 'n1', time: '1h', start}).start}`;

  it.each([
    ['now+2h', 'now+2hours'],
    ['now+30m', 'now+30minutes'],
    ['now + 5 min', 'now+5minutes'],
    ['now+1d', 'now+1days'],
    ['now+2w', 'now+2weeks'],
    ['now+1hour', 'now+1hours'],
    ['now+60', 'now+60'],
    ['2027-01-09 08:00', '2027-01-09T08:00'],
  ])('%s is sent as %s', (typed, sent) => {
    expect(startOf(typed)).toBe(`StartTime=${sent}`);
  });

  it('is refused with any unit that Slurm does not know', () => {
    const unit = fc.stringMatching(/^[a-z]{1,8}$/).map((letters) => `${letters}x`);
    const property = fc.property(unit, (word) => {
      expect(() => startOf(`now+2${word}`)).toThrow('--start');
    });
    fc.assert(property, {seed: 26, examples: [['months'], ['constructor']]});
  });
});
