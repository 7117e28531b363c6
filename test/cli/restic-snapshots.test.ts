// `backup list` and the plan of `restore` name restic snapshots by their ID and time.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {HpchaError} from '../../src/base/core/error.ts';
import {planHash} from '../../src/base/core/plan-hash.ts';
import {parseResticSnapshots} from '../../src/base/core/restic-snapshot.ts';
import {listResticSnapshots} from '../../src/engine/operate/list-restic-snapshots.ts';
import {listSnapshots} from '../../src/terminal/cli/backup-list.ts';
import {planText} from '../../src/terminal/cli/run/plan-text.ts';
import {planOf} from '../actions/support/cluster.ts';
import {configWith, servingCluster} from '../actions/support/serving-cluster.ts';
import {fakeIo} from './fake-io.ts';

const config = configWith(3, {backup: {repository: '/srv/r', password: 'in the safe'}});
const christmas = '1a2b3c4d  2026-12-25 02:30:00';
const boxingDay = '5e6f7a8b  2026-12-26 02:30:00';
const partial = '9c0d1e2f  2026-12-27 02:30:00  partial';

const listing = (inspect) => listResticSnapshots({host: 'server1', inspect}, fakeIo().signal);
const listed = (...lines: readonly string[]) =>
  listing(async () => ({exitCode: 0, stdout: lines.join('\n'), stderr: ''}));
const failed = () => listing(async () => ({exitCode: 1, stdout: '', stderr: 'a banner\nFatal: wrong password\n'}));

it('the parser reads every snapshot, whatever other lines surround them', () => {
  const snapshot = fc.record({
    id: fc.stringMatching(/^[0-9a-f]{8}$/),
    time: fc
      .date({min: new Date('2020-01-01'), max: new Date('2099-01-01'), noInvalidDate: true})
      .map((date) => date.toISOString().slice(0, 19).replace('T', ' ')),
    isPartial: fc.boolean(),
  });
  const property = fc.property(fc.array(snapshot), fc.string(), (snapshots, banner) => {
    const lines = snapshots.map(({id, time, isPartial}) => `${id}  ${time}${isPartial ? '  partial' : ''}`);
    expect(parseResticSnapshots(['', ...lines, ''].join(`\nssh: ${banner}\n`))).toEqual(snapshots);
  });
  fc.assert(property, {seed: 1});
});

describe('backup list', () => {
  async function printed(resticListing) {
    const io = fakeIo();
    const answer = {kind: 'refusal', findings: []};
    const session = {io, plan: async () => ({answer, snapshot: {...servingCluster(), resticListing}, holders: [{}]})};
    return {exitCode: await listSnapshots(session, {request: {}, options: {}, flags: {}}), out: io.out()};
  }

  it('prints only a table, also while another run holds the lock', async () => {
    expect(await printed(await listed(christmas, partial))).toEqual({
      exitCode: 0,
      out: `  snapshot  time                 content\n  ${christmas}  whole\n  ${partial}\n`,
    });
  });

  it('prints all snapshots of a year', async () => {
    const lines = Array.from({length: 26}, (_, index) => `${10_000_000 + index}  2026-12-25 02:30:00`);
    expect((await printed(await listed(...lines))).out.match(/whole/g)).toHaveLength(26);
  });

  it('says so if there is no snapshot, but not if the list could not be read', async () => {
    expect((await printed(await listed())).out).toMatch(/^The repository has no snapshot/);
    expect(await printed(await failed())).toEqual({exitCode: 77, out: ''});
  });
});

describe('the plan of a restore', () => {
  const planFrom = (from: string, resticListing) =>
    planOf(
      plannerOf('restore').plan({
        config,
        snapshot: {...servingCluster(), resticListing},
        input: {database: 'labdata', from},
        overrides: [],
      }),
    );
  const fetchedId = ({steps}) => steps.find(({stage}) => stage === 'archive-fetch').operation.argv.at(-1);

  it.each([
    ['latest', '5e6f7a8b', '2026-12-26 02:30:00'],
    ['1a2b3c4d', '1a2b3c4d', '2026-12-25 02:30:00'],
    ['9c0d1e2f', '9c0d1e2f', '2026-12-27 02:30:00'],
  ])('from %s fetches %s, and names its time and the newer snapshots', async (from, id, time) => {
    const plan = planFrom(from, await listed(christmas, boxingDay, partial));
    expect(fetchedId(plan)).toBe(id);
    expect(String(plan.mayLose)).toContain(`written to labdata after snapshot ${id} of ${time}.`);
    expect([plan.title, ...plan.steps.map(({title}) => title)].join('\n')).not.toMatch(/latest|backup fetched/);
    expect(planText(plan, 'en')).toContain(partial);
  });

  it('deletes the fetched snapshot with its secrets at the end, also after a failure', async () => {
    const {stages, steps} = planFrom('latest', await listed(christmas));
    expect(stages.at(-1)).toMatchObject({id: 'archive-clean', when: 'always'});
    expect(steps.at(-1).operation.argv).toEqual(['rm', '-r', expect.stringMatching(/\/fetched$/)]);
  });

  it('changes if a snapshot is taken after the confirmation, so that the Runner refuses it', async () => {
    const confirmed = planFrom('latest', await listed(christmas));
    expect(planHash(planFrom('latest', await listed(christmas, boxingDay)))).not.toBe(planHash(confirmed));
  });

  it('does not choose a partial snapshot if there is no whole one', async () => {
    expect(fetchedId(planFrom('latest', await listed(partial)))).toBe('latest');
  });

  it('says why the snapshots could not be listed, and leaves the choice to the run', async () => {
    const timedOut = await listing(async () => {
      throw new HpchaError({code: 'timeout', where: 'server1', what: 'timed out'});
    });
    expect(planText(planFrom('latest', timedOut), 'en')).toMatch(/could not be listed\.\n +server1: timed out/);
    const plan = planFrom('latest', await failed());
    expect(planText(plan, 'en')).toMatch(/could not be listed\.\n +server1: Fatal: wrong password/);
    expect(fetchedId(plan)).toBe('latest');
  });
});
