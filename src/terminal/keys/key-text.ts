// Chooses the description of a key. One command can mean different things on different pages: Tab opens the next
// service on a service page, and filters by the next controller on the log page.

import type {CommandId, Scope} from '../../base/core/command.ts';
import {type UiTextId, uiTexts} from '../../base/text/console.ts';

/** The ID of the text that describes a command on the given page, for the hints line or for the help. */
export function keyTextId(kind: 'hint' | 'help', command: CommandId, scope: Scope): KeyTextId {
  const specific = `${kind}.${command}.${scope}`;
  return isKeyTextId(specific) ? specific : `${kind}.${command}`;
}

type KeyTextId = Extract<UiTextId, `${'hint' | 'help'}.${string}`>;

function isKeyTextId(id: string): id is KeyTextId {
  return Object.hasOwn(uiTexts, id);
}
