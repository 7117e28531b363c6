// Shows a danger level with the same wording as the CLI.

import type {ReactNode} from 'react';
import type {Danger} from '../../../src/base/core/plan.ts';
import {LevelMark} from '../kit/level-mark.tsx';
import {useTranslate} from '../words/use-words.tsx';

const levels = {safe: 'ok', disruptive: 'warning', destructive: 'critical'} as const;

export function DangerMark({danger}: {readonly danger: Danger}): ReactNode {
  const t = useTranslate();
  return <LevelMark level={levels[danger]} word={t(`danger.${danger}`)} />;
}
