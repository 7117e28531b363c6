// The page of one action: its inputs, its plan and the confirmation, which appears only after the plan.

import {Button} from '@mantine/core';
import type {FormEvent, ReactNode} from 'react';
import {useState} from 'react';
import type {ActionInfo, ActionInput, PlanResponse} from '../../shared/api/actions.ts';
import {listActions, planAction} from '../../shared/api/actions.ts';
import {callApi} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {DangerMark} from '../../shared/plan/danger-mark.tsx';
import {useResource} from '../../shared/resource/use-resource.ts';
import {Link, useRoute} from '../../shared/route/router.tsx';
import {capitalize} from '../../shared/words/capitalize.ts';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import {ActionFields, inputOf, missingIn, withFieldTitles} from './action-fields.tsx';
import {PlanPanel} from './plan-panel.tsx';

export function ActionPage({id}: {readonly id: string}): ReactNode {
  const t = useTranslate();
  const resource = useResource(listActions());
  return (
    <ResourceView resource={resource} lines={6}>
      {(offers) => {
        const offer = offers.find((one) => one.id === id);
        if (offer !== undefined) return <OneAction offer={offer} />;
        return <PageHead title={t('actions.unknown', {id})} lead={<Link to="actions">{t('actions.all')}</Link>} />;
      }}
    </ResourceView>
  );
}

type Stage =
  | {readonly kind: 'asking'}
  | {readonly kind: 'planning'}
  | {readonly kind: 'failed'; readonly failure: Failure}
  | {readonly kind: 'planned'; readonly input: ActionInput; readonly answer: PlanResponse};

function OneAction({offer}: {readonly offer: ActionInfo}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const {query} = useRoute();
  const [stage, setStage] = useState<Stage>({kind: 'asking'});
  const [fault, setFault] = useState<string | null>(null);
  const plan = async (input: ActionInput): Promise<void> => {
    setStage({kind: 'planning'});
    const response = await callApi(planAction(offer.id, input));
    setStage(
      response.kind === 'ok'
        ? {kind: 'planned', input, answer: response.value}
        : {kind: 'failed', failure: response.failure},
    );
  };
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const input = inputOf(offer, new FormData(event.currentTarget));
    const missing = missingIn(offer, input);
    setFault(missing);
    if (missing === null) void plan(input);
  };
  return (
    <>
      <PageHead title={capitalize(offer.title[language])} lead={offer.explain[language]}>
        <DangerMark danger={offer.danger} />
      </PageHead>
      <div className="stack">
        <Panel title={t('actions.fields')}>
          <form
            onSubmit={submit}
            onChange={() => stage.kind === 'planned' && setStage({kind: 'asking'})}
            className="stack"
            noValidate
          >
            <ActionFields offer={offer} given={query} missing={fault} />
            <div>
              <Button type="submit" loading={stage.kind === 'planning'}>
                {t('actions.show-plan')}
              </Button>
            </div>
          </form>
        </Panel>
        {stage.kind === 'planning' && <Note level="info">{t('actions.planning')}</Note>}
        {stage.kind === 'failed' && <FailureNote failure={withFieldTitles(stage.failure, offer, language)} />}
        {stage.kind === 'planned' && (
          <PlanPanel offer={offer} input={stage.input} answer={stage.answer} again={() => void plan(stage.input)} />
        )}
      </div>
    </>
  );
}
