// Reads and appends to the replicas of the audit log: one file on the console's host and one on each controller.

import {randomBytes} from 'node:crypto';
import {appendFile, mkdir, readFile, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {programText} from '../../../assets.ts';
import {script, withConstants} from '../../../base/core/argv.ts';
import {isHpchaError} from '../../../base/core/error.ts';
import type {Permit} from '../../../base/core/permit.ts';
import {systemCode} from '../../../base/core/system-code.ts';
import type {HostConnection} from '../../transport/host.ts';
import {type AuditBody, auditLine} from './chain.ts';
import type {AuditReplica} from './verify.ts';

export const auditFile = '/var/log/hpcha/audit.jsonl';
const timeoutMs = 10_000;

/**
 * Prints the last complete entry. A full disk can leave a partial line, and the chain then continues from the entry
 * before it.
 */
const tailScript = `grep -ahs '"hash":"[0-9a-f]*"}$' ${auditFile}.1 ${auditFile} | tail -n 1`;
const hashAtEnd = /"hash":"([0-9a-f]*)"\}$/gm;

function lastHashIn(text: string): string | null {
  return [...text.matchAll(hashAtEnd)].at(-1)?.[1] ?? null;
}

/**
 * Appends the entry on stdin under a file lock. $1 is the expected last hash, and the exit code is 75 if it differs.
 * The file is rotated at 400 kB, and the chain continues in the new file. Older files are kept.
 */
export const appendScript = withConstants(programText('runner/append-audit.sh'), {tailScript, auditFile});

/**
 * Returns the names of the replicas that could not be written. They are noted in the run log and never fail the
 * operation.
 */
export async function writeAudit(
  body: Omit<AuditBody, 'copies'>,
  state: string,
  controllers: readonly HostConnection[],
  permit: Permit,
): Promise<readonly string[]> {
  const signal = AbortSignal.timeout(30_000);
  const tails = await Promise.all(controllers.map((each) => lastHash(each, signal)));
  const consoleLog = await readConsole(state, body.cluster);
  const consoleHash = lastHashIn(consoleLog);
  const consoleName = await consoleReplicaName(state);
  const copies = Object.fromEntries([
    [consoleName, consoleHash],
    ...controllers.map(({host}, index) => [host, tails[index]?.hash ?? null] as const),
  ]);
  const entry: AuditBody = {...body, copies};
  const unwritten = await Promise.all(
    controllers.map(async (each, index) => {
      const tail = tails[index];
      if (tail === undefined || !tail.read) return [each.host];
      const line = auditLine(tail.hash, entry);
      return (await append(each, line.prev, `${JSON.stringify(line)}\n`, permit, signal)) ? [] : [each.host];
    }),
  );
  const path = consolePath(state, body.cluster);
  await mkdir(join(state, 'audit'), {recursive: true, mode: 0o700});
  const ending = consoleLog === '' || consoleLog.endsWith('\n') ? '' : '\n';
  await appendFile(path, `${ending}${JSON.stringify(auditLine(consoleHash, entry))}\n`, {mode: 0o600, flush: true});
  return unwritten.flat();
}

type Tail = {readonly read: boolean; readonly hash: string | null};

async function lastHash({inspector}: HostConnection, signal: AbortSignal): Promise<Tail> {
  try {
    const {exitCode, stdout} = await inspector.inspect(['sh', '-c', tailScript], {timeoutMs}, signal);
    return {read: exitCode === 0, hash: lastHashIn(stdout)};
  } catch (thrown) {
    if (!isHpchaError(thrown)) throw thrown;
    return {read: false, hash: null};
  }
}

async function append(
  {writer}: HostConnection,
  prev: string,
  line: string,
  permit: Permit,
  signal: AbortSignal,
): Promise<boolean> {
  try {
    const argv = script('hpcha-audit', appendScript, prev);
    return (await writer.run(argv, permit, {stdin: line, timeoutMs}, signal)).exitCode === 0;
  } catch (thrown) {
    if (!isHpchaError(thrown)) throw thrown;
    return false;
  }
}

/** Each console has its own replica. A random name keeps the replicas of different operators apart. */
async function consoleReplicaName(state: string): Promise<string> {
  const path = join(state, 'audit', 'console-id');
  await mkdir(join(state, 'audit'), {recursive: true, mode: 0o700});
  try {
    await writeFile(path, randomBytes(4).toString('hex'), {flag: 'wx', mode: 0o600, flush: true});
  } catch (thrown) {
    if (systemCode(thrown) !== 'EEXIST') throw thrown;
  }
  return `console-${(await readFile(path, 'utf8')).trim()}`;
}

function consolePath(state: string, cluster: string): string {
  return join(state, 'audit', `${cluster}.jsonl`);
}

async function readConsole(state: string, cluster: string): Promise<string> {
  try {
    return await readFile(consolePath(state, cluster), 'utf8');
  } catch (thrown) {
    if (systemCode(thrown) === 'ENOENT') return '';
    throw thrown;
  }
}

/** Reads all replicas in full, for display and verification. The text of an unreadable replica is null. */
export async function readAudit(
  state: string,
  cluster: string,
  controllers: readonly HostConnection[],
  signal: AbortSignal,
): Promise<readonly AuditReplica[]> {
  return readReplicas(readAllFiles, state, cluster, controllers, signal);
}

/** Runs a shell command on one controller. The result is null if its output is not complete. */
type ReadOutput = (command: string, ...args: readonly string[]) => Promise<string | null>;

/** The output of a command is limited to 1 MiB, which is enough for two files. */
async function readAllFiles(read: ReadOutput): Promise<string | null> {
  const newest = await read(`cat ${auditFile}.1 ${auditFile} 2>/dev/null; true`);
  const paths =
    newest === null ? null : await read(programText('runner/list-audit-archives.sh'), 'hpcha-audit', auditFile);
  if (newest === null || paths === null) return null;
  const archives: string[] = [];
  for (const path of paths.match(/.+/g) ?? []) {
    const text = await read('cat "$1"', 'hpcha-audit', path);
    if (text === null) return null;
    // A rotation after the first read has archived a file that was already read.
    if (!newest.startsWith(text)) archives.push(text);
  }
  return archives.join('') + newest;
}

/** Reads only the latest entries of each controller's replica, which is fast even on a slow connection. */
export async function readRecentAudit(
  state: string,
  cluster: string,
  controllers: readonly HostConnection[],
  signal: AbortSignal,
): Promise<readonly AuditReplica[]> {
  const newest = `tail -q -n 40 ${auditFile}.1 ${auditFile} 2>/dev/null | tail -n 40; true`;
  return readReplicas((read) => read(newest), state, cluster, controllers, signal);
}

async function readReplicas(
  readReplica: (read: ReadOutput) => Promise<string | null>,
  state: string,
  cluster: string,
  controllers: readonly HostConnection[],
  signal: AbortSignal,
): Promise<readonly AuditReplica[]> {
  const remote = await Promise.all(
    controllers.map(async ({host, inspector}): Promise<AuditReplica> => {
      const read: ReadOutput = async (command, ...args) => {
        const {exitCode, stdout, truncated} = await inspector.inspect(
          ['sh', '-c', command, ...args],
          {timeoutMs},
          signal,
        );
        return exitCode === 0 && !truncated ? stdout : null;
      };
      try {
        return {name: host, text: await readReplica(read)};
      } catch (thrown) {
        if (!isHpchaError(thrown)) throw thrown;
        return {name: host, text: null};
      }
    }),
  );
  return [{name: await consoleReplicaName(state), text: await readConsole(state, cluster)}, ...remote];
}
