// Shows one run from its run log: live progress while it runs, and the outcome afterwards.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import {callApi} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import type {RunStep, ShownRun} from '../../shared/api/runs.ts';
import {cancelRun, getRun} from '../../shared/api/runs.ts';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {RawText} from '../../shared/kit/raw-text.tsx';
import {ResourceView} from '../../shared/kit/resource-view.tsx';
import {operationLine} from '../../shared/plan/operation-words.ts';
import {usePlanWords} from '../../shared/plan/use-plan-words.ts';
import {useResource} from '../../shared/resource/use-resource.ts';
import {useTimeWords, useTranslate} from '../../shared/words/use-words.tsx';
import style from './run-page.module.css';
import {RunState, StepState} from './run-words.tsx';

export function RunPage({id}: {readonly id: string}): ReactNode {
  const t = useTranslate();
  const read = usePlanWords();
  const [ended, setEnded] = useState(false);
  const resource = useResource(getRun(id), ended ? undefined : 2);
  const run = resource.value;
  if (run !== null && run.state !== 'running' && !ended) setEnded(true);
  return (
    <>
      <PageHead
        title={run?.title == null ? t('run.title', {run: id}) : read(run.title)}
        lead={run === null ? undefined : <RunLead run={run} />}
      >
        {run !== null && <RunState state={run.state} result={run.result} />}
        {run?.state === 'running' && <CancelRun id={id} />}
      </PageHead>
      <ResourceView resource={resource}>{(shown) => <RunParts run={shown} />}</ResourceView>
    </>
  );
}

function RunLead({run}: {readonly run: ShownRun}): ReactNode {
  const time = useTimeWords();
  const t = useTranslate();
  const {user, console: place, reason, startedAt, endedAt} = run.meta;
  const took = endedAt === null ? '' : ` · ${time.duration(endedAt - startedAt)}`;
  const why = reason === null ? t('runs.no-reason') : t('runs.why', {reason});
  return (
    <>
      {t('run.by', {actor: `${user}@${place}`})} · {why}
      {took}
    </>
  );
}

function RunParts({run}: {readonly run: ShownRun}): ReactNode {
  const t = useTranslate();
  const {changed, unchanged, failed, unknown, skipped} = run.counts;
  const done = run.steps.filter(({result}) => result !== 'waiting' && result !== 'running').length;
  const read = usePlanWords();
  return (
    <div className="stack">
      {run.stop !== null && (
        <Note level="critical">
          {read(run.stop.what)}
          {run.stop.hint !== null && <p>{t('frame.hint', {hint: run.stop.hint})}</p>}
        </Note>
      )}
      {run.account !== null && (
        <Note level={run.result === 'done' ? 'ok' : 'warning'}>
          <b>{t('run.account')}:</b> {read(run.account)}
        </Note>
      )}
      <Panel
        title={t('runs.steps')}
        flush
        aside={
          <>
            <span>{t('run.of', {done, total: run.steps.length})}</span>
            <span>
              {t('run.counts', {changed, unchanged, failed})}
              {unknown > 0 && `, ${t('run.counts-unknown', {count: unknown})}`}
              {skipped > 0 && `, ${t('run.counts-skipped', {count: skipped})}`}
            </span>
          </>
        }
      >
        {run.steps.map((step) => (
          <OneStep key={step.id} step={step} />
        ))}
      </Panel>
    </div>
  );
}

function OneStep({step}: {readonly step: RunStep}): ReactNode {
  const time = useTimeWords();
  const t = useTranslate();
  const read = usePlanWords();
  return (
    <details className={style['step']}>
      <summary>
        <StepState result={step.result} />
        <b>{step.on}</b>
        <span>{read(step.title)}</span>
        <span className="quiet">{step.tookMs === null ? '' : time.duration(step.tookMs)}</span>
      </summary>
      <div className={style['detail']}>
        <p className="mono quiet">{operationLine(step.operation)}</p>
        {step.saw !== null && <RawText title={t('run.saw')} text={read(step.saw)} />}
        {step.diff !== null && <RawText title={t('run.diff')} text={step.diff} />}
      </div>
    </details>
  );
}

function CancelRun({id}: {readonly id: string}): ReactNode {
  const t = useTranslate();
  const [requested, setAsked] = useState(false);
  const [failure, setFailure] = useState<Failure | null>(null);
  const cancel = async (): Promise<void> => {
    const response = await callApi(cancelRun(id));
    if (response.kind === 'ok') setAsked(true);
    else setFailure(response.failure);
  };
  if (failure !== null) return <FailureNote failure={failure} />;
  if (requested) return <span className="quiet">{t('runs.cancelling')}</span>;
  return (
    <Button variant="default" onClick={() => void cancel()} title={t('runs.cancel-ask')}>
      {t('runs.cancel')}
    </Button>
  );
}
