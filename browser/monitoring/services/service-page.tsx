// The page of one service, with its verdict, findings and facts.

import type {ReactNode} from 'react';
import {translate} from '../../../src/base/core/message.ts';
import type {ServiceStatus, Status} from '../../shared/api/status.ts';
import {factTitle, factValue} from '../../shared/facts/fact-words.ts';
import {FindingList} from '../../shared/findings/finding-list.tsx';
import {LiveBody} from '../../shared/frame/live-body.tsx';
import {Note} from '../../shared/kit/failure-note.tsx';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {PageHead} from '../../shared/kit/page-head.tsx';
import {EmptyState, Panel} from '../../shared/kit/panel.tsx';
import {bestTolerance, Pips} from '../../shared/kit/pips.tsx';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';
import {FactTable} from './fact-table.tsx';
import style from './service-page.module.css';

export function ServicePage({name}: {readonly name: string}): ReactNode {
  const t = useTranslate();
  return (
    <>
      <PageHead title={name} />
      <LiveBody>
        {(status) => {
          const service = status.services[name];
          if (service === undefined) return <Note level="unknown">{t('services.none', {name})}</Note>;
          return <ServiceParts name={name} service={service} status={status} />;
        }}
      </LiveBody>
    </>
  );
}

type ServicePartsProps = {readonly name: string; readonly service: ServiceStatus; readonly status: Status};

function ServiceParts({name, service, status}: ServicePartsProps): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const findings = status.findings.filter((finding) => finding.service === name);
  const members = Object.values(service.controllers).filter(({verdict}) => verdict !== 'none').length;
  const left = status.tolerance[name];
  const shared = Object.keys(service.facts);
  return (
    <div className="stack">
      <div className={style['verdict']}>
        <LevelMark level={service.verdict} large />
        <span>{translate(service.line, language)}</span>
        {left !== undefined && (
          <span className={style['lose']}>
            {t('matrix.may-lose')} <Pips left={left} best={bestTolerance(name, members)} />
          </span>
        )}
      </div>
      <Panel title={t('findings.title')} flush>
        {findings.length === 0 ? (
          <EmptyState>{t('service.no-findings', {service: name})}</EmptyState>
        ) : (
          <FindingList findings={findings} />
        )}
      </Panel>
      {shared.length > 0 && (
        <Panel title={t('services.of-cluster')}>
          <dl className={style['shared']}>
            {shared.map((key) => (
              <div key={key}>
                <dt>{factTitle(name, key, language)}</dt>
                <dd>{factValue(key, service.facts[key], language)}</dd>
              </div>
            ))}
          </dl>
        </Panel>
      )}
      <Panel title={t('services.facts')} flush>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard */}
        <section className={style['scroll']} tabIndex={0} aria-label={`${name}: ${t('services.fact')}`}>
          <FactTable name={name} service={service} now={status.at} />
        </section>
      </Panel>
    </div>
  );
}
