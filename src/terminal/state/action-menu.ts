// Groups the action menu by task, as `--help` groups the commands.

import type {ActionForm} from '../../base/core/action-form.ts';
import type {Message} from '../../base/core/message.ts';
import type {ServiceId} from '../../base/core/service.ts';
import {uiText} from '../../base/text/console.ts';
import {commandGroups} from '../../base/text/help/layout.ts';

export type MenuGroup = {readonly title: Message; readonly forms: readonly ActionForm[]};

const commandOf = ({id}: ActionForm): string => (id === 'phases' ? 'setup' : (id.split(' ', 1)[0] ?? id));

/** The actions for the service under the cursor come first. A recording may have actions of another version. */
export function actionMenu(forms: readonly ActionForm[], service: ServiceId | null): readonly MenuGroup[] {
  const own = forms.filter(({services}) => service !== null && services.includes(service));
  const ownTitle = (language: 'en' | 'ko'): string => uiText(language, 'actions.for-service', {service: service ?? ''});
  const groupOf = (form: ActionForm) =>
    commandGroups.find(({commands}) => commands.includes(commandOf(form))) ?? commandGroups.at(-1);
  return [
    {title: {en: ownTitle('en'), ko: ownTitle('ko')}, forms: own},
    ...commandGroups.map((group) => ({
      title: group.title,
      forms: forms.filter((form) => !own.includes(form) && groupOf(form) === group),
    })),
  ].filter((group) => group.forms.length > 0);
}
