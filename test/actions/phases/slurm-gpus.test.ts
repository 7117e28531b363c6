// Phase 4 lets a node's slurmd validate `gpu_devices` before it writes gres.conf. A script stands in for slurmd.

import {spawnSync} from 'node:child_process';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {expect, it, onTestFinished} from 'vitest';
import {slurmPhase} from '../../../src/actions/slurm/deploy.ts';
import {bareSnapshot, configOf} from '../support/cluster.ts';
import {fileOn, partOf} from '../support/parts.ts';

const gresConf = '/etc/slurm/gres.conf';

function stepsFor(gpu_devices: string) {
  const {controllers} = configOf().nodes;
  const compute_nodes = [
    {hostname: 'gpu1', ip_address: '10.0.0.201', cpus: 2, memory: 1000, gres: 'gpu:1', gpu_devices},
  ];
  const config = configOf(3, {slurm: {db_password: 'p'}, nodes: {controllers, compute_nodes}});
  return partOf(slurmPhase.plan(bareSnapshot(config), config)).steps.filter(({on}) => on === 'gpu1');
}

/** Runs the step that precedes the writing of gres.conf, with a slurmd that prints `detected` and exits with 0. */
function validate(gpuDevices: string, detected: string) {
  const steps = stepsFor(gpuDevices);
  const {operation} = steps[steps.findIndex((step) => step.operation.path === gresConf) - 1];
  expect(operation).toMatchObject({kind: 'verify', act: {stdin: expect.stringContaining(`AutoDetect=${gpuDevices}`)}});
  const bin = mkdtempSync(`${tmpdir()}/hpcha-gres-`);
  onTestFinished(() => rmSync(bin, {recursive: true}));
  writeFileSync(`${bin}/slurmd`, `#!/bin/sh\necho '${detected}'\n`, {mode: 0o755});
  const [program, ...args] = operation.act.argv.map((word: string) => word.replace(/^\S*slurmd$/, `${bin}/slurmd`));
  return spawnSync(program, args, {input: operation.act.stdin, encoding: 'utf8'});
}

it('accepts gpu_devices: nvidia and writes it as AutoDetect', () => {
  expect(fileOn(stepsFor('nvidia'), 'gpu1', gresConf)).toMatch(/^AutoDetect=nvidia$/m);
});

it.each(['nvml', 'rsmi'])('fails and names the package if slurmd finds no GPU with %s', (library) => {
  expect(validate(library, 'the library was not found')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining(`slurm-wlm-${library}-plugin`),
  });
});

it('passes if slurmd finds a GPU', () => {
  expect(validate('nvml', 'Gres Name=gpu Count=1 File=/dev/nvidia0')).toMatchObject({status: 0, stdout: ''});
});
