// The list of incidents distinguishes what is happening now from an old record whose end nobody observed.

import {expect, it} from 'vitest';
import {IncidentTracker} from '../../src/engine/incidents/tracker.ts';
import {shiftTimes} from '../incidents/shift-times.ts';
import {buildState} from '../state/builders/state.ts';
import {recordedCluster, withoutAnswer} from '../support/recorded-cluster.ts';
import {drawFrame, widerThan} from './frame.tsx';
import {command} from './screens.ts';

const well = await recordedCluster();
const outage = withoutAnswer(well, 'server3', 20_000);
const judgement = new IncidentTracker(well.config).follow(outage.judgement, outage.snapshot);
const [live] = judgement.incidents;
const dayMs = 86_400_000;
const yesterday = {...shiftTimes(live, -dayMs), id: 'yesterday', since: live.since - dayMs};
const fromController = {...live, id: 'from-controller', since: live.since - 1000};

function draw(columns, rows, language, ...commands) {
  const read = {type: 'incidents-read', incidents: [fromController, yesterday], problems: []};
  const events = [{type: 'judged', judgement}, command('incidents'), read, ...commands];
  const {lines} = drawFrame({...buildState({columns, rows, events}), language});
  expect(widerThan(columns, lines)).toEqual([]);
  return lines.filter((line) => /\d{4}-\d\d-\d\d \d\d:/.test(line)).map((line) => line.trim().split('  ').at(-1));
}

it.each([
  [80, 24, 'en', ['ongoing', 'end not observed']],
  [200, 60, 'ko', ['진행 중', '종료 미확인']],
])('at %ix%i in %s, only the current outage of a controller is listed as ongoing', (columns, rows, language, ends) => {
  expect(draw(columns, rows, language)).toEqual(ends);
});

it.each([
  [live.id, 'ongoing'],
  [fromController.id, 'ongoing'],
  [yesterday.id, 'end not observed'],
])('the page of the record %s says "%s"', (id, end) => {
  expect(draw(80, 24, 'en', command('open', [`incident:${id}`]))).toEqual([end]);
});

it('marks a planned operation as information, however severe its findings were', () => {
  const incidents = [
    {...fromController, worst: 'critical'},
    {...yesterday, kind: 'ordered', worst: 'critical'},
  ];
  const events = [command('incidents'), {type: 'incidents-read', incidents, problems: []}];

  const {lines} = drawFrame(buildState({columns: 80, rows: 24, events}));

  expect(lines.flatMap((line) => /(\S) \d{4}-\d\d-\d\d \d\d:/.exec(line)?.[1] ?? [])).toEqual(['✖', 'i']);
});
