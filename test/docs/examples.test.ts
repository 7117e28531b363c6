// Checks every YAML example and every hpcha-tui command line of the manual with the program's own parsers.

import {describe, expect, it} from 'vitest';
import {commandLineProblem, commandLines} from './support/command-lines.ts';
import {codeBlocks, readManual} from './support/pages.ts';
import {yamlProblems} from './support/yaml-examples.ts';

const pages = readManual();

describe('YAML examples', () => {
  const examples = pages.flatMap(({path, text}) =>
    codeBlocks(text)
      .filter(({language}) => language === 'yaml')
      .map(({code}) => ({path, code})),
  );

  it('extracts every YAML block of the manual, including those inside numbered steps', () => {
    const fences = pages.flatMap(({text}) => text.match(/```ya?ml/g) ?? []);
    expect(examples.length).toBe(fences.length);
    expect(examples.length).toBeGreaterThan(30);
  });

  it('loads every example without an error or a warning', () => {
    expect(examples.flatMap(({path, code}) => yamlProblems(code).map((problem) => `${path}: ${problem}`))).toEqual([]);
  });

  it.each([
    ['an unknown key', 'alerts: {channels: [{type: email, smtp_password: x}]}', /smtp_password/],
    ['a value of the wrong type', 'backup: {keep: weekly}', /backup\.keep/],
    ['an undefined variable', 'redis:\n  password: ${MISSING}', /MISSING/],
    ['a partition with an unknown node', 'slurm: {partitions: [{name: gpu, nodes: [gpu01]}]}', /gpu01/],
    ['a complete file without its VIP', 'cluster: {name: a}\nnodes: {controllers: []}', /network/],
    ['an app with an unknown key', 'title: A\nscript: "true"\nserves: http', /serves/],
  ])('reports %s', (_name, example, problem) => {
    expect(yamlProblems(example).join('\n')).toMatch(problem);
  });
});

describe('command lines', () => {
  it('accepts every command line of the manual', async () => {
    const lines = pages.flatMap(({path, text}) => commandLines(text).map((argv) => ({path, argv})));
    const problems: string[] = [];
    for (const {path, argv} of lines) {
      const problem = await commandLineProblem(argv);
      if (problem !== undefined) problems.push(`${path}: hpcha-tui ${argv.join(' ')}: ${problem}`);
    }
    expect(problems).toEqual([]);
    expect(lines.length).toBeGreaterThan(300);
  });

  it('extracts command lines from spans, pipelines and substitutions, without comments and redirections', () => {
    const markdown = [
      'Run `hpcha-tui status`, but not `apt-get purge hpcha-tui now` or `hpcha-tui node add <hosts>`.',
      '1. A step:',
      '   ```sh',
      "   bin/hpcha-tui slurm-node --nodes 'n[1-2]' \\",
      '     --why "bad disk"   # a comment',
      '   VIP=$(hpcha-tui config get network.vip)',
      '   true | hpcha-tui config sudoers > file',
      '   ```',
    ].join('\n');
    expect(commandLines(markdown)).toEqual([
      ['slurm-node', '--nodes', 'n[1-2]', '--why', 'bad disk'],
      ['config', 'get', 'network.vip'],
      ['config', 'sudoers'],
      ['status'],
    ]);
  });

  it.each([
    ['an unknown command', 'rollback'],
    ['an unknown subcommand', 'config verify'],
    ['an unknown option', 'status --jsno'],
    ['an option without its value', 'failover-vip --to'],
    ['a missing argument', 'node add'],
    ['a surplus argument', 'stop redis'],
    ['a missing required option', 'slurm-job --mode hold'],
    ['an invalid choice', 'slurm-job --job 1 --mode freeze'],
    ['an unknown lab option', 'lab down --force'],
  ])('rejects %s', async (_name, line) => {
    expect(await commandLineProblem(line.split(' '))).toBeDefined();
  });

  it('does not run the command, so a missing configuration file goes unnoticed', async () => {
    expect(await commandLineProblem(['config', 'check', '--config', '/nonexistent.yaml'])).toBeUndefined();
  });
});
