// A button that asks for confirmation before an irreversible action.

import {Button, Group} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {Dialog} from './dialog.tsx';

type ConfirmButtonProps = {readonly label: string; readonly question: string; readonly confirmed: () => void};

export function ConfirmButton({label, question, confirmed}: ConfirmButtonProps): ReactNode {
  const [asking, setAsking] = useState(false);
  return (
    <>
      <Button variant="default" size="xs" onClick={() => setAsking(true)}>
        {label}
      </Button>
      {asking && (
        <Dialog title={label} close={() => setAsking(false)}>
          <p>{question}</p>
          <Group justify="flex-end" mt="md">
            <Button
              color="red"
              onClick={() => {
                setAsking(false);
                confirmed();
              }}
            >
              {label}
            </Button>
          </Group>
        </Dialog>
      )}
    </>
  );
}
