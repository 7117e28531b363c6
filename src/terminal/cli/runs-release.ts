// `runs release`: shows who holds the cluster lock, and releases it if its Runner has exited.

import {HpchaError} from '../../base/core/error.ts';
import {joinTexts, translate} from '../../base/core/message.ts';
import {runText} from '../../base/text/commands.ts';
import {t} from '../../base/text/phrases.ts';
import {findConfig} from '../../engine/config/find-config.ts';
import {loadConfig} from '../../engine/config/load.ts';
import type {LockHolder} from '../../engine/runner/lock/read-locks.ts';
import {holderText, lockHolders, readLocks} from '../../engine/runner/lock/read-locks.ts';
import {recordOrphan, releaseOrphan} from '../../engine/runner/lock/release-orphan.ts';
import {stateDirectory} from '../../engine/runner/record/run-directory.ts';
import {readMeta, runState} from '../../engine/runner/record/run-meta.ts';
import {openTransport} from '../../engine/transport/open-transport.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {oneConfig} from './options.ts';
import {runFlags} from './run/run-flags.ts';
import {sudoAnswer} from './sudo-answer.ts';

export async function runRunsRelease(io: CliIo, options: CommandOptions, given: string | undefined): Promise<number> {
  const loaded = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  const {config, secrets} = loaded;
  const language = languageOf(options, io.env);
  const askPassword = sudoAnswer(io, language, loaded);
  const transport = openTransport(config, {secrets, signal: io.signal, askPassword});
  try {
    const connections = config.nodes.controllers.map(({hostname}) => transport.connection(hostname));
    const locks = await readLocks(
      connections.map(({inspector}) => inspector),
      io.signal,
    );
    for (const {host, seen} of locks) {
      if (seen.kind === 'lost')
        io.stderr(`${runText(language, 'lock.unseen', {host, why: translate(seen.error.what, language)})}\n`);
    }
    const found = lockHolders(locks);
    if (found.length === 0) {
      io.stdout(`${runText(language, 'lock.none')}\n`);
      return 0;
    }
    const holder = selectHolder(found, given);
    await refuseRunning(io, holder);
    await confirm(io, options, holder);
    const hosts = await releaseOrphan(holder, connections, io.signal);
    await recordOrphan(holder, {cluster: config.cluster.name, state: stateDirectory(io.env), env: io.env}, connections);
    io.stdout(`${runText(language, 'lock.released', {hosts: hosts.join(', ')})}\n`);
    return 0;
  } finally {
    await transport.close();
  }
}

function selectHolder(found: readonly LockHolder[], given: string | undefined): LockHolder {
  const matching = given === undefined ? found : found.filter(({lock}) => lock.record?.opId.startsWith(given) ?? false);
  const [only, ...others] = matching;
  if (only !== undefined && others.length === 0) return only;
  throw new HpchaError({
    code: 'usage',
    where: 'runs release',
    what: t('the lock is held by {who}', {who: joinTexts(found.map(holderText), '; ')}),
    hint: `hpcha-tui runs release ${found[0]?.lock.record?.opId ?? ''}`.trim(),
  });
}

/** On the host that started the run, the process itself can be checked, which is more reliable than a heartbeat. */
async function refuseRunning(io: CliIo, holder: LockHolder): Promise<void> {
  const id = holder.lock.record?.opId;
  const meta = id === undefined ? null : await readMeta(stateDirectory(io.env), id);
  if (meta === null || (await runState(meta)) !== 'running') return;
  throw new HpchaError({
    code: 'refused',
    where: 'runs release',
    what: t('run {run} is still running on this host (pid {pid})', {run: meta.runId, pid: meta.pid}),
    hint: `hpcha-tui runs attach ${meta.runId}, or: hpcha-tui runs cancel ${meta.runId}`,
  });
}

async function confirm(io: CliIo, options: CommandOptions, holder: LockHolder): Promise<void> {
  const language = languageOf(options, io.env);
  io.stderr(
    `${runText(language, holder.orphaned ? 'lock.orphaned' : 'lock.held', {holder: translate(holderText(holder), language)})}\n`,
  );
  if (runFlags(options).yes || !holder.orphaned) return;
  const answer = await io.ask(runText(language, 'lock.ask'));
  if (/^y(es)?$/i.test(answer.trim())) return;
  throw new HpchaError({code: 'refused', where: 'runs release', what: t('not confirmed; the lock was not released')});
}
