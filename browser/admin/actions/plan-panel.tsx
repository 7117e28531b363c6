// Shows the result of planning: the plan with its confirmation, or the refusal with every unmet condition.

import {Button} from '@mantine/core';
import type {ReactNode} from 'react';
import {useState} from 'react';
import type {ActionInfo, ActionInput, Planned, PlanResponse} from '../../shared/api/actions.ts';
import {runPlan} from '../../shared/api/actions.ts';
import {callApi} from '../../shared/api/call-api.ts';
import type {Failure} from '../../shared/api/failure.ts';
import {FindingList} from '../../shared/findings/finding-list.tsx';
import {CommandLine} from '../../shared/kit/command-line.tsx';
import {FailureNote, Note} from '../../shared/kit/failure-note.tsx';
import {Panel} from '../../shared/kit/panel.tsx';
import {DangerMark} from '../../shared/plan/danger-mark.tsx';
import {asFindings} from '../../shared/plan/plan-findings.ts';
import {Evidence, PlanView} from '../../shared/plan/plan-view.tsx';
import {usePlanWords} from '../../shared/plan/use-plan-words.ts';
import {useRoute} from '../../shared/route/router.tsx';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import {commandOf} from './command-of.ts';
import {Confirm} from './confirm.tsx';

type PlanPanelProps = {
  readonly offer: ActionInfo;
  readonly input: ActionInput;
  readonly answer: PlanResponse;
  readonly again: () => void;
};

export function PlanPanel({offer, input, answer: response, again}: PlanPanelProps): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const read = usePlanWords();
  const button = (
    <Button variant="default" size="compact-xs" onClick={again}>
      {t('plan.again')}
    </Button>
  );
  if (response.kind === 'refusal') {
    return (
      <Panel title={t('plan.refused-heading')} tone="critical" aside={button}>
        <p>{t('plan.refused-lead')}</p>
        {response.evidence !== null && <Evidence evidence={response.evidence} />}
        <FindingList findings={asFindings(response.findings, language)} />
      </Panel>
    );
  }
  const {plan} = response;
  const tone = plan.danger === 'safe' ? undefined : plan.danger === 'disruptive' ? 'warning' : 'critical';
  return (
    <Panel
      title={`${t('plan.heading')}: ${read(plan.title)}`}
      tone={tone}
      aside={
        <>
          <DangerMark danger={plan.danger} />
          {button}
        </>
      }
    >
      {response.kind === 'needs-evidence' && response.why !== null && (
        <Note level="warning">{t('plan.evidence', {why: response.why})}</Note>
      )}
      <PlanView plan={plan} />
      <RunIt offer={offer} input={input} planned={response} />
    </Panel>
  );
}

type RunItProps = {readonly offer: ActionInfo; readonly input: ActionInput; readonly planned: Planned};

function RunIt({offer, input, planned}: RunItProps): ReactNode {
  const t = useTranslate();
  const {go} = useRoute();
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<Failure | null>(null);
  const {plan, planHash, confirmation, why, lockedBy} = planned;
  const [holder] = lockedBy;
  if (confirmation === 'terminal') {
    const command = commandOf(offer, input, plan);
    return (
      <Note level="critical">
        <p style={{margin: '0 0 0.5rem'}}>{t('plan.terminal', {why: why ?? t(`danger.${plan.danger}`)})}</p>
        <CommandLine title={t('plan.terminal-do')} command={command} />
      </Note>
    );
  }
  if (holder !== undefined) {
    return <Note level="warning">{t('plan.locked', {operator: holder.operator, title: holder.title})}</Note>;
  }
  const run = async (confirmed: {readonly confirm?: string; readonly reason?: string}): Promise<void> => {
    setBusy(true);
    const response = await callApi(runPlan(offer.id, input, {planHash, ...confirmed}));
    setBusy(false);
    if (response.kind === 'ok') go(`runs/${encodeURIComponent(response.value.runId)}`);
    else setFailure(response.failure);
  };
  return (
    <>
      {failure !== null && <FailureNote failure={failure} />}
      <Confirm
        plan={plan}
        typed={confirmation === 'target'}
        why={String(input['why'] ?? '')}
        busy={busy}
        run={(confirmed) => void run(confirmed)}
      />
    </>
  );
}
