// Parses the records that a Galera recovery leaves on a controller, and the server's saved view.

import type {GaleraRecoveryFacts} from '../../base/core/facts/galera.ts';
import {candidateDirectory, heldFile} from '../../base/core/galera-recovery.ts';
import {maintenanceRecordFile} from '../../base/core/maintenance-record.ts';
import {inProgressDirectory} from '../../base/core/written-files.ts';
import type {ReadResult} from '../../engine/transport/host.ts';
import {nowFile} from '../glusterfs/commands.ts';
import {linesByFile} from '../read-kit.ts';
import * as catalogue from './commands.ts';

/**
 * `records` contains grep's `file:line` lines, and `times` stat's `file SECONDS` lines. Missing files do not appear.
 */
export function parseGaleraRecords(records: string, times: string): Omit<GaleraRecoveryFacts, 'answers'> {
  const files = linesByFile(records);
  const at = timesByFile(times);
  const line = (path: string): string | null => files.get(path)?.[0]?.trim() ?? null;
  const tried = line(catalogue.viewTriedFile);
  const lastOut = line(catalogue.lastOutFile);
  return {
    recovered: parseRecovered(line(catalogue.recoveredFile), at),
    savedView: parseSavedView(files.get(catalogue.savedViewFile) ?? []),
    viewTried: tried === '' ? null : tried,
    lastOut: lastOut === '' ? null : lastOut,
    waited: parseWaited(line(catalogue.waitedFile), at),
  };
}

function timesByFile(text: string): ReadonlyMap<string, number> {
  return new Map(
    text.split('\n').flatMap((line): readonly (readonly [string, number])[] => {
      const match = /^(\S+) (\d+(?:\.\d+)?)$/.exec(line.trim());
      return match?.[1] === undefined ? [] : [[match[1], Number(match[2])]];
    }),
  );
}

/** A later start of the server writes to the redo log. The record then no longer describes the data, and is ignored. */
function parseRecovered(line: string | null, at: ReadonlyMap<string, number>): GaleraRecoveryFacts['recovered'] {
  const recorded = at.get(catalogue.recoveredFile);
  if (line === null || recorded === undefined || recorded < (at.get(catalogue.redoLogFile) ?? 0)) return null;
  const failed = /^error (.*)$/.exec(line);
  if (failed !== null) return {kind: 'error', why: failed[1] ?? ''};
  const position = /^([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}) (-?\d+)$/i.exec(line);
  if (position?.[1] === undefined || position[2] === undefined)
    return {kind: 'error', why: `unexpected recovery record "${line}"`};
  return {kind: 'position', uuid: position[1].toLowerCase(), seqno: BigInt(position[2])};
}

function parseWaited(line: string | null, at: ReadonlyMap<string, number>): GaleraRecoveryFacts['waited'] {
  const [then, now] = [at.get(catalogue.waitedFile), at.get(nowFile)];
  if (line === null || then === undefined || now === undefined) return null;
  return {component: line, agoSeconds: Math.max(0, Math.round(now - then))};
}

/** Parses Galera's gvwstate.dat: `view_id: 3 UUID SEQ`, and one `member: UUID SEGMENT` line per member. */
function parseSavedView(lines: readonly string[]): GaleraRecoveryFacts['savedView'] {
  const id = lines.map((line) => /^view_id:(.+)/.exec(line)?.[1]?.trim()).find((found) => found !== undefined);
  const members = lines.flatMap((line) => /^member:\s*(\S+)/.exec(line)?.[1] ?? []);
  return id === undefined || members.length === 0 ? null : {id, members: members.sort()};
}

/** Uses the youngest process, because a start runs `mariadbd --wsrep-recover` before the server itself. */
export function parseServerAge(result: ReadResult | undefined): Pick<GaleraRecoveryFacts, 'serverAgeSeconds'> {
  const ages = result?.kind === 'output' ? (result.output.stdout.match(/\d+/g) ?? []).map(Number) : [];
  return ages.length === 0 ? {} : {serverAgeSeconds: Math.min(...ages)};
}

/** A listing that failed for another reason than a missing path is not an empty listing. */
export function parseRecoveryMarkers(result: ReadResult | undefined): Pick<GaleraRecoveryFacts, 'automatic'> {
  if (result?.kind !== 'output') return {};
  const {stdout, stderr} = result.output;
  if (stderr.split('\n').some((line) => line !== '' && !line.includes('No such file or directory'))) return {};
  const paths = stdout.split('\n');
  const namesIn = (directory: string): readonly string[] =>
    paths.filter((path) => path.startsWith(`${directory}/`)).map((path) => path.slice(directory.length + 1));
  return {
    automatic: {
      isHeld: paths.includes(heldFile),
      candidate: namesIn(candidateDirectory)[0] ?? null,
      hasUnfinishedWork: namesIn(inProgressDirectory).some((name) => /^(upgrade|restore)(\+|$)/.test(name)),
      ...(paths.includes(maintenanceRecordFile) && {isInMaintenance: true}),
    },
  };
}
