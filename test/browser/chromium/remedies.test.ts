// A finding in the portal leads to its fix.

import {describe, expect, it} from 'vitest';
import {canBrowse, useSite} from './use-site.ts';

describe.runIf(canBrowse)('a finding whose remedy is start', () => {
  const at = useSite();

  it('shows its advice, and links to the setup phase of its service', async () => {
    at.site.show('owner-lost');
    const {page} = await at.visit('oscar', '/monitoring/findings');
    const finding = page.locator('details', {hasText: 'Show the plan: start'});
    await finding.locator('summary').click();
    await finding.getByText('Advice', {exact: true}).waitFor();

    await finding.getByRole('link').click();

    await page.getByRole('heading', {name: 'Apply setup phases'}).waitFor();
    expect(await page.getByLabel('first phase').inputValue()).toBe('2');
    expect(await page.getByLabel('last phase').inputValue()).toBe('2');
  });
});
