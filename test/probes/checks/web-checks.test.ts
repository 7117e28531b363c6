// The checks of the site through nginx: which responses count, and that no response proves nothing.

import {describe, expect, it} from 'vitest';
import type {Check} from '../../../src/base/core/check.ts';
import type {CheckContext, HostInspector} from '../../../src/engine/transport/host.ts';
import {checks} from '../../../src/probes/checks.ts';

const services = ['auth:/api/auth', 'dashboard:'];
const urls = ['https://10.0.0.100/api/auth/healthz', 'https://10.0.0.100/healthz'] as const;

function word(service: string, status = 'ok'): string {
  return JSON.stringify({service, status, version: '1', node: 'server2', checks: {database: 'ok'}});
}

/** What curl prints for one URL: the body, then the write-out line. */
function answer(url: string, http: string, body = '', exit = 0): string {
  return `${body}\nhpcha ${url} ${http} 0.012 ${exit}\n`;
}

type Said = {readonly stdout: string; readonly exitCode?: number};

async function asked(name: string, args: Check['args'], said: Said) {
  const lines: string[] = [];
  const inspector: Partial<HostInspector> = {
    host: 'server1',
    inspect: async (argv) => {
      lines.push(argv.join(' '));
      return {exitCode: 0, stderr: '', tookMs: 1, truncated: false, ...said};
    },
  };
  const context: CheckContext = {
    host: 'server1',
    inspector: () => inspector as HostInspector,
    reader: () => {
      throw new Error('not used');
    },
  };
  const check = checks.get(name);
  if (check === undefined) throw new Error(`no check ${name}`);
  const result = await check(context, args, new AbortController().signal);
  return {argv: lines.join(), result};
}

function ask(stdout: string) {
  return asked('web-site-answers', {address: '10.0.0.100', services}, {stdout});
}

describe('web-site-answers', () => {
  it('requests each service under its own path, through TLS', async () => {
    const {argv, result} = await ask(answer(urls[0], '200', word('auth')) + answer(urls[1], '200', word('dashboard')));
    expect(argv.endsWith(urls.join(' '))).toBe(true);
    expect(result).toEqual({holds: 'yes', saw: '2 services respond at 10.0.0.100'});
  });

  it('holds with a degraded service, and names it', async () => {
    const {result} = await ask(
      answer(urls[0], '200', word('auth', 'degraded')) + answer(urls[1], '200', word('dashboard')),
    );
    expect(result).toEqual({holds: 'yes', saw: '2 services respond at 10.0.0.100, auth degraded'});
  });

  it.each([
    ['a service that fails', answer(urls[0], '503', word('auth', 'failed')), 'auth: 503'],
    ['a page where an API should be', answer(urls[0], '200', '<!doctype html>'), 'auth: another service responds'],
    ['nobody there', answer(urls[0], '000', '', 7), 'auth: connection refused'],
    ['an answer that is missing', '', 'auth: no response'],
  ])('does not hold with %s', async (_name, first, says) => {
    const {result} = await ask(first + answer(urls[1], '200', word('dashboard')));
    expect(result.holds).toBe('no');
    expect(String(result.saw)).toContain(says);
  });

  it('does not hold if curl prints nothing', async () => {
    expect((await ask('')).result).toEqual({holds: 'no', saw: 'auth: no response; dashboard: no response'});
  });
});

describe('web-password-pending', () => {
  const args = {program: '/usr/local/lib/hpcha/hpcha-tui', user: 'kim'};

  it('runs the program with only the user name', async () => {
    const {argv, result} = await asked('web-password-pending', args, {stdout: 'kim has to change the password\n'});
    expect(argv).toBe('/usr/local/lib/hpcha/hpcha-tui administrator pending kim');
    expect(result).toEqual({holds: 'yes', saw: 'kim has to change the password'});
  });

  it('does not hold without a pending password, and is unknown if the program fails', async () => {
    const none = await asked('web-password-pending', args, {stdout: 'kim has no one-time password\n', exitCode: 1});
    expect(none.result.holds).toBe('no');
    const failed = await asked('web-password-pending', args, {stdout: '', exitCode: 69});
    expect(failed.result.holds).toBe('unknown');
  });
});
