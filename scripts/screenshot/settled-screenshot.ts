// Takes a picture of a web page that has stopped changing.

import type {Page} from 'playwright-core';

const maxAttempts = 10;

/** Takes screenshots until two are identical. A page that shows a running clock yields the last one. */
export async function settledScreenshot(page: Page, options: {readonly fullPage?: boolean} = {}): Promise<Buffer> {
  await page.evaluate('document.fonts.ready');
  let previous = await page.screenshot(options);
  for (let attempts = 0; attempts < maxAttempts; attempts += 1) {
    await page.waitForTimeout(300);
    const current = await page.screenshot(options);
    if (current.equals(previous)) break;
    previous = current;
  }
  return previous;
}
