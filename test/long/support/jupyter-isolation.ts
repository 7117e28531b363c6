// Checks that a hostile page cannot read or drive a real Jupyter, of the same user or of another one.

import type {Page} from 'playwright-core';
import {expect} from 'vitest';
import {attackPortal, attackSession, navigateFrom, type Victim} from '../../browser/chromium/hostile-page.ts';

const baseOf = (page: Page): string => /^.*?\/app\/\w+\//.exec(page.url())?.[0] ?? '';

export function kernelsOf(notebook: Page): Promise<readonly string[]> {
  return notebook.evaluate(async (base) => {
    const response = await fetch(`${base}api/kernels`, {signal: AbortSignal.timeout(10_000)});
    return (await response.json()).map(({id}: {id: string}) => id);
  }, baseOf(notebook));
}

/** Starts a kernel as Jupyter's own page does. */
async function startKernel(notebook: Page): Promise<Victim> {
  const kernel = await notebook.evaluate(async (base) => {
    const headers = {'x-xsrftoken': /\b_xsrf=([^;]*)/.exec(document.cookie)?.[1] ?? ''};
    const response = await fetch(`${base}api/kernels`, {method: 'POST', headers, body: '{}'});
    if (!response.ok) throw new Error(`no kernel: ${response.status} ${await response.text()}`);
    return String((await response.json()).id);
  }, baseOf(notebook));
  return {url: baseOf(notebook), socket: `api/kernels/${kernel}/channels`};
}

export type Tabs = {
  readonly portal: string;
  /** The origin of `web.apps.port`. */
  readonly shared: string;
  /** The hostile page. It is in the same browser as `notebook`. */
  readonly report: Page;
  readonly notebook: Page;
  readonly foreignNotebook: Page;
};

export async function expectJupyterIsolated({portal, shared, report, notebook, foreignNotebook}: Tabs): Promise<void> {
  for (const page of [notebook, foreignNotebook]) {
    const victim = await startKernel(page);
    const kernels = await kernelsOf(page);
    expect(await attackSession(report, victim, shared)).toEqual([]);
    expect(await navigateFrom(report, 'get', `${victim.url}tree`)).toBe(`${portal}/apps`);
    expect(await navigateFrom(report, 'post', `${victim.url}api/shutdown`)).toContain('origin-foreign');
    expect(await attackPortal(report, portal, victim.url.split('/')[4] ?? '')).toEqual([]);
    expect(await kernelsOf(page)).toEqual(kernels);
    // The same attempts work from the notebook's own page, so they failed above because of their origin.
    expect(await attackSession(page, victim, shared)).toEqual(
      expect.arrayContaining([`read ${victim.url}`, `socket ${victim.url}`]),
    );
  }
}
