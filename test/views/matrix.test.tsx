// The matrix of the overview: what it leaves out on a small screen never turns a verdict into its opposite.

import {describe, expect, it} from 'vitest';
import type {ServiceId} from '../../src/base/core/service.ts';
import type {Judgement} from '../../src/base/core/verdict.ts';
import {joined, word} from '../../src/base/text/cells.ts';
import {buildJudgement} from '../state/builders/judgement.ts';
import {buildState} from '../state/builders/state.ts';
import {drawFrame} from './frame.tsx';

const dead: Judgement = (() => {
  const judgement = buildJudgement({tolerance: 0});
  const {mariadb, slurm} = judgement.services;
  const control = [word('slurm.nobody'), word('slurm.standbys', {count: 2}), word('slurm.nodes', {up: 0, total: 1})];
  const services = {
    ...judgement.services,
    mariadb: {...mariadb, level: 'critical', line: word('galera.non-primary', {answering: 3, total: 3})} as const,
    slurm: {...slurm, level: 'critical', line: joined(control)} as const,
  };
  return {...judgement, level: 'critical', services};
})();

function rowOf(service: ServiceId, columns: number, rows: number, language: 'en' | 'ko' = 'en'): string {
  const state = buildState({columns, rows, language, events: [{type: 'judged', judgement: dead}]});
  return drawFrame(state).lines.find((line) => line.startsWith(`   ${service} `)) ?? '';
}

describe('the line of a service', () => {
  it('begins with its judgement on a small screen, however little of it fits', () => {
    expect(rowOf('mariadb', 80, 24)).toMatch(/no Primary/);
    expect(rowOf('mariadb', 80, 24)).not.toMatch(/respond/);
    expect(rowOf('slurm', 80, 24)).toMatch(/no active/);
    expect(rowOf('slurm', 80, 24)).not.toMatch(/standby *$/);
    expect(rowOf('mariadb', 80, 24, 'ko')).toMatch(/Primary 컴/);
  });

  it('says everything where there is room', () => {
    expect(rowOf('mariadb', 200, 60)).toMatch(/no Primary component, 3 of 3 respond/);
    expect(rowOf('slurm', 200, 60)).toMatch(/no active slurmctld.*, 2 standby, 0 of 1 nodes/);
  });
});
