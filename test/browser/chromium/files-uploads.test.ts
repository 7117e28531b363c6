// Uploads on the page of files: what is interrupted goes on, and nothing is ever mixed up or called done too early.

import {existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import type {Page} from 'playwright-core';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {canBrowse, useSite} from './use-site.ts';

const minutes = 60_000;

describe.runIf(canBrowse)('uploads', () => {
  const at = useSite();
  let chosen = '';
  beforeAll(() => {
    chosen = mkdtempSync('/dev/shm/hpcha-chosen-');
  });
  afterAll(() => rmSync(chosen, {recursive: true}));

  /** From the disk, as a person does: handed over as text, 20 MB alone take longer than all the rest. */
  const choose = (page: Page, name: string, buffer: Buffer): Promise<void> => {
    writeFileSync(`${chosen}/${name}`, buffer);
    return page.locator('input[type=file]').setInputFiles(`${chosen}/${name}`);
  };
  const stored = (name: string): Buffer | null => {
    const file = `${at.site.storage.home('mina')}/${name}`;
    return existsSync(file) ? readFileSync(file) : null;
  };
  const files = async (): Promise<Page> => {
    const {page} = await at.visit('mina', `/files?${new URLSearchParams({path: at.site.storage.home('mina')})}`);
    await page.getByText('train.sh').waitFor();
    return page;
  };

  it('go on after an interruption, and show the file', async () => {
    const page = await files();
    at.site.faults.push({method: 'PATCH', path: /uploads/, how: 'refused', times: 2});
    await choose(page, 'data.bin', Buffer.alloc(3_000_000, 7));
    await page.getByText('done', {exact: true}).waitFor({timeout: 30_000});
    await page.getByRole('cell', {name: 'data.bin', exact: true}).waitFor();
    expect(stored('data.bin')?.length).toBe(3_000_000);
  });

  it('go on where an answer never came', async () => {
    const page = await files();
    at.site.faults.push({method: 'PATCH', path: /uploads/, how: 'unanswered', times: 1});
    const buffer = Buffer.alloc(20 * 1024 * 1024, 7);
    await choose(page, 'mute.bin', buffer);
    await page.getByText('done', {exact: true}).waitFor({timeout: 90_000});
    expect(stored('mute.bin')?.equals(buffer)).toBe(true);
  }, 120_000);

  it('go on as the same upload after the session had to be renewed in the middle of it', async () => {
    const page = await files();
    const fault = {method: 'PATCH', path: /uploads/, how: 'refused' as const, times: 1};
    at.site.faults.push(fault);
    await choose(page, 'long.bin', Buffer.alloc(2_000_000, 3));
    await expect.poll(() => fault.times, {interval: 5, timeout: 30_000}).toBe(0);
    at.site.pass(11 * minutes);
    await page.getByText('done', {exact: true}).waitFor({timeout: 30_000});
    const begun = at.site.seen.filter(({method, path}) => method === 'POST' && path === '/api/files/uploads');
    expect(begun).toHaveLength(1);
  });

  it('never mix a file with another one of its name and size, and call nothing done that has no name', async () => {
    const page = await files();
    await beginUpload(page, `${at.site.storage.home('mina')}/data.bin`, 3_000_000, 1_000_000);
    const buffer = Buffer.alloc(3_000_000, 7);
    await choose(page, 'data.bin', buffer);
    await page.getByText('done', {exact: true}).waitFor({timeout: 20_000});
    expect(stored('data.bin')?.equals(buffer)).toBe(true);
    await choose(page, 'data.bin', Buffer.alloc(3_000_000, 9));
    await page
      .getByText(/already|exists|taken/)
      .first()
      .waitFor();
    expect(stored('data.bin')?.equals(buffer)).toBe(true);
  });

  it('that were begun elsewhere and not finished are listed, and can be given up', async () => {
    const page = await files();
    await beginUpload(page, `${at.site.storage.home('mina')}/genome.tar`, 6_000_000, 1_500_000);
    await beginUpload(page, `${at.site.storage.home('mina')}/inputs/mesh.h5`, 3_000_000, 1_500_000);
    await page.reload();
    await page.getByText('Choose the same file again to resume').waitFor();
    await page.getByRole('progressbar', {name: 'Progress of genome.tar'}).waitFor();
    await page.getByRole('button', {name: 'Cancel genome.tar'}).click();
    await page.getByText('genome.tar').first().waitFor({state: 'detached'});
    await page.getByRole('progressbar', {name: 'Progress of mesh.h5'}).waitFor();
  });
});

/** As another machine of the same person began it, by the protocol alone (tus 1.0.0). */
async function beginUpload(page: Page, path: string, size: number, received: number): Promise<void> {
  const status = await page.evaluate(
    async ([to, length, piece]) => {
      const csrf = localStorage.getItem('hpcha:csrf') ?? '';
      const common = {'tus-resumable': '1.0.0', 'x-hpcha-csrf': csrf};
      const encoded = btoa(String.fromCharCode(...new TextEncoder().encode(to)));
      const made = await fetch('/api/files/uploads', {
        method: 'POST',
        headers: {
          ...common,
          'upload-length': String(length),
          'upload-metadata': `path ${encoded},modified ${btoa('1')}`,
        },
      });
      const sent = await fetch(made.headers.get('location') ?? '', {
        method: 'PATCH',
        headers: {...common, 'upload-offset': '0', 'content-type': 'application/offset+octet-stream'},
        body: new Uint8Array(piece).fill(1),
      });
      return sent.status;
    },
    [path, size, received] as const,
  );
  expect(status).toBe(204);
}
