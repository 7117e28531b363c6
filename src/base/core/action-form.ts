// An action's form and input as plain data. The forms are derived from the definitions (action-definition.ts).

import type {Message} from './message.ts';
import type {Danger} from './plan.ts';
import type {ServiceId} from './service.ts';

/** The value of one input field. */
export type ActionValue = string | number | boolean;

/** An action's input, keyed by field name. A field that was not given is absent. */
export type ActionInput = Readonly<Record<string, ActionValue>>;

/** An action with its input. This is enough to plan it again in another process. */
export type ActionRequest = {
  readonly action: string;
  readonly input: ActionInput;
  /** `CODE` or `CODE:HOST`, given with --override or chosen in the refusal dialog. */
  readonly overrides: readonly string[];
};

/**
 * The type of a field, which decides whether the operator picks from a list or types a value. `controller`, `node` (a
 * compute node) and `service` are names from the configuration, `choice` is one of `choices`, and `flag` is a boolean.
 */
export type FieldKind = 'controller' | 'node' | 'service' | 'choice' | 'flag' | 'text' | 'number';

export type ActionField = {
  /** The key in the input, in camelCase. The command-line flag is the same name in kebab-case. */
  readonly name: string;
  readonly kind: FieldKind;
  /** Describes the field in `--help` and in the title of a selection list. */
  readonly title: Message;
  /** If an optional field is omitted, the action chooses a value or refuses with a reason. */
  readonly required: boolean;
  /** An optional field is required if the field `mode` has one of these values. */
  readonly requiredIn?: readonly string[];
  /** Only for the kind `choice`. */
  readonly choices?: readonly string[];
  /** Menus and forms show this field only if the field `mode` has this value. */
  readonly inMode?: string;
};

/** One action as the menus, the console's `:` prompt and the command line offer it. */
export type ActionForm = {
  /** The command name on the command line and at the `:` prompt. Findings name their remedy by it. */
  readonly id: string;
  /** A short imperative, such as `move the VIP`. */
  readonly title: Message;
  /** One sentence on what the action does and what it leaves untouched. */
  readonly explain: Message;
  /** The highest danger level that its plan can have. Each plan states its actual level. */
  readonly danger: Danger;
  /** The services whose pages list this action first. It is empty for an action on the whole cluster. */
  readonly services: readonly ServiceId[];
  readonly fields: readonly ActionField[];
  /**
   * `own` means that the command is written by hand, because its flags differ from its fields. Otherwise the command is
   * generated, with one flag per field.
   */
  readonly command?: 'own';
  /**
   * The console runs this command in the terminal instead of showing a plan dialog, because it takes several runs,
   * prompts for passwords, edits the configuration file or only prints. `id` is its first words. `positional` names the
   * fields that follow as arguments, and the other fields become options.
   */
  readonly terminal?: {readonly positional: readonly string[]; readonly isReadOnly?: true};
};

/** The command-line flag of a field, such as `--to` or `--dry-node`. */
export function flagForField(field: Pick<ActionField, 'name'>): string {
  return `--${field.name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

export function isFieldShown(
  {inMode}: {readonly inMode?: string | null},
  input: Readonly<Record<string, unknown>>,
): boolean {
  return inMode == null || input['mode'] === inMode;
}
