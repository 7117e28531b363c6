// Makes the help and the parser's errors of a whole table of commands Korean.

import type {Command} from 'commander';
import stringWidth from 'string-width';
import type {ActionForm} from '../core/action-form.ts';
import {forms} from '../text/action-forms.ts';
import {helpTexts} from '../text/help.ts';
import {recognized} from '../text/stored.ts';

export function inKorean(program: Command): void {
  const all: readonly ActionForm[] = forms;
  const ofActions = all.flatMap(({explain, fields}) => [explain, ...fields.map(({title}) => title)]);
  const known = new Map([...Object.entries(helpTexts), ...ofActions.map(({en, ko}) => [en, ko] as const)]);
  const korean = (text: string): string => text.replace(/\S.*/g, (line) => known.get(line) ?? line);
  const {writeOut, writeErr} = program.configureOutput();
  const translate = (command: Command): void => {
    command.configureHelp({
      ...command.configureHelp(),
      displayWidth: stringWidth,
      styleTitle: korean,
      styleDescriptionText: korean,
      optionDescription: ({description, argChoices}) =>
        `${korean(description)}${argChoices === undefined ? '' : ` (${argChoices.join(', ')})`}`,
    });
    command.configureOutput({
      writeOut: (text) => writeOut?.(korean(text)),
      writeErr: (text) => writeErr?.(korean(text)),
      outputError: (text, write) => write(recognized(text).ko),
    });
    command.commands.forEach(translate);
  };
  translate(program);
}
