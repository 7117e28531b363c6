// Parsing the web services' responses: each is attributed to its service, and nothing invalid counts as healthy.

import {expect, test} from 'vitest';
import {createCertificateAuthority} from '../../../src/engine/runner/certificate-authority.ts';
import {parseCertificate, parseHealthReports, parseResponses} from '../../../src/probes/web/parse.ts';

const at = (port: number) => `http://127.0.0.1:${port}/healthz`;
const word = (service: string, over: object = {}) =>
  JSON.stringify({service, status: 'ok', version: '1', node: 'server1', checks: {}, ...over});

test('attributes concurrent responses to their services', () => {
  // curl writes responses as they arrive, so two bodies may precede both write-out lines.
  const text = `${word('jobs')}${word('auth', {status: 'degraded', checks: {redis: 'failed', 'a}"{': 'ok'}})}
hpcha ${at(5001)} 200 0.004 0

hpcha ${at(5000)} 200 0.002 0

hpcha ${at(5002)} 000 3.001 28
`;
  const answers = parseResponses(text);
  expect(answers.get(at(5000))).toEqual({http: 200, latencyMs: 2, error: null});
  expect(answers.get(at(5002))).toEqual({http: null, latencyMs: 3001, error: 'no response within 3 s'});
  const words = parseHealthReports(text);
  expect(words.get('auth')).toMatchObject({status: 'degraded', checks: {redis: 'failed'}});
  expect(words.get('jobs')?.status).toBe('ok');
});

test('uses the HTTP status if an older curl prints no exit code', () => {
  const answers = parseResponses(`\nhpcha ${at(5000)} 200 0.001234 \nhpcha ${at(5001)} 000 3.000100 \n`);
  expect(answers.get(at(5000))).toEqual({http: 200, latencyMs: 1, error: null});
  expect(answers.get(at(5001))).toEqual({http: null, latencyMs: 3000, error: 'no response'});
});

test('ignores a truncated body and a foreign page', () => {
  expect(parseHealthReports('{"service":"auth","status":"ok"').size).toBe(0);
  expect(parseHealthReports('<html>{"ok":true}</html>').size).toBe(0);
  expect(parseResponses('hpcha x').size).toBe(0);
});

test('reads a certificate’s names and expiry, and returns null for damaged text', async () => {
  const pem = await createCertificateAuthority(Date.UTC(2026, 0, 1));
  expect(parseCertificate(pem)).toMatchObject({notAfter: Date.UTC(2026, 0, 1) + 3650 * 24 * 3600 * 1000});
  expect(parseCertificate('-----BEGIN CERTIFICATE-----\nnonsense\n-----END CERTIFICATE-----')).toBeNull();
  expect(parseCertificate('')).toBeNull();
});
