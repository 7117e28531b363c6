// Writing into the configuration file: for `config absorb`, and for commands that change its list of machines.

import {copyFile, readFile, realpath} from 'node:fs/promises';
import {handEdits} from '../actions/hand-edits.ts';
import {absorb} from '../config/edit.ts';
import {reviewConfig} from '../config/load.ts';
import {decodeFile} from '../config/yaml-source.ts';
import {HpchaError} from '../core/error.ts';
import type {Language} from '../core/message.ts';
import {fewOf} from '../core/quantity.ts';
import {absorbText} from '../text/commands.ts';
import {writePrivate} from './config.ts';
import type {CliIo} from './io.ts';
import {type CommandOptions, languageOf} from './options.ts';
import {refusalText} from './run/plan-text.ts';
import {withSession} from './run/session.ts';

export type EditableConfig = {
  readonly file: string;
  readonly text: string;
  /** Where `write` keeps what was there. */
  readonly before: string;
  write(text: string): Promise<void>;
};

/** Rejects with `refused` for a file of the old scripts. */
export async function editableConfig(io: CliIo, path: string, language: Language): Promise<EditableConfig> {
  const file = await realpath(path);
  const {text} = decodeFile(await readFile(file));
  if (reviewConfig(file, text, io.env).translation !== undefined)
    throw new HpchaError({
      code: 'refused',
      where: file,
      what: absorbText(language, 'old'),
      hint: `hpcha-tui config import ${file}`,
    });
  const before = `${file}.before`;
  return {
    file,
    text,
    before,
    async write(next) {
      await copyFile(file, before);
      await writePrivate(file, next, true);
    },
  };
}

// `config absorb`: takes settings that were added by hand on the machines into the configuration file. Changes no machine.

/** 0; 1 where some could not be taken; 77 where the cluster cannot be planned for. */
export function runConfigAbsorb(io: CliIo, options: CommandOptions): Promise<number> {
  const language = languageOf(options, io.env);
  return withSession(io, options, async ({loaded, plan}) => {
    const {file, text, before, write} = await editableConfig(io, loaded.path, language);
    const {answer, snapshot} = await plan({
      action: 'phases',
      input: {from: 2, to: 6, skip: '3 5'},
      overrides: ['SettingsByHand'],
    });
    if (answer.kind === 'refusal') {
      io.stderr(refusalText(answer.findings, language));
      return 77;
    }
    const edits = handEdits(answer.plan, snapshot);
    const {text: next, left} = absorb(text, edits, io.env);
    const taken = edits.filter((each) => !left.includes(each));
    const writes = taken.length > 0 && options['dryRun'] !== true;
    if (writes) await write(next);
    const lines = [
      ...taken.map(({key = [], value}) => `+ ${key.join('.')}: ${value}`),
      ...left.map((each) =>
        absorbText(language, 'left', {text: each.text, path: each.path, hosts: fewOf(each.hosts, 5)}),
      ),
      ...(left.length > 0 ? [absorbText(language, 'why')] : []),
      ...(writes ? [absorbText(language, 'written', {count: taken.length, file, before})] : []),
    ];
    io.stdout(
      `${options.json ? JSON.stringify({schema: 1, written: writes, taken, left}) : lines.join('\n') || absorbText(language, 'none')}\n`,
    );
    return left.length === 0 ? 0 : 1;
  });
}
