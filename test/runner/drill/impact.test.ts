// Findings during a drill: which ones abort it, which are only recorded, and what a failed status check does.

import {expect, it} from 'vitest';
import {asFinding, type Finding} from '../../../src/base/core/finding.ts';
import {Impact} from '../../../src/engine/runner/drill/impact.ts';

const finding = (code: string, level: Finding['level']): Finding =>
  asFinding({code, level, where: 'server2', params: {}});

function harmOf(look: () => Promise<readonly Finding[]>) {
  const told: string[] = [];
  const support = {read: async () => ({level: 'critical' as const, findings: await look()})};
  return {harm: new Impact({support, progress: (line) => told.push(String(line))}, () => 1_234), told};
}

it('aborts for two active slurmctld, but not for the node that the drill stopped', async () => {
  const {harm} = harmOf(async () => [finding('GaleraNodeDown', 'critical'), finding('SlurmDualControl', 'critical')]);
  await harm.probe(AbortSignal.timeout(1_000));
  expect(harm.abortFinding?.code).toBe('SlurmDualControl');
  expect(harm.seen).toEqual([
    {code: 'GaleraNodeDown', where: 'server2', at: 1_234},
    {code: 'SlurmDualControl', where: 'server2', at: 1_234},
  ]);
});

it('does not abort for a finding that is not yet critical', async () => {
  const {harm} = harmOf(async () => [finding('GaleraSplitBrain', 'warning')]);
  await harm.probe(AbortSignal.timeout(1_000));
  expect(harm.abortFinding).toBeNull();
});

it('reports a finding once if it appears only after the fault was undone', async () => {
  const {harm} = harmOf(async () => []);
  const judged = {level: 'critical' as const, findings: [finding('SlurmDualControl', 'critical')]};
  harm.recordAfterRestore(judged);
  harm.recordAfterRestore(judged);
  expect(harm.afterRestore.map(({code}) => code)).toEqual(['SlurmDualControl']);
  expect(harm.abortFinding).toBeNull();
});

it('reports a failed status check and lets the drill continue', async () => {
  const {harm, told} = harmOf(async () => {
    throw new Error('no answer');
  });
  await harm.probe(AbortSignal.timeout(1_000));
  expect(told.join('\n')).toContain('no answer');
  expect(harm.abortFinding).toBeNull();
});
