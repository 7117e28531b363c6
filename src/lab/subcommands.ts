// Implements each subcommand of `hpcha-tui lab`.

import {spawn} from 'node:child_process';
import type {Command} from './arguments.ts';
import {bringUp} from './bring-up.ts';
import {chaos} from './chaos/command.ts';
import {legacyConfig} from './config-file.ts';
import {hostOf, labContext} from './context.ts';
import {buildForeignCluster} from './foreign-cluster.ts';
import {type HostStatus, labStatus, openLab, sshArgv} from './handle.ts';
import {prepareLocalMachine} from './install-requirements.ts';
import type {LabCall} from './lab-call.ts';
import {vipAddress} from './naming.ts';
import {labPaths, labRoot} from './paths.ts';
import {type Progress, progressTo} from './progress.ts';
import {assertRootOnLinux} from './requirements.ts';
import {readAllStates} from './state.ts';
import {takeDown} from './take-down.ts';

type Subcommand = (call: LabCall) => Promise<number>;

export const SUBCOMMANDS: Readonly<Record<Command, Subcommand>> = {
  check,
  up,
  status,
  config,
  ssh,
  poweroff,
  poweron: (call) => onHost(call, call.flags.has('rebooted') ? 'finishReboot' : 'poweron', 'powered on'),
  cut: (call) => onHost(call, 'cut', 'disconnected'),
  mend: (call) => onHost(call, 'mend', 'reconnected'),
  save: (call) => onTag(call, 'save'),
  restore: (call) => onTag(call, 'restore'),
  chaos,
  down,
  list,
};

function progressOf(call: LabCall): Progress {
  return progressTo(call.io.stderr, Date.now);
}

async function check(call: LabCall): Promise<number> {
  const installHostPackages = call.flags.has('install-host-packages');
  await prepareLocalMachine({installHostPackages, progress: progressOf(call), signal: call.signal});
  call.io.stdout('this machine can run a lab\n');
  return 0;
}

async function up(call: LabCall): Promise<number> {
  const state = await bringUp({
    root: labRoot(process.env),
    name: call.name,
    controllers: call.controllers,
    compute: call.compute,
    release: call.release,
    traits: call.traits,
    vm: call.values.get('vm')?.split(','),
    installHostPackages: call.flags.has('install-host-packages'),
    progress: progressOf(call),
    signal: call.signal,
  });
  if (call.like !== undefined)
    await buildForeignCluster(
      await openLab(call.name, call.signal === undefined ? {} : {signal: call.signal}),
      call.like,
      progressOf(call),
    );
  const paths = labPaths(labRoot(process.env), call.name);
  const flag = call.name === 'lab' ? '' : ` --name ${call.name}`;
  for (const host of state.machines) call.io.stdout(`${host.name.padEnd(10)} ${host.address}\n`);
  call.io.stdout(`VIP        ${vipAddress(state.index)}\n`);
  call.io.stdout(`config     ${paths.config}\n`);
  call.io.stderr(
    `log in: hpcha-tui lab ssh${flag} server1\nstop:   hpcha-tui lab down${flag} (--wipe also deletes the disks)\n`,
  );
  return 0;
}

async function status(call: LabCall): Promise<number> {
  assertRootOnLinux();
  const machines = await labStatus(await labContext(labRoot(process.env), call.name));
  call.io.stdout(
    call.flags.has('json') ? `${JSON.stringify({name: call.name, machines})}\n` : machines.map(statusLine).join(''),
  );
  return machines.every((host) => host.power === 'on' && host.link === 'up' && host.ssh) ? 0 : 1;
}

function statusLine(host: HostStatus): string {
  const ssh = host.ssh ? 'ssh ok' : 'no ssh';
  const link = host.link === 'none' ? 'no link' : `link ${host.link}`;
  return `${host.name.padEnd(10)} ${host.address.padEnd(14)} ${host.role.padEnd(10)} power ${host.power.padEnd(4)}  ${link.padEnd(9)}  ${ssh}\n`;
}

async function config(call: LabCall): Promise<number> {
  const context = await labContext(labRoot(process.env), call.name);
  call.io.stdout(call.format === 'legacy' ? await legacyConfig(context) : `${context.paths.config}\n`);
  return 0;
}

/** ssh inherits the terminal, so that interactive programs and binary output work. Its exit code is returned. */
async function ssh(call: LabCall): Promise<number> {
  const context = await labContext(labRoot(process.env), call.name);
  const [hostName = '', ...command] = call.words;
  const [file = 'ssh', ...args] = [...sshArgv(context.paths, 'root', hostOf(context, hostName).address), ...command];
  const child = spawn(file, args, {stdio: 'inherit', ...(call.signal === undefined ? {} : {signal: call.signal})});
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (code) => resolve(code ?? 1));
  });
}

async function poweroff(call: LabCall): Promise<number> {
  assertRootOnLinux();
  const lab = await openLab(call.name, call.signal === undefined ? {} : {signal: call.signal});
  const progress = progressOf(call);
  await lab.poweroff(call.words);
  progress(`${call.words.join(', ')}: powered off`);
  return 0;
}

async function onHost(
  call: LabCall,
  action: 'poweron' | 'finishReboot' | 'cut' | 'mend',
  done: string,
): Promise<number> {
  assertRootOnLinux();
  const lab = await openLab(call.name, call.signal === undefined ? {} : {signal: call.signal});
  const [hostName = ''] = call.words;
  const progress = progressOf(call);
  await lab[action](hostName);
  progress(`${hostName}: ${done}`);
  return 0;
}

async function onTag(call: LabCall, action: 'save' | 'restore'): Promise<number> {
  assertRootOnLinux();
  const lab = await openLab(call.name, {
    progress: progressOf(call),
    ...(call.signal === undefined ? {} : {signal: call.signal}),
  });
  const [tag = ''] = call.words;
  await (action === 'save' ? lab.save(tag, call.flags.has('orderly')) : lab.restore(tag));
  return 0;
}

async function down(call: LabCall): Promise<number> {
  await takeDown(labRoot(process.env), call.name, call.flags.has('wipe'), progressOf(call));
  return 0;
}

async function list(call: LabCall): Promise<number> {
  const root = labRoot(process.env);
  const states = await readAllStates(root);
  const rows = await Promise.all(
    states.map(async (state) => {
      const machines = await labStatus(await labContext(root, state.name));
      return {
        name: state.name,
        network: `10.77.${state.index}.0/24`,
        machines: machines.length,
        on: machines.filter((host) => host.power === 'on').length,
      };
    }),
  );
  if (call.flags.has('json')) call.io.stdout(`${JSON.stringify(rows)}\n`);
  else
    for (const row of rows)
      call.io.stdout(`${row.name.padEnd(20)} ${row.network.padEnd(16)} ${row.on} of ${row.machines} hosts running\n`);
  return 0;
}
