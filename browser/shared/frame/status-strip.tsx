// The strip at the top of every page: cluster health, fault tolerance, VIP owner and connection state.

import {ActionIcon} from '@mantine/core';
import {IconMenu2} from '@tabler/icons-react';
import type {ReactNode} from 'react';
import type {Status} from '../api/status.ts';
import {LevelMark} from '../kit/level-mark.tsx';
import type {Freshness} from '../live/live-view.ts';
import {useFreshness, useLive} from '../live/use-live.tsx';
import type {Translate} from '../words/use-words.tsx';
import {useTimeWords, useTranslate} from '../words/use-words.tsx';
import style from './status-strip.module.css';

type StatusStripProps = {
  /** Adds the fault tolerance and the VIP owner, which mean little to a researcher. */
  readonly withDetails: boolean;
  readonly openMenu: () => void;
};

export function StatusStrip({withDetails, openMenu}: StatusStripProps): ReactNode {
  const t = useTranslate();
  const {status} = useLive();
  const fresh = useFreshness();
  return (
    <div className={style['strip']}>
      <ActionIcon
        className={style['menu'] ?? ''}
        variant="subtle"
        color="gray"
        size="lg"
        c="var(--ink)"
        onClick={openMenu}
        aria-label={t('frame.menu')}
      >
        <IconMenu2 size={20} aria-hidden />
      </ActionIcon>
      <Verdict status={status} fresh={fresh} />
      {withDetails && status !== null && fresh.kind === 'live' && (
        <>
          <span className={style['fact']} data-warn={status.tolerance['cluster'] === 0 ? true : undefined}>
            {toleranceText(status, t)}
          </span>
          <span className={style['fact']} data-bad={vipIsBad(status) ? true : undefined}>
            {vipText(status, t)}
          </span>
        </>
      )}
      <span className={style['spring']} />
      <LiveMark fresh={fresh} />
    </div>
  );
}

/** A stale status is shown as unknown, followed by the last known level. */
function Verdict({status, fresh}: {readonly status: Status | null; readonly fresh: Freshness}): ReactNode {
  const t = useTranslate();
  if (status !== null && fresh.kind === 'live') return <LevelMark level={status.verdict} large />;
  return (
    <>
      <LevelMark level="unknown" large />
      {status !== null && (
        <span className={style['fact']}>{t('live.last-known', {level: t(`level.${status.verdict}`)})}</span>
      )}
    </>
  );
}

function LiveMark({fresh}: {readonly fresh: Freshness}): ReactNode {
  const time = useTimeWords();
  const t = useTranslate();
  const {node} = useLive();
  const state = fresh.kind === 'live' ? 'live' : fresh.kind === 'waiting' ? 'connecting' : 'lost';
  const detail = fresh.kind === 'waiting' ? '' : t('live.from', {node: node ?? '?', age: time.age(fresh.ageMs)});
  return (
    <span className={style['live']} data-state={state}>
      <span className={style['beat']} aria-hidden="true" />
      <span>
        <span className="visually-hidden">{t('live.label', {state: ''})}</span>
        <b>{t(`live.${state}`)}</b> <span className={style['detail']}>{detail}</span>
      </span>
    </span>
  );
}

function toleranceText({tolerance}: Status, t: Translate): string {
  const left = tolerance['cluster'];
  if (left === null || left === undefined) return t('header.may-lose-unknown');
  if (left <= 0) return t('header.may-lose-0');
  return left === 1 ? t('header.may-lose-1') : t('header.may-lose-n', {count: left});
}

function vipIsBad({vip, services}: Status): boolean {
  const level = services['keepalived']?.verdict;
  return vip.owners.length > 1 || (vip.owners.length === 0 && level !== 'none' && level !== 'unknown');
}

/** Uses the same wording as the console's header. */
function vipText({vip: {address, owners}, services}: Status, t: Translate): string {
  if (owners.length > 0) return t('header.vip-on', {vip: address, owners: owners.join(' + ')});
  const level = services['keepalived']?.verdict;
  if (level === 'none') return t('header.vip-unused', {vip: address});
  return t(level === 'unknown' || level === undefined ? 'header.vip-unknown' : 'header.vip-nowhere', {vip: address});
}
