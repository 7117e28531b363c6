// Runs the rendered health check of a compute node with stand-ins for the programs that read the hardware.

import {execFileSync} from 'node:child_process';
import {mkdtempSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it} from 'vitest';
import {renderPlain} from '../../src/actions/render.ts';

function problemOf(check, data = {}, programs = {}, mode = 'show') {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-health-'));
  const write = (name, text) => writeFileSync(join(directory, name), text, {mode: 0o755});
  for (const [name, body] of Object.entries(programs)) write(name, `#!/bin/sh\n${body}\n`);
  write('gres.conf', `Name=gpu Type=a100 File=${data.device ?? '/dev/null'}\n`);
  write('speed', `${data.speed}\n`);
  write('node-link-speed', '10000\n');
  const script = renderPlain('health/node-health.sh', {
    ...{
      slurmBin: '',
      reasonPrefix: 'p',
      mounts: [],
      writableMounts: [],
      mtuFunction: '',
      maxDrained: 1,
      maxScriptSeconds: 300,
      slurmUid: 64030,
      fence: {unitFile: '/dev/null', rules: '/etc/fence.nft'},
      cpus: 1,
      memory: 1,
      spool: directory,
    },
    ...{checks: [check], gresConf: join(directory, 'gres.conf'), controllerAddress: '127.0.0.1', ...data},
  })
    .replace('PATH=', `PATH=${directory}:`)
    .replace('/sys/class/net/$device', directory)
    .replaceAll(/\/(run|var\/lib\/hpcha)\//g, `${directory}/`);
  return execFileSync('bash', ['-c', script, 'node-health', mode], {encoding: 'utf8'}).trim();
}

const nvidia = (errors) => ({'nvidia-smi': `echo '${errors}' >"\${3#--filename=}"`});
const chrony = (offset) => ({chronyc: `echo 0A000001,10.0.0.1,3,1790000000.1,${offset},0.1`});

it.each([
  ['cpus', {}, {}, ''],
  ['cpus', {cpus: 100_000}, {}, 'fewer CPUs are online than configured'],
  ['memory', {}, {}, ''],
  ['memory', {memory: 1e9}, {}, 'there is less memory than configured'],
  ['gpus', {}, nvidia('[N/A]'), ''],
  ['gpus', {}, nvidia('2'), 'a GPU has uncorrected ECC errors'],
  ['gpus', {}, {'nvidia-smi': 'exit 15'}, 'nvidia-smi fails or hangs'],
  ['gpus', {device: '/dev/nvidia99'}, {}, 'the GPU /dev/nvidia99 is missing'],
  ['clock', {}, chrony('0.002'), ''],
  ['clock', {}, chrony('-400.5'), 'the clock is wrong by more than 60 s'],
  ['munge', {}, {munge: '', setpriv: 'true'}, ''],
  ['munge', {}, {munge: '', setpriv: 'false'}, 'users cannot reach munge'],
  ['account', {}, {id: 'echo 64030'}, ''],
  ['account', {}, {id: 'echo 991'}, 'the user slurm does not have the UID 64030'],
  ['steps', {}, {pgrep: '', scontrol: 'exit 1'}, ''],
  ['scratch', {}, {setpriv: 'true'}, ''],
  ['scratch', {spool: '/proc'}, {setpriv: 'true'}, '/proc is full or not writable'],
  ['fence', {}, {nft: '[ "$1" = list ]'}, ''],
  ['fence', {}, {nft: '[ "$*" = "--check --file /etc/fence.nft" ]'}, ''],
  ['fence', {}, {nft: 'false'}, 'the fence against a replaced slurmctld cannot be loaded'],
  ['fence', {fence: {unitFile: '/not/installed/yet', rules: '/etc/fence.nft'}}, {nft: 'false'}, ''],
  ['link', {speed: 10_000}, {}, ''],
  ['link', {speed: -1}, {}, ''],
  ['link', {speed: 100}, {}, 'the link runs at 100 Mb/s instead of 10000'],
])('the check %s with %j and %j reports "%s"', (check, data, programs, problem) => {
  expect(problemOf(check, data, programs)).toBe(problem);
});

it.each([
  ['loads a missing fence', '[ "$*" = "--file /etc/fence.nft" ]', ''],
  ['drains the node if the fence cannot be loaded', 'false', expect.stringMatching(/State=DRAIN Reason=pthe fence/)],
])('the periodic check %s', (_result, nft, printed) => {
  const programs = {nft, sinfo: '', scontrol: 'echo "$@"'};
  expect(problemOf('fence', {}, programs, 'periodic')).toEqual(printed);
});
