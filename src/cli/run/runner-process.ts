// The process behind a run: reads its input from stdin, opens its own connections, and carries the plan out.

import {spawn} from 'node:child_process';
import {closeSync, mkdtempSync, openSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {programText} from '../../assets.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import {HpchaError, isHpchaError, toHpchaError} from '../../core/error.ts';
import type {Text} from '../../core/message.ts';
import {unpackPlan} from '../../core/plan.ts';
import type {Secret} from '../../core/secret.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {IncidentTracker} from '../../incidents/tracker.ts';
import {judge} from '../../monitor/judge.ts';
import {readTwice} from '../../monitor/read-twice.ts';
import {askAction} from '../../operate/plan-action.ts';
import {type RunnerInput, unpackSecrets} from '../../operate/start-run.ts';
import {checks} from '../../probes/checks.ts';
import {statusProbes} from '../../probes/services.ts';
import {systemClock} from '../../runner/clock.ts';
import type {DrillSupport, Power} from '../../runner/drill/drill-deps.ts';
import {runRunner} from '../../runner/runner.ts';
import {ownCommand} from '../../runner/spawn-runner.ts';
import {t} from '../../text/phrases.ts';
import type {Transport} from '../../transport/host.ts';
import {openTransport} from '../../transport/open-transport.ts';
import {existingProgram, freshProgram} from '../own-program.ts';

/** Exit codes as of any run; nobody may be listening any more, the journal holds the same. */
const exitCodes = {done: 0, failed: 1, unknown: 3, cancelled: 130} as const;

/** Called for the hidden word `__runner`. Hang-ups and the keyboard of a console that is gone mean nothing to it. */
export async function runRunnerProcess(): Promise<number> {
  const ending = new AbortController();
  for (const signal of ['SIGHUP', 'SIGINT', 'SIGPIPE'] as const) process.on(signal, () => undefined);
  process.on('SIGTERM', () => ending.abort(new HpchaError({code: 'cancelled', where: 'runner', what: 'terminated'})));
  const input = unpackSecrets<RunnerInput>(await readStdin());
  const secrets = new Map(input.secrets);
  const answers = new Map(input.answers);
  const transport = openTransport(input.config, {
    secrets,
    askPassword: (prompt) => answered(prompt, answers),
    ...(input.peers === undefined ? {} : {peers: input.peers}),
    ...(input.login === undefined ? {} : {login: input.login}),
  });
  const {runId, state, planHash, actor, reason, config} = input;
  const plan = unpackPlan(input.plan);
  try {
    const result = await runRunner(
      {runId, state, cluster: config.cluster.name, plan, planHash, actor, ...(reason === undefined ? {} : {reason})},
      {
        transport,
        checks,
        secrets,
        clock: systemClock,
        controllers: config.nodes.controllers.map(({hostname}) => hostname),
        replan: (signal) => askAction(input.request, {config, transport, state}, signal),
        program: () => freshProgram(),
        ...(plan.action === 'drill' ? {drill: await drillSupport(config, transport, state)} : {}),
      },
      ending.signal,
    );
    return exitCodes[result];
  } finally {
    await transport.close();
  }
}

async function answered(prompt: Text, answers: ReadonlyMap<string, Secret>): Promise<Secret> {
  const answer = answers.get(String(prompt));
  if (answer !== undefined) return answer;
  throw new HpchaError({
    code: 'auth',
    where: 'runner',
    what: t('cannot prompt for input during a run: {question}', {question: prompt}),
    hint: t(
      'set up passwordless access (sudo NOPASSWD, ssh-agent), or run the command again and answer the prompt during planning',
    ),
  });
}

async function readStdin(): Promise<string> {
  const chunks: Buffer[] = [];
  try {
    for await (const chunk of process.stdin) chunks.push(Buffer.from(chunk));
  } catch (thrown) {
    throw toHpchaError(thrown, 'runner');
  }
  return Buffer.concat(chunks).toString('utf8');
}

// What only the composition root can give to a drill: judgement, planning, the program to send, and the lab's power.

// The lab's power for drills, and its supervisor: what a controller without power cannot do for itself, this machine does.

const supervise = programText('drill/supervise.sh');

/** null unless the configuration says `lab: true` and a lab of that name on this machine has exactly these controllers. */
async function labPower(config: ClusterConfig): Promise<Power | null> {
  if (!config.lab) return null;
  const {openLab} = await import('../../lab/handle.ts');
  const name = config.cluster.name;
  try {
    const lab = await openLab(name);
    const {machines} = await lab.state();
    const ours = config.nodes.controllers.every(({hostname, ip_address}) =>
      machines.some((machine) => machine.name === hostname && machine.address === ip_address),
    );
    if (!ours) return null;
    return {
      off: (host, onCut) => lab.poweroff(host, onCut),
      on: (host) => lab.poweron(host),
      arm: async (host, seconds) => arm(name, host, seconds),
    };
  } catch (thrown) {
    // A cluster that calls itself a lab and is none of this machine's: its power is beyond us.
    if (isHpchaError(thrown) && thrown.code === 'usage') return null;
    throw thrown;
  }
}

function arm(lab: string, host: string, seconds: number): () => Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-drill-'));
  writeFileSync(join(directory, 'armed'), `${lab} ${host}\n`);
  const log = openSync(join(directory, 'log'), 'a', 0o600);
  const argv = [...ownCommand(), 'lab', 'poweron', host, '--name', lab];
  const child = spawn('sh', ['-c', supervise, 'hpcha-drill-supervisor', directory, String(seconds), ...argv], {
    detached: true,
    stdio: ['ignore', log, log],
    cwd: '/',
  });
  closeSync(log);
  child.unref();
  return async () => rmSync(directory, {recursive: true, force: true});
}

/** Words of a drill's recovery to actions and their input. */
const recoveries: Readonly<
  Record<string, {readonly action: string; readonly input: Readonly<Record<string, number>>}>
> = {
  start: {action: 'phases', input: {from: 0, to: 7}},
};

async function drillSupport(config: ClusterConfig, transport: Transport, state: string): Promise<DrillSupport> {
  const power = await labPower(config);
  return {
    config,
    power,
    program: existingProgram,
    read: rememberingRead(config, transport),
    ask(word, signal) {
      const {action, input} = recoveries[word] ?? {action: word, input: {}};
      return askAction({action, input, overrides: []}, {config, transport, state}, signal);
    },
  };
}

/** So many looks show that two write in turn; one alone cannot (docs/services.md#slurm-control). */
const rememberedReads = 4;

/** A whole look, judged; what only several looks together show (two slurmctld in control at once) is judged over the last ones. */
function rememberingRead(config: ClusterConfig, transport: Transport): DrillSupport['read'] {
  let history: readonly Snapshot[] = [];
  const tracker = new IncidentTracker(config);
  return async (signal) => {
    const {judgement, snapshot} = await readTwice(statusProbes, {config, transport, now: () => Date.now()}, signal);
    const together = judge({snapshot, config, history}).findings.filter(({code}) => code === 'SlurmDualControl');
    history = [snapshot, ...history].slice(0, rememberedReads);
    const known = judgement.findings.some(({code}) => code === 'SlurmDualControl');
    // A drill ends on the first sign of harm, so its findings are never held back; incidents are for its report.
    const {incidents = []} = tracker.follow(judgement, snapshot);
    return {
      incidents,
      level: judgement.level,
      findings: known ? judgement.findings : [...together, ...judgement.findings],
    };
  };
}
