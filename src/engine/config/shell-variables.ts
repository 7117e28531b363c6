// Finds the variables of the file's `environment` section that the shell overrides with another value.

import {t} from '../../base/text/phrases.ts';
import type {ConfigMessage} from './message.ts';
import {firstFilled, substitute, type Variables} from './substitute.ts';
import {messageAt, type YamlSource} from './yaml-source.ts';

/** A variable that the file leaves empty, or takes from the shell itself, is not overridden. */
export function overriddenVariables({value}: YamlSource, shell: Variables): readonly string[] {
  const written: unknown = typeof value === 'object' && value !== null ? Reflect.get(value, 'environment') : undefined;
  const section: unknown = Reflect.get(Object(substitute({environment: written}, shell).value), 'environment');
  return Object.entries(Object(section)).flatMap(([name, own]) => {
    const isOverridden = firstFilled(shell[name]) !== undefined && firstFilled(String(own ?? '')) !== undefined;
    return isOverridden && shell[name] !== String(own) ? name : [];
  });
}

export function overriddenVariableMessages(source: YamlSource, shell: Variables): readonly ConfigMessage[] {
  return overriddenVariables(source, shell).map((name) =>
    messageAt(
      source,
      ['environment', name],
      'warning',
      t('the shell variable {name} overrides this value', {name}),
      t('to use the value in the file, run: unset {name}', {name}),
    ),
  );
}
