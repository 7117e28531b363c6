// Watches the live view of a page in a real browser: what it displays, how often it reconnects and what it cannot read.

import type {Page} from 'playwright-core';
import {expect} from 'vitest';
import type {Language} from '../../../src/base/core/message.ts';

const words = {
  en: {live: 'live', ok: 'ok', down: 'is down or isolated', resolved: 'ControllerLost: resolved'},
  ko: {live: '실시간', ok: '정상', down: '다운되었거나 단절되었습니다', resolved: 'ControllerLost: 해소됨'},
} as const;

const patience = {timeout: 60_000};

export type LivePage = ReturnType<typeof watchLivePage>;

/** Call this before the page opens `/monitoring/events`. */
export function watchLivePage(page: Page, language: Language) {
  const {live, ok, down, resolved} = words[language];
  const seen = {sockets: 0, loads: 0, faults: [] as string[]};
  page.on('websocket', () => {
    seen.sockets += 1;
  });
  page.on('load', () => {
    seen.loads += 1;
  });
  page.on('pageerror', (error) => seen.faults.push(String(error)));
  page.on('console', (message) => {
    if (/unreadable event|begins anew/.test(message.text())) seen.faults.push(message.text());
  });
  const inStrip = (text: string) => page.locator('header').first().getByText(text, {exact: true}).waitFor(patience);
  const inEvents = (text: string | RegExp) => page.locator('main#content ol').getByText(text).first().waitFor(patience);
  return {
    page,
    showsOk: () => inStrip(ok),
    async showsLossOf(host: string) {
      // In Korean, a particle follows the name.
      await inEvents(new RegExp(`${host}[이가]? ${down}`));
      await inStrip(live);
    },
    async showsRecovery() {
      await inEvents(resolved);
      await inStrip(ok);
    },
    expectStayedLive(maxReconnections: number) {
      expect({language, loads: seen.loads, faults: seen.faults}).toEqual({language, loads: 1, faults: []});
      expect(seen.sockets, language).toBeGreaterThan(0);
      expect(seen.sockets - 1, `reconnections in ${language}`).toBeLessThanOrEqual(maxReconnections);
    },
  };
}
