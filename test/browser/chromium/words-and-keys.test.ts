// Refused fields in the reader's words, keys with a Hangul keyboard, and dialogs that give the focus back.

import type {Page} from 'playwright-core';
import {describe, expect, it} from 'vitest';
import {canBrowse, useSite} from './use-site.ts';

describe.runIf(canBrowse)('a refused field', () => {
  const at = useSite();

  const faultAt = async (page: Page, name: string): Promise<string> => {
    const field = page.locator(`input[name=${name}]`);
    await page.locator(`input[name=${name}][aria-invalid=true]`).waitFor();
    const described = (await field.getAttribute('aria-describedby')) ?? '';
    const ids = described.split(' ').filter((id) => id.includes('error'));
    return page.locator(`[id="${ids[0]}"]`).innerText();
  };

  it.each([
    ['ko', '작업 제출', '숫자와 단위로 입력하십시오. 예: 4G, 512M', '정수를 입력하십시오. 예: 4'],
    [
      'en',
      'Submit the job',
      'A number with a unit is expected, for example 4G or 512M.',
      'A whole number is expected, for example 4.',
    ],
  ] as const)('of a submission says what it takes, at the field: %s', async (language, button, memory, tasks) => {
    const {page} = await at.visit('mina', '/submit', {language});
    await page.locator('input[name=memory]').fill('a lot');
    await page.getByRole('button', {name: button}).click();
    expect(await faultAt(page, 'memory')).toBe(memory);
    await page.locator('input[name=memory]').fill('512m');
    await page.locator('input[name=tasks]').fill('four');
    await page.getByRole('button', {name: button}).click();
    expect(await faultAt(page, 'tasks')).toBe(tasks);
    expect(await page.locator('input[name=memory][aria-invalid=true]').count()).toBe(0);
  });

  it('of a user says it too, also for a name that is taken and an account that does not exist', async () => {
    const {page} = await at.visit('ada', '/admin/users', {language: 'ko'});
    await page.getByRole('button', {name: '사용자 추가'}).click();
    const save = (): Promise<void> => page.getByRole('button', {name: '저장'}).click();
    await page.locator('[role=dialog] input[name=name]').fill('Kim Minji');
    await save();
    expect(await faultAt(page, 'name')).toContain('예: kim.minji');
    await page.locator('[role=dialog] input[name=name]').fill('mina');
    await save();
    await expect.poll(() => faultAt(page, 'name')).not.toContain('예');
    await page.locator('[role=dialog] input[name=name]').fill('jisu');
    await page.locator('input[name=unix]').fill('nobody-here');
    await save();
    expect(await faultAt(page, 'unix')).toContain('없는 계정입니다');
  });
});

describe.runIf(canBrowse)('the keyboard', () => {
  const at = useSite();

  /** As Chromium tells of a key while Hangul is written. */
  const pressHangul = async (page: Page, key: string, code: string, modifiers = 0): Promise<void> => {
    const session = await page.context().newCDPSession(page);
    for (const type of ['keyDown', 'keyUp'] as const)
      await session.send('Input.dispatchKeyEvent', {type, key, code, modifiers});
    await session.detach();
  };

  it('goes to pages, to the filter and to the list of keys while it writes Hangul', async () => {
    const {page} = await at.visit('mina');
    await pressHangul(page, 'ㅎ', 'KeyG');
    await pressHangul(page, 'ㅓ', 'KeyJ');
    await page.getByRole('heading', {name: 'My jobs', level: 1}).waitFor();
    // An input method that looks at the key first names no letter at all.
    await pressHangul(page, 'Process', 'KeyG');
    await pressHangul(page, 'Process', 'KeyS');
    await page.getByRole('heading', {name: 'Submit', level: 1}).waitFor();
    await page.locator('textarea').focus();
    await pressHangul(page, 'ㅎ', 'KeyG');
    await pressHangul(page, 'ㅓ', 'KeyJ');
    expect(new URL(page.url()).pathname).toBe('/submit');
  });

  it('is where it was after Escape has closed a dialog', async () => {
    const {page} = await at.visit('ada', '/admin/users');
    const focused = (): Promise<string | null> =>
      page.evaluate(
        () => document.activeElement?.getAttribute('aria-label') ?? document.activeElement?.textContent ?? null,
      );
    for (const name of ['Edit mina', 'Add a user', 'Keyboard shortcuts']) {
      const button = page.getByRole('button', {name}).first();
      await button.focus();
      await page.keyboard.press('Enter');
      await page.getByRole('dialog').waitFor();
      await page.keyboard.press('Escape');
      await page.getByRole('dialog').waitFor({state: 'detached'});
      await expect.poll(focused).toBe(name);
    }
  });
});
