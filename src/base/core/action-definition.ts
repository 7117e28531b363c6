// The definition of an action. Its command, its help, the console's menu, the portal's form, the parser of its input
// and the type that its planner receives are all derived from it.

import type {ActionForm, ActionValue} from './action-form.ts';
import type {Message, Messages} from './message.ts';

export type CommandHelp = {
  /** A short phrase for lists of commands. */
  readonly summary?: Message;
  /** Full sentences for the command's own page. */
  readonly description?: Message;
  /** Descriptions of arguments by name, and of options by their long flag. */
  readonly inputs?: Messages;
  readonly required?: readonly string[];
  /** Default: the exit codes of a run if the command has `--confirm`, otherwise plain success. */
  readonly exitCodes?: Message;
  /** Shell lines without the program's name. A group of commands shows the first example of each subcommand. */
  readonly examples?: readonly string[];
};

export type FieldDefinition = {
  /** A field without a title is in no form. Only a hand-written command sets it. */
  readonly title?: Message;
  readonly required?: boolean;
  /** The values of the field `mode` that require this field. */
  readonly requiredIn?: readonly string[];
  /** The field is shown and read only if the field `mode` has this value. */
  readonly inMode?: string;
  readonly default?: ActionValue;
  /** Several values, separated by spaces, because a stored input cannot hold a list. */
  readonly isList?: true;
  /** The error for a value that `accepts` rejects states the problem, or else shows the example. */
  readonly problem?: Message;
  readonly example?: string;
} & (
  | {readonly kind: 'flag'}
  | {readonly kind: 'number'; readonly accepts?: (value: number) => boolean}
  | {readonly kind: 'choice'; readonly choices: readonly string[]}
  | {
      readonly kind: 'text' | 'controller' | 'node' | 'service';
      readonly normalize?: (text: string) => string;
      readonly accepts?: Pick<RegExp, 'test'>;
    }
);

/** By the key in the input, in camelCase. The command-line flag is the same name in kebab-case. */
export type Fields = Readonly<Record<string, FieldDefinition>>;

export type ActionDefinition = Pick<ActionForm, 'title' | 'explain' | 'danger' | 'services' | 'command'> & {
  readonly fields: Fields;
  /** The summary defaults to the title, the description to `explain`, and each option to the title of its field. */
  readonly help?: CommandHelp;
  /** Phrases for `t()` that only this action's plan uses. */
  readonly phrases?: () => Readonly<Record<string, string>>;
};

/** Type-checks definitions by their ID, and returns them unchanged. */
export function defineActions<const Table extends Readonly<Record<string, ActionDefinition>>>(table: Table): Table {
  return table;
}

type SingleValue<Field> = Field extends {readonly choices: readonly (infer Choice)[]}
  ? Choice
  : Field extends {readonly kind: 'number'}
    ? number
    : Field extends {readonly kind: 'flag'}
      ? Field extends {readonly default: false}
        ? boolean
        : true
      : string;

type Value<Field> = Field extends {readonly isList: true} ? readonly SingleValue<Field>[] : SingleValue<Field>;

type AlwaysSet = {readonly required: true} | {readonly default: ActionValue};

/** The input after it was parsed against these fields. */
export type ParsedInput<Table> = {
  readonly [Name in keyof Table as Table[Name] extends AlwaysSet ? Name : never]: Value<Table[Name]>;
} & {readonly [Name in keyof Table as Table[Name] extends AlwaysSet ? never : Name]?: Value<Table[Name]>};
