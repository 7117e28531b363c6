// Encoding, line endings and copied whitespace either leave a configuration as it is, or give an error that names
// the line. That holds for the current and the legacy format.

import {chmodSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import fc from 'fast-check';
import {afterAll, describe, expect, it} from 'vitest';
import {templateText} from '../../src/assets.ts';
import {translate} from '../../src/base/core/message.ts';
import {t} from '../../src/base/text/phrases.ts';
import {characterFaults} from '../../src/engine/config/file-text.ts';
import {reviewConfig, reviewFile} from '../../src/engine/config/load.ts';
import {romanized} from '../../src/engine/config/romanize.ts';
import {oldSample} from './legacy/old-sample.ts';

const today = templateText('config/my_multihead_cluster.yaml').replaceAll('change-me', 'p-own');
const folder = mkdtempSync(join(tmpdir(), 'hpcha-forms-'));
afterAll(() => rmSync(folder, {recursive: true, force: true}));

async function read(bytes: Uint8Array) {
  const path = join(folder, 'cluster.yaml');
  writeFileSync(path, bytes);
  chmodSync(path, 0o600);
  const {config, messages} = await reviewFile(path, {});
  return {config, messages};
}

function swapped(bytes: Buffer): Buffer {
  return Buffer.from(bytes).swap16();
}

/** "클러스터" in CP949. */
const korean = Buffer.from([0xc5, 0xac, 0xb7, 0xaf, 0xbd, 0xba, 0xc5, 0xcd]);

const saved: Readonly<Record<string, (text: string) => Buffer>> = {
  'with Windows line ends': (text) => Buffer.from(text.replaceAll('\n', '\r\n')),
  'with line ends of old Macs': (text) => Buffer.from(text.replaceAll('\n', '\r')),
  'with a byte-order mark': (text) => Buffer.from(`\ufeff${text}`),
  'with a comment in CP949': (text) =>
    Buffer.concat([Buffer.from('# '), korean, Buffer.from('\n'), Buffer.from(text.replaceAll(/[^\0-\x7f]/g, '.'))]),
  'with a comment in Latin-1': (text) =>
    Buffer.from(`# caf\u00e9 \u00e4\u00f6\n${text.replaceAll(/[^\0-\x7f]/g, '.')}`, 'latin1'),
  'with tabs in comments': (text) => Buffer.from(`\t# tab\n${text.replaceAll(' # ', '\t#\t')}\t\n`),
  'with blanks at the ends': (text) => Buffer.from(text.replaceAll('\n', '  \n')),
  'indented as a whole': (text) => Buffer.from(text.replaceAll(/^/gm, '    ')),
  'with other words for true and false': (text) =>
    Buffer.from(text.replaceAll(/: true\b/g, ': yes').replaceAll(/: false\b/g, ': Off')),
  'with numbers in quotation marks': (text) =>
    Buffer.from(text.replaceAll(/(priority|cpus|port|netmask|vip_prefix): (\d+)/g, '$1: "$2"')),
};

const unreadable = {
  'in UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'in UTF-16, the other order': (text) => swapped(Buffer.from(`\ufeff${text}`, 'utf16le')),
  // An odd number of characters still gives an even number of bytes.
  'in UTF-16 without a mark': (text) => Buffer.from(text.replace('…', '.'), 'utf16le'),
  'with non-breaking blanks': (text) =>
    Buffer.from(text.replaceAll(/^ +/gm, (run) => '\u00a0'.repeat(run.length)).replaceAll(/: (?=[\w"])/g, ':\u00a0')),
  'with non-breaking blanks at the ends': (text) => Buffer.from(text.replaceAll('\n', '\u00a0\n')),
};

describe.each([
  ['today’s format', today],
  ['the old format', oldSample],
])('%s', (_name, text) => {
  it.each(Object.entries(saved))('%s', async (_form, save) => {
    const plain = await read(Buffer.from(text));
    const {config, messages} = await read(save(text));
    expect(config).toEqual(plain.config);
    expect(messages).toHaveLength(plain.messages.length);
  });

  it.each(Object.entries(unreadable))('%s gives one error with the cause', async (form, save) => {
    await expect(read(save(text))).rejects.toMatchObject({
      code: 'config',
      what: expect.stringContaining(form.includes('UTF-16') ? 'not valid UTF-8' : 'no-break or invisible space'),
    });
  });
});

it('a value in CP949 gives an error that names its line and says how to save the file', async () => {
  const [before, after] = today.split('my-cluster');
  const error = await read(Buffer.concat([Buffer.from(before), korean, Buffer.from(after)])).catch((thrown) => thrown);
  expect(`${error.where} ${error.what} ${error.hint}`).toMatch(
    new RegExp(
      `cluster.yaml:${before.split('\n').length}:.*not valid UTF-8.*save the file with the encoding UTF-8`,
      's',
    ),
  );
});

it('a character fault is found only at such a character', () => {
  const pieces = fc.constantFrom('a: b', ' ', '\u00a0', '\n', '"', "'", ' #', '- ', '\ufffd', '|', '한', ',', '{');
  fc.assert(
    fc.property(fc.array(pieces, {maxLength: 30}), (parts) => {
      const text = parts.join('');
      for (const {offset} of characterFaults(text)) expect(text[offset]).toMatch(/[\u00a0\ufffd]/);
      expect(characterFaults(`a: b # ${text.replaceAll('\n', '')}\n`)).toEqual([]);
    }),
    {seed: 5, numRuns: 300},
  );
});

describe('the VIP', () => {
  const vip = (line: string) => reviewConfig('c.yaml', today.replace(/vip: 192.*\n.*vip_prefix: 24/, line), {});

  it.each([
    'vip: 192.168.1.100/24',
    'vip: 192.168.1.100/24\n  vip_prefix: 24',
    'vip: 192.168.1.100\n  vip_prefix: 255.255.255.0',
    'vip: 192.168.1.100\n  vip_prefix: "/24"',
  ])('%j has the prefix 24', (line) => {
    expect(vip(line)).toMatchObject({messages: [], config: {network: {vip: '192.168.1.100', vip_prefix: 24}}});
  });

  it('with two prefixes that differ is refused by one message', () => {
    expect(vip('vip: 192.168.1.100/16\n  vip_prefix: 24').messages).toMatchObject([
      {level: 'error', key: 'network.vip'},
    ]);
  });
});

describe('a cluster with a Korean name', () => {
  it('keeps its name, and gets a romanised name for Slurm', () => {
    const {config, messages} = reviewConfig('c.yaml', today.replace('my-cluster', '한국 연구소 1'), {});
    expect(messages).toEqual([]);
    expect(config).toMatchObject({cluster: {name: '한국 연구소 1'}, slurm: {cluster_name: 'hanguk_yeonguso_1'}});
  });

  it('is named in Korean sentences too, with a blank in it', () => {
    expect(translate(t('set up {cluster}', {cluster: '한국 연구소'}), 'ko')).toBe('한국 연구소 구성');
  });

  it('has the same name in composed and decomposed Hangul', () => {
    const parts = reviewConfig('c.yaml', today.replace('my-cluster', '한국'.normalize('NFD')), {});
    expect(parts.config?.cluster.name).toBe('한국');
  });

  it('uses slurm.cluster_name if it is set', () => {
    const text = today.replace('my-cluster', '한국').replace('slurm:\n', 'slurm:\n  cluster_name: korea\n');
    expect(reviewConfig('c.yaml', text, {}).config?.slurm.cluster_name).toBe('korea');
  });

  it.each([
    ['서울 HPC', 'seoul_hpc'],
    ['값', 'gap'],
    ['漢', undefined],
  ])('%s in Latin letters is %s', (name, latin) => {
    expect(romanized(name)).toBe(latin);
  });
});
