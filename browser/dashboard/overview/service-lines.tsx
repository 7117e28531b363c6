// One line per service, with its level, summary and fault tolerance.

import type {ReactNode} from 'react';
import {translate} from '../../../src/base/core/message.ts';
import {services} from '../../../src/base/core/service.ts';
import type {Status} from '../../shared/api/status.ts';
import {LevelMark} from '../../shared/kit/level-mark.tsx';
import {bestTolerance, Pips} from '../../shared/kit/pips.tsx';
import {useTranslate, useWords} from '../../shared/words/use-words.tsx';

export function ServiceLines({status}: {readonly status: Status}): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  return (
    <table className="plain">
      <thead className="visually-hidden">
        <tr>
          <th>{t('slurm.node-state')}</th>
          <th>{t('glance.services')}</th>
          <th>{t('matrix.may-lose')}</th>
        </tr>
      </thead>
      <tbody>
        {services.map((name) => {
          const service = status.services[name];
          if (service === undefined) return null;
          const members = Object.values(service.controllers).filter(({verdict}) => verdict !== 'none').length;
          const left = status.tolerance[name];
          return (
            <tr key={name}>
              <td className="nowrap">
                <LevelMark level={service.verdict} />
              </td>
              <td>
                <a href={`/monitoring/services/${name}`}>{name}</a>
                <div className="quiet">{translate(service.line, language)}</div>
              </td>
              <td className="nowrap">
                {left === undefined ? null : <Pips left={left} best={bestTolerance(name, members)} />}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
