// The report of the automatic repair: how it is parsed, and what `status` makes of it.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import type {GlusterRepairFacts} from '../../../src/base/core/facts/gluster.ts';
import {judge} from '../../../src/engine/monitor/judge.ts';
import {parseRepairReport, repairReportFile} from '../../../src/probes/glusterfs/repair-report.ts';
import {configOf, gluster, healthy, seen, withHost} from '../support/readings.ts';

const options = {seed: 34, numRuns: 200};

function output(lines: readonly string[], uptime = 1000): string {
  return [...lines.map((line) => `${repairReportFile}:${line}`), `/proc/uptime:${uptime}.52 99.10`, ''].join('\n');
}

const complete = ['uptime=990', 'result=checked', 'unreadable=1', 'stalled=2', 'kept=3'];

describe('parseRepairReport', () => {
  it('returns the counts and the age of any complete report', () => {
    const property = fc.property(
      fc.nat(),
      fc.nat(),
      fc.nat(),
      fc.nat(),
      fc.nat(),
      (at, ageSeconds, unreadable, stalled, kept) => {
        const lines = [
          `uptime=${at}`,
          'result=checked',
          `unreadable=${unreadable}`,
          `stalled=${stalled}`,
          `kept=${kept}`,
        ];
        expect(parseRepairReport(output(lines, at + ageSeconds))).toEqual({
          result: 'checked',
          ageSeconds,
          unreadable,
          stalled,
          kept,
        });
      },
    );
    fc.assert(property, options);
  });

  it('says whether the installed executable has the helper, whatever the result is', () => {
    expect(parseRepairReport(output(['result=skipped', 'helper=1']))).toEqual({result: 'skipped', hasHelper: true});
  });

  it('calls a report failed when any of its lines is damaged', () => {
    const damage = fc.string().filter((text) => !/^\d*$/.test(text));
    const property = fc.property(fc.nat(complete.length - 1), damage, (index, text) => {
      const lines = complete.with(index, `${complete[index]}${text}`);
      expect(parseRepairReport(output(lines))).toEqual({result: 'failed'});
    });
    fc.assert(property, options);
  });

  it('returns nothing where there is no report', () => {
    expect(parseRepairReport(output([]))).toBeUndefined();
  });
});

describe('findings from the reports', () => {
  const config = configOf();
  const clean = {result: 'checked', ageSeconds: 5, unreadable: 0, stalled: 0, kept: 0} as const;

  function judged(...reports: readonly GlusterRepairFacts[]) {
    const readings = reports.map((repair, index) => {
      const host = `server${index + 1}`;
      return [host, seen(gluster(config, host, {repair}))] as const;
    });
    const snapshot = withHost(healthy(config), 'glusterfs', Object.fromEntries(readings));
    return judge({snapshot, config, history: []}).findings.filter(({service}) => service === 'glusterfs');
  }

  it('has none for clean or skipped checks', () => {
    expect(judged(clean, {result: 'skipped'})).toEqual([]);
  });

  it('reports unreadable entries once, as critical, although Gluster counts nothing', () => {
    expect(judged({...clean, unreadable: 1}, {...clean, unreadable: 2})).toMatchObject([
      {code: 'GlusterEntriesUnreadable', level: 'critical', params: {count: 2}, remedy: 'heal-gluster'},
    ]);
  });

  it('warns of a stalled heal, and only mentions kept versions', () => {
    expect(judged({...clean, stalled: 4, kept: 1})).toMatchObject([
      {code: 'GlusterHealStalled', level: 'warning'},
      {code: 'GlusterVersionsKept', level: 'info'},
    ]);
  });

  it('reports a brick that waits to be marked, and the results of a comparison', () => {
    const parsed = (...lines: readonly string[]) => parseRepairReport(output(lines)) ?? clean;
    const compared = ['uptime=990', 'result=checked', 'unreadable=0', 'stalled=0', 'kept=0'];
    const reports = [parsed(...compared, 'repaired=2', 'differing=1', 'uncompared=1'), parsed('result=holding')];
    expect(
      judged(...reports)
        .map(({level, code, where}) => `${level} ${code} ${where}`)
        .sort(),
    ).toEqual([
      'info GlusterBricksRepaired server1',
      'warning GlusterBrickHeld server2',
      'warning GlusterBricksDiffer server1',
      'warning GlusterComparisonFailed server1',
    ]);
  });

  it('warns of a failed or old check, and does not repeat its counts', () => {
    expect(judged({result: 'failed'}, {...clean, ageSeconds: 901, unreadable: 1})).toMatchObject([
      {code: 'GlusterRepairNotWorking', where: 'server1'},
      {code: 'GlusterRepairNotWorking', where: 'server2'},
    ]);
  });
});
