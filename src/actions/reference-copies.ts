// Saves a reference copy of each editable file that `setup` writes. A later run compares the file with that copy to
// detect manual edits.

import {basename} from 'node:path';
import {script} from '../base/core/argv.ts';
import type {ManagedFile} from '../base/core/operation.ts';
import type {Step} from '../base/core/plan.ts';
import {editableFiles, lastWrittenDirectory} from '../base/core/written-files.ts';
import {t} from '../base/text/phrases.ts';
import type {ClusterConfig} from '../engine/config/schema.ts';
import {exitsZero} from './command-operations.ts';
import {step} from './step.ts';

export function filesWrittenBy({operation}: Step): readonly ManagedFile[] {
  return operation.kind === 'files' ? operation.files : operation.kind === 'file' ? [operation] : [];
}

/** After each step that writes an editable file, adds a step that saves its reference copy. */
export function withReferenceCopies(steps: readonly Step[], config: ClusterConfig): readonly Step[] {
  const editable = editableFiles(config.slurm.prefix);
  const all: Step[] = [];
  for (const each of steps) {
    all.push(each);
    for (const {path} of filesWrittenBy(each)) if (editable.includes(path)) all.push(copyStep(each, path));
  }
  return all;
}

/** A copy that a power failure has emptied would make every setting look like a manual edit. */
const copyDurably = 'install -D -m 0600 "$1" "$2.new" && sync "$2.new" && mv "$2.new" "$2" && sync "${2%/*}"';

function copyStep({stage, on}: Step, path: string): Step {
  const copy = `${lastWrittenDirectory}/${basename(path)}`;
  return step({
    stage,
    on,
    title: t('save a reference copy of {path}', {path}),
    operation: {
      kind: 'exec',
      argv: script('hpcha-reference-copy', copyDurably, path, copy),
      unless: exitsZero(['cmp', '-s', path, copy]),
    },
  });
}
