// How the portal validates API responses.

import {expect, it} from 'vitest';
import {planAction} from '../../../browser/shared/api/actions.ts';
import {endSession, listApps} from '../../../browser/shared/api/apps.ts';
import {readFrame} from '../../../browser/shared/api/live-frames.ts';
import {
  maybe,
  object,
  param,
  parseResponse,
  record,
  string,
  text,
  timestamp,
  UnexpectedResponse,
} from '../../../browser/shared/api/schema.ts';
import {translate} from '../../../src/base/core/message.ts';

it('merges a text with its Korean, and keeps only the English of a plain string', () => {
  const body = {title: 'stop', 'title#ko': '중지', name: 'a', 'name#ko': '가'};
  const {title, name} = parseResponse(object({title: text, name: string}), body, '/x');
  expect([translate(title, 'en'), translate(title, 'ko'), name]).toEqual(['stop', '중지', 'a']);
  expect(Object.keys(parseResponse(record(param), body, '/x'))).toEqual(['title', 'name']);
});

it('drops unknown fields, and turns a missing optional field into null', () => {
  const schema = object({at: timestamp, reason: maybe(string)});
  expect(parseResponse(schema, {at: '1970-01-01T00:00:01Z', newer: 1}, '/x')).toEqual({at: 1000, reason: null});
});

it.each([{}, {at: 'never'}, {at: null}])('rejects %j and names the request and the field', (run) => {
  const parse = () => parseResponse(object({run: object({at: timestamp})}), {run}, '/x');
  expect(parse).toThrow(UnexpectedResponse);
  expect(parse).toThrow(/^\/x: run\.at /);
});

it('rejects a response that lacks a required text', () => {
  expect(() => parseResponse(object({name: string}), {}, '/x')).toThrow(UnexpectedResponse);
});

it('accepts an empty body where the API sends none', () => {
  expect(parseResponse(listApps().schema, null, '/x')).toBeNull();
  expect(parseResponse(endSession('1').schema, null, '/x')).toBeNull();
});

it('reads a refusal in place of a plan', () => {
  const body = {kind: 'refusal', findings: [{code: 'X', level: 'critical', where: 'cluster'}]};
  expect(parseResponse(planAction('stop', {}).schema, body, '/x')).toMatchObject({
    kind: 'refusal',
    findings: [{params: {}}],
  });
});

it.each(['newer', 'constructor'])('reads a frame of the unknown type %s as a sign of life', (type) => {
  expect(readFrame(JSON.stringify({type}))).toEqual({type: 'other'});
});
