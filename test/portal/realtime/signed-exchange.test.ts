// Questions between controllers: signed by the cluster's key, once, and now.

import {describe, expect, it} from 'vitest';
import {Secret} from '../../../src/base/core/secret.ts';
import {
  RequestVerifier,
  signatureHeaders,
  signRequest,
  signResponse,
  verifyResponse,
} from '../../../src/portal/realtime/peer-signatures.ts';

const key = new Secret('the key of this cluster');
const start = 1_700_000_000_000;
const path = '/internal/readings?boot=&after=-1';

function checkAt(clock: {now: number}): RequestVerifier {
  return new RequestVerifier(key, ['server1', 'server2'], () => clock.now);
}

describe('a question between controllers', () => {
  it('is taken when it is signed, fresh and new', () => {
    const clock = {now: start};
    const headers = signRequest(key, 'server2', path, start - 200);
    expect(checkAt(clock).check(headers, path)).toBe(headers[signatureHeaders.nonce]);
  });

  it('is taken once only', () => {
    const clock = {now: start};
    const check = checkAt(clock);
    const headers = signRequest(key, 'server2', path, start);
    check.check(headers, path);
    clock.now += 20_000;
    expect(() => check.check(headers, path)).toThrow(/replayed request/);
  });

  it.each([
    ['older than the window', -31_000],
    ['from the future', 31_000],
  ])('is refused when it is %s, also after its nonce was forgotten', (_name, offset) => {
    const headers = signRequest(key, 'server2', path, start + offset);
    expect(() => checkAt({now: start}).check(headers, path)).toThrow(/clocks/);
  });

  it('stays refused for as long as its time would be accepted', () => {
    const clock = {now: start};
    const check = checkAt(clock);
    const headers = signRequest(key, 'server2', path, start + 29_000);
    check.check(headers, path);
    for (let seconds = 1; seconds <= 70; seconds += 1) {
      clock.now = start + seconds * 1000;
      expect(() => check.check(headers, path)).toThrow();
    }
  });

  it('is refused with another key, another path, another sender or without a signature', () => {
    const check = checkAt({now: start});
    const headers = signRequest(key, 'server2', path, start);
    expect(() => check.check(signRequest(new Secret('another'), 'server2', path, start), path)).toThrow(/signed/);
    expect(() => check.check(headers, '/internal/readings?boot=&after=5')).toThrow(/signed/);
    expect(() => check.check({...headers, [signatureHeaders.node]: 'server1'}, path)).toThrow(/signed/);
    expect(() => check.check(signRequest(key, 'stranger', path, start), path)).toThrow(/not a controller/);
    expect(() => check.check({}, path)).toThrow(/signed/);
  });
});

describe('an answer between controllers', () => {
  it('belongs to its question and cannot be changed', () => {
    const signature = signResponse(key, 'nonce-1', '{"a":1}');
    expect(() => verifyResponse(key, 'nonce-1', '{"a":1}', signature, 'server2')).not.toThrow();
    expect(() => verifyResponse(key, 'nonce-2', '{"a":1}', signature, 'server2')).toThrow(/signed/);
    expect(() => verifyResponse(key, 'nonce-1', '{"a":2}', signature, 'server2')).toThrow(/signed/);
    expect(() => verifyResponse(key, 'nonce-1', '{"a":1}', undefined, 'server2')).toThrow(/signed/);
  });
});
