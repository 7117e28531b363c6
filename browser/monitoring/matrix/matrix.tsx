// The matrix, with a row per service and a column per controller, plus each service's fault tolerance and summary.

import type {ReactNode} from 'react';
import {translate} from '../../../src/base/core/message.ts';
import {type ServiceId, services} from '../../../src/base/core/service.ts';
import type {CellStatus, Status} from '../../shared/api/status.ts';
import {LevelMark, LevelSign} from '../../shared/kit/level-mark.tsx';
import {bestTolerance, Pips} from '../../shared/kit/pips.tsx';
import {Link} from '../../shared/route/router.tsx';
import {useTimeWords, useTranslate, useWords} from '../../shared/words/use-words.tsx';
import style from './matrix.module.css';

export function Matrix({status}: {readonly status: Status}): ReactNode {
  const t = useTranslate();
  const hosts = Object.keys(status.controllers);
  return (
    <div className={style['place']}>
      <table className={style['matrix']}>
        <thead>
          <tr>
            <th scope="col">{t('matrix.service')}</th>
            {hosts.map((host) => (
              <th scope="col" key={host} className={style['host']}>
                <HostHead host={host} status={status} />
              </th>
            ))}
            <th scope="col">{t('matrix.may-lose')}</th>
            <th scope="col">{t('matrix.line')}</th>
          </tr>
        </thead>
        <tbody>
          {services.map((service) => (
            <ServiceRow key={service} service={service} hosts={hosts} status={status} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** An unreachable controller is marked in its column header, to distinguish a host failure from a service failure. */
function HostHead({host, status}: {readonly host: string; readonly status: Status}): ReactNode {
  const controller = status.controllers[host];
  const owner = status.vip.owners.includes(host);
  return (
    <>
      <span className={style['name']}>
        {controller?.reach === 'lost' && <LevelSign level={controller.confirmed_lost ? 'critical' : 'unknown'} />}
        {host}
        {owner && <span className={style['vip']}>VIP</span>}
      </span>
      <span className={style['address']}>{controller?.address}</span>
    </>
  );
}

type ServiceRowProps = {readonly service: ServiceId; readonly hosts: readonly string[]; readonly status: Status};

function ServiceRow({service, hosts, status}: ServiceRowProps): ReactNode {
  const t = useTranslate();
  const {language} = useWords();
  const verdict = status.services[service];
  if (verdict === undefined) return null;
  const members = Object.values(verdict.controllers).filter((cell) => cell.verdict !== 'none').length;
  const left = status.tolerance[service];
  return (
    <tr data-level={verdict.verdict}>
      <th scope="row">
        <Link to={`services/${service}`}>{service}</Link>
        <LevelMark level={verdict.verdict} />
      </th>
      {hosts.map((host) => (
        <td key={host} data-label={host}>
          <HostCell cell={verdict.controllers[host]} now={status.at} />
        </td>
      ))}
      <td data-label={t('matrix.may-lose')}>
        {left === undefined ? (
          <span className="quiet">–</span>
        ) : (
          <Pips left={left} best={bestTolerance(service, members)} />
        )}
      </td>
      <td className={style['line']} data-label="">
        {translate(verdict.line, language)}
      </td>
    </tr>
  );
}

/** A lost reading shows how long it has been lost. */
function HostCell({cell, now}: {readonly cell: CellStatus | undefined; readonly now: number}): ReactNode {
  const time = useTimeWords();
  const t = useTranslate();
  const {language} = useWords();
  if (cell === undefined) return <span className="quiet">{t('cell.nothing')}</span>;
  const word = translate(cell.word, language);
  if (cell.reading !== 'lost')
    return <LevelMark level={cell.verdict} word={word === '' ? t(`level.${cell.verdict}`) : word} />;
  const lost = cell.at === null ? t('cell.lost-never') : t('cell.lost', {age: time.age(Math.max(0, now - cell.at))});
  return <LevelMark level={cell.verdict === 'ok' ? 'unknown' : cell.verdict} word={lost} />;
}
