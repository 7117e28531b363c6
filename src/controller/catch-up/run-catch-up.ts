// `hpcha-tui helper catch-up`: waits for the hosts that have missed revisions, and applies the current one to them. It
// plans and runs as `setup` does, with the ordinary Runner. Its output goes to the systemd journal.

import {catchUpUnit} from '../../base/core/catch-up.ts';
import {mapConcurrently} from '../../base/core/concurrency.ts';
import {isHpchaError} from '../../base/core/error.ts';
import type {HostName} from '../../base/core/service.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {retry} from '../../base/system/retry.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import {secretValues} from '../../engine/config/public-config.ts';
import {configSource} from '../../engine/config/revisions/source.ts';
import type {SshConfig} from '../../engine/config/schema.ts';
import {findingText} from '../../engine/findings/catalogue.ts';
import {probeAndPlan} from '../../engine/operate/plan-action.ts';
import type {Revision} from '../../engine/operate/revisions/history.ts';
import {runUnattended} from '../../engine/operate/run-unattended.ts';
import {holderText, lockHolders, readLocks} from '../../engine/runner/lock/read-locks.ts';
import {stateDirectory} from '../../engine/runner/record/run-directory.ts';
import type {HostInspector, Transport} from '../../engine/transport/host.ts';
import {openTransport} from '../../engine/transport/open-transport.ts';
import {localController} from '../../engine/transport/this-controller.ts';
import {prepareLogin, readWaiting, runtimeDirectory} from './waiting-hosts.ts';

const roundMs = 5000;
/** Each controller waits this much longer than the one before it, so that usually only one of them plans. */
const rankMs = 30_000;
const firstRetryMs = 15_000;
const maxRetryMs = 900_000;
const planTimeoutMs = 300_000;
/** systemd then starts the executable that is installed by that time. */
const lifetimeMs = 6 * 3_600_000;

const env = {...process.env, HOME: '/root', XDG_STATE_HOME: `/var/lib/${catchUpUnit}`};

type Turn = {readonly at: number; readonly failures: number};
type Attempt = {readonly revision: Revision; readonly ssh: SshConfig; readonly transport: Transport};

export async function runCatchUp(): Promise<number> {
  const turns = new Map<HostName, Turn>();
  let known: Revision | undefined;
  const isAnyWaiting = async (): Promise<boolean> => {
    const {hosts, revision} = await readWaiting(known);
    if (revision?.name !== known?.name) turns.clear();
    known = revision;
    if (revision !== undefined) await round(revision, hosts, turns);
    return hosts.length > 0;
  };
  await retry(isAnyWaiting, {until: (waits) => !waits, pauseMs: roundMs, timeoutMs: lifetimeMs});
  return 0;
}

async function round(revision: Revision, held: readonly HostName[], turns: Map<HostName, Turn>): Promise<void> {
  const {config} = revision;
  const ssh = await prepareLogin(config);
  const transport = openTransport(config, {secrets: secretValues(config), ssh});
  try {
    const rank = config.nodes.controllers
      .filter(({hostname}) => !held.includes(hostname))
      .indexOf(localController(config));
    const due = held.filter((host) => (turns.get(host)?.at ?? 0) <= performance.now());
    const isUp = await mapConcurrently(due, (host) => hasBooted(transport.connection(host).inspector));
    const back = due.filter((_, index) => isUp[index]);
    for (const host of back)
      if (!turns.has(host)) turns.set(host, {at: performance.now() + rank * rankMs, failures: 0});
    const ready = back.filter((host) => (turns.get(host)?.at ?? 0) <= performance.now());
    // A node that cannot catch up must not hold up a controller.
    const controllers = ready.filter((host) => controllerNamed(config, host) !== undefined);
    const hosts = controllers.length > 0 ? controllers : ready;
    if (hosts.length === 0 || (await catchUp(hosts, {revision, ssh, transport}).catch(logFailure))) return;
    for (const host of hosts) {
      const failures = turns.get(host)?.failures ?? 0;
      turns.set(host, {
        at: performance.now() + Math.min(maxRetryMs, firstRetryMs * 2 ** failures),
        failures: failures + 1,
      });
    }
  } finally {
    await transport.close();
  }
}

/** A boot that hangs must not keep a host behind, so five minutes count as finished. */
async function hasBooted(inspector: HostInspector): Promise<boolean> {
  const test =
    'read -r up _ </proc/uptime; [ "${up%.*}" -gt 300 ] || ! systemctl is-system-running | grep -qE "^(init|start)"';
  try {
    return (
      (await inspector.inspect(['sh', '-c', test], {timeoutMs: 10_000}, AbortSignal.timeout(30_000))).exitCode === 0
    );
  } catch (thrown) {
    if (!isHpchaError(thrown)) throw thrown;
    if (thrown.code === 'auth' || thrown.code === 'host-key') log(thrown.message);
    return false;
  }
}

let lastLine = '';

/** A host that waits for days would otherwise fill the journal with one message. */
function log(line: string): void {
  if (line !== lastLine) process.stdout.write(`${line}\n`);
  lastLine = line;
}

/** If the service exited instead, its next start would try again immediately, on all controllers at the same time. */
function logFailure(thrown: unknown): false {
  if (!isHpchaError(thrown)) throw thrown;
  log(thrown.message);
  return false;
}

/** Resolves to false if the plan was refused, or if its run has failed. */
async function catchUp(hosts: readonly HostName[], {revision, ssh, transport}: Attempt): Promise<boolean> {
  const {config, content, origin, number} = revision;
  const signal = AbortSignal.timeout(planTimeoutMs);
  const nodes = compressHostlist(hosts);
  const inspectors = config.nodes.controllers.map(({hostname}) => transport.connection(hostname).inspector);
  const [holder] = lockHolders(await readLocks(inspectors, signal));
  if (holder !== undefined) {
    log(`The cluster is locked: ${holderText(holder)}`);
    return true;
  }
  const stored = {revision: number, uploads: `${runtimeDirectory}/uploads`};
  const source = {...configSource(origin.path, content.text, content.text, content.variables), stored};
  const request = {action: 'phases', input: {from: 0, to: 7, scope: 'change', nodes}, overrides: []};
  const answer = await probeAndPlan(request, {config, source, transport, state: stateDirectory(env)}, signal);
  if (answer.kind !== 'plan') {
    const why = answer.kind === 'refusal' ? answer.findings.map((each) => findingText(each)).join(' ') : answer.why;
    log(`${nodes} cannot catch up yet. ${why}`);
    return false;
  }
  const actor = {user: 'catch-up', console: localController(config).hostname};
  const loaded = {config, source, secrets: secretValues(config)};
  const reason = `${nodes} missed revision ${number}`;
  return runUnattended({loaded, answers: new Map(), request, plan: answer.plan, reason, actor, ssh, env}, log);
}
