// Builds the sinfo query for the state of each compute node and parses its output.

import * as z from 'zod';
import {cleanText} from '../../engine/transport/output.ts';
import {readMarkedRows} from '../../engine/workload/marked-rows.ts';

export const nodeStateSchema = z.object({
  name: z.string(),
  /** sinfo's state with its flags, such as `idle`, `draining` or `down*`. */
  state: z.string(),
  reason: z.string().nullable(),
});
export type NodeState = z.output<typeof nodeStateSchema>;

const columns = ['NodeList', 'StateLong', 'Reason'] as const;

export function nodeStateArgs(mark: string): readonly string[] {
  return ['--noheader', '--all', '--Node', `--Format=${columns.map((column) => `${column}:${mark}`).join(',')}`];
}

/** sinfo prints a node once for each of its partitions. */
export function readNodeStates(output: string, mark: string): readonly NodeState[] {
  const nodes = new Map<string, NodeState>();
  for (const row of readMarkedRows(output, {mark, columns: columns.length, command: 'sinfo'})) {
    const [name = '', state = '', reason = ''] = row.map((word) => cleanText(word.trim()));
    nodes.set(name, {name, state, reason: reason === 'none' || reason === '' ? null : reason});
  }
  return [...nodes.values()];
}
