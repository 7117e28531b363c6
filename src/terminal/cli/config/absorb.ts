// `config absorb`: adds settings that were edited manually on the hosts to the configuration file. It changes no host.

import {handEdits} from '../../../actions/hand-edits.ts';
import {abbreviateList} from '../../../base/core/quantity.ts';
import {absorbText} from '../../../base/text/commands.ts';
import {absorb} from '../../../engine/config/absorb.ts';
import {editableConfig} from '../edit-config.ts';
import type {CliIo} from '../io.ts';
import {languageOf} from '../language.ts';
import type {CommandOptions} from '../options.ts';
import {refusalText} from '../run/plan-text.ts';
import {withSession} from '../run/session.ts';

/** Exit code 0 on success, 1 if some settings could not be imported, and 77 if planning is refused. */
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
        absorbText(language, 'left', {text: each.text, path: each.path, hosts: abbreviateList(each.hosts, 5)}),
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
