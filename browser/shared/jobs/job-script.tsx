// Shows a job's script. It is read only on request, because the accounting may have to be asked for it.

import {Button} from '@mantine/core';
import {type ReactNode, useState} from 'react';
import {getScript} from '../api/jobs.ts';
import {Panel} from '../kit/panel.tsx';
import {RawText} from '../kit/raw-text.tsx';
import {ResourceView} from '../kit/resource-view.tsx';
import {useResource} from '../resource/use-resource.ts';
import {useTranslate} from '../words/use-words.tsx';

export function JobScript({id}: {readonly id: string}): ReactNode {
  const t = useTranslate();
  const [isShown, setShown] = useState(false);
  const resource = useResource(isShown ? getScript(id) : null);
  return (
    <Panel title={t('submit.script')}>
      {isShown ? (
        <ResourceView resource={resource}>{({script}) => <RawText title={id} text={script} tall />}</ResourceView>
      ) : (
        <Button variant="default" size="xs" onClick={() => setShown(true)}>
          {t('job.show-script')}
        </Button>
      )}
    </Panel>
  );
}
