// Asks which values apply where the form and the script's #SBATCH lines differ.

import {Button, Group} from '@mantine/core';
import type {ReactNode} from 'react';
import type {Conflict} from '../../../src/base/core/slurm/submit-form.ts';
import {DataTable} from '../../shared/kit/data-table.tsx';
import {Dialog} from '../../shared/kit/dialog.tsx';
import {useTranslate} from '../../shared/words/use-words.tsx';
import type {Draft} from './draft.ts';

type ConflictDialogProps = {
  readonly conflicts: readonly Conflict[];
  readonly fields: Draft['fields'];
  readonly send: (fields: Draft['fields']) => void;
  readonly close: () => void;
};

export function ConflictDialog({conflicts, fields, send, close}: ConflictDialogProps): ReactNode {
  const t = useTranslate();
  const cleared = Object.fromEntries(conflicts.map(({field}) => [field, '']));
  return (
    <Dialog title={t('submit.conflict')} size="lg" close={close}>
      <DataTable
        rows={conflicts}
        keyOf={({field}) => field}
        columns={[
          {title: t('submit.options'), cell: ({field}) => t(`submit.field.${field}`)},
          {title: t('submit.form'), cell: ({value}) => value},
          {title: t('submit.script'), cell: ({directive}) => <code>{directive}</code>},
        ]}
      />
      <Group justify="flex-end" mt="md">
        <Button variant="default" onClick={() => send({...fields, ...cleared})}>
          {t('submit.with-script')}
        </Button>
        <Button variant="default" onClick={() => send(fields)}>
          {t('submit.with-form')}
        </Button>
      </Group>
    </Dialog>
  );
}
