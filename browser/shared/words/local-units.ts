// Writes the units of a formatted duration or age in the user's language.

import type {Language} from '../../../src/base/core/message.ts';

const korean: Readonly<Record<string, string>> = {ms: '밀리초', s: '초', m: '분', h: '시간', d: '일'};

export function inLocalUnits(duration: string, language: Language): string {
  return language === 'ko' ? duration.replace(/ ?([a-z]+)/g, (whole, unit: string) => korean[unit] ?? whole) : duration;
}
