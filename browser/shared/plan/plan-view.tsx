// Shows a plan: its risks, evidence, notes and the steps of each stage.

import type {ReactNode} from 'react';
import type {ShownEvidence, ShownPlan, ShownStep} from '../api/actions.ts';
import {FindingList} from '../findings/finding-list.tsx';
import {Note} from '../kit/failure-note.tsx';
import {EmptyState} from '../kit/panel.tsx';
import {RawText} from '../kit/raw-text.tsx';
import {capitalize} from '../words/capitalize.ts';
import {useTranslate, useWords} from '../words/use-words.tsx';
import {operationLine} from './operation-words.ts';
import {asFindings} from './plan-findings.ts';
import style from './plan-view.module.css';
import {usePlanWords} from './use-plan-words.ts';

export function PlanView({plan}: {readonly plan: ShownPlan}): ReactNode {
  const t = useTranslate();
  const read = usePlanWords();
  const {language} = useWords();
  const hosts = new Set(plan.steps.map(({on}) => on)).size;
  const noteLevel = plan.danger === 'safe' ? 'info' : plan.danger === 'disruptive' ? 'warning' : 'critical';
  return (
    <div className="stack">
      <p className={style['counts']}>{t('plan.size', {steps: plan.steps.length, hosts})}</p>
      <Note level={noteLevel}>
        <b>{capitalize(t('plan.may-lose'))}:</b> {read(plan.mayLose)}
      </Note>
      {plan.evidence !== null && <Evidence evidence={plan.evidence} />}
      {plan.notes.length > 0 && <FindingList findings={asFindings(plan.notes, language)} />}
      {plan.steps.length === 0 && <EmptyState>{t('plan.nothing')}</EmptyState>}
      <ol className={style['stages']}>
        {plan.stages.map((stage) => {
          const steps = plan.steps.filter((step) => step.stage === stage.id);
          if (steps.length === 0) return null;
          return (
            <li key={stage.id}>
              <h3>{t('plan.stage', {title: read(stage.title), count: steps.length})}</h3>
              {steps.map((step) => (
                <OneStep key={step.id} step={step} />
              ))}
            </li>
          );
        })}
      </ol>
    </div>
  );
}

function OneStep({step}: {readonly step: ShownStep}): ReactNode {
  const t = useTranslate();
  const read = usePlanWords();
  return (
    <details className={style['step']}>
      <summary>
        <span className={style['on']}>{step.on}</span>
        <span>{read(step.title)}</span>
        <span className={style['operation']}>{operationLine(step.operation)}</span>
      </summary>
      <dl className={style['detail']}>
        <Checks title={t('plan.before')} checks={step.before} />
        <Checks title={t('plan.after')} checks={step.after} />
        <dt>{t('plan.raw')}</dt>
        <dd>
          <RawText title={t('plan.raw')} text={JSON.stringify(step.operation, null, 2)} />
        </dd>
      </dl>
    </details>
  );
}

function Checks({title, checks}: {readonly title: string; readonly checks: ShownStep['before']}): ReactNode {
  if (checks.length === 0) return null;
  return (
    <>
      <dt>{title}</dt>
      <dd>
        {checks.map(({name, on, args}) => (
          <div key={`${name} ${on ?? ''} ${JSON.stringify(args)}`} className="mono">
            {[
              name,
              ...Object.entries(args).map(([key, value]) => `${key}=${String(value)}`),
              on === null ? '' : `@${on}`,
            ].join(' ')}
          </div>
        ))}
      </dd>
    </>
  );
}

/** Shows the evidence table, one row per candidate, before any confirmation. */
export function Evidence({evidence}: {readonly evidence: ShownEvidence}): ReactNode {
  const read = usePlanWords();
  return (
    <div className={style['evidence']}>
      <table className="plain">
        <thead>
          <tr>
            {evidence.head.map((title) => (
              <th scope="col" key={String(title)}>
                {read(title)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {evidence.rows.map((row) => (
            <tr key={row.join('|')}>
              {row.map((cell, column) => (
                <td key={`${evidence.head[column] ?? ''} ${cell}`}>{read(cell)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
