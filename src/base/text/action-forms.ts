// The definitions of all actions that have a form, and what is derived from them: the forms, which the console, the
// command line and the portal share, the help, and the phrases (CONTRIBUTING.md#add-an-action).

import type {ActionDefinition, CommandHelp, FieldDefinition} from '../core/action-definition.ts';
import type {ActionField, ActionForm} from '../core/action-form.ts';
import {backupActions} from './actions/backup.ts';
import {deploymentActions} from './actions/deployment.ts';
import {maintenanceActions} from './actions/maintenance.ts';
import {portalActions} from './actions/portal.ts';
import {repairActions} from './actions/repair.ts';
import {runActions} from './actions/run.ts';
import {slurmActions} from './actions/slurm.ts';
import {switchoverActions} from './actions/switchover.ts';
import {testingActions} from './actions/testing.ts';

export const formActions = {
  ...deploymentActions,
  ...maintenanceActions,
  ...switchoverActions,
  ...repairActions,
  ...backupActions,
  ...slurmActions,
  ...portalActions,
  ...runActions,
  ...testingActions,
};

const definitions = Object.entries<ActionDefinition>(formActions);

/** Plain data, because recordings store the forms and the portal sends them to the browser. */
export const forms: readonly ActionForm[] = definitions.map(([id, {help: _help, phrases: _phrases, ...form}]) => ({
  id,
  ...form,
  fields: Object.entries(form.fields).flatMap(([name, field]) => shownField(name, field) ?? []),
}));

function shownField(name: string, field: FieldDefinition): ActionField | undefined {
  const {kind, title, required = false, requiredIn, inMode} = field;
  return (
    title && {
      name,
      kind,
      title,
      required,
      ...(kind === 'choice' && {choices: field.choices}),
      ...(inMode && {inMode}),
      ...(requiredIn && {requiredIn}),
    }
  );
}

export function formOf(id: string): ActionForm | undefined {
  return forms.find((form) => form.id === id);
}

export function actionHelp(): Readonly<Record<string, CommandHelp>> {
  return Object.fromEntries(definitions.flatMap(([id, {help}]) => (help === undefined ? [] : [[id, help]])));
}

type PhraseConsumer<Action> = Action extends {phrases: () => infer Table} ? (table: Table) => void : never;
/** A parameter that is inferred from a union of functions is the intersection of their parameters. */
type AllPhrases =
  PhraseConsumer<(typeof formActions)[keyof typeof formActions]> extends (table: infer Table) => void ? Table : never;

export function actionPhrases(): AllPhrases {
  return Object.assign({}, ...definitions.map(([, {phrases}]) => phrases?.()));
}
