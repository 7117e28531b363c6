// Records after a temporarily full disk. Intact entries remain readable, and writing continues.

import {spawnSync} from 'node:child_process';
import {appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {writeAudit} from '../../src/engine/runner/audit/replicas.ts';
import {parseRunEvent} from '../../src/engine/runner/record/follow-journal.ts';
import {makeRunDirectory} from '../../src/engine/runner/record/run-directory.ts';
import {damagedRuns, listMetas} from '../../src/engine/runner/record/run-meta.ts';

function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), 'hpcha-damaged-'));
  onTestFinished(() => rmSync(folder, {recursive: true}));
  return folder;
}

it.each([1, 30, -20, -2])('the audit chain continues after a line that was truncated at %d', async (cut) => {
  const state = scratch();
  const shell = async ([program = '', ...words]: string[], _: unknown, {stdin}: {stdin?: string}) => {
    const {status, stdout} = spawnSync(
      program,
      words.map((word) => word.replaceAll('/var/log/hpcha', state)),
      {input: stdin ?? '', encoding: 'utf8'},
    );
    return {exitCode: status, stdout};
  };
  const write = () =>
    writeAudit(
      {cluster: 'lab'} as never,
      state,
      [{host: 'server1', inspector: {inspect: shell}, writer: {run: shell}}] as never,
      {} as never,
    );
  const copies = [join(state, 'audit.jsonl'), join(state, 'audit/lab.jsonl')];
  await write();
  for (const copy of copies) appendFileSync(copy, readFileSync(copy, 'utf8').slice(0, cut));
  expect([await write(), await write()]).toEqual([[], []]);
  for (const copy of copies) {
    const [first, second, third] = readFileSync(copy, 'utf8')
      .trim()
      .split('\n')
      .toSpliced(1, 1)
      .map((line) => JSON.parse(line));
    expect([second.prev, third.prev]).toEqual([first.hash, second.hash]);
  }
});

const damaged = ['', '{"type":"st', 'null', '[]', '\0\0\0'];

it.each(damaged)('a run log line that reads %j is reported as damaged', (line) => {
  expect(parseRunEvent(line, 7, undefined)).toMatchObject({finding: {code: 'JournalLineDamaged', params: {line: 7}}});
});

it.each(damaged)('a run whose meta.json reads %j is skipped and reported', async (text) => {
  const state = scratch();
  writeFileSync(join(await makeRunDirectory(state, 'abcd1234'), 'meta.json'), text);
  expect(await listMetas(state)).toEqual([]);
  expect((await damagedRuns(state)).join()).toContain('abcd1234');
});
