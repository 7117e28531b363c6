import {afterEach, expect, it, vi} from 'vitest';
import {callApi} from '../../../browser/shared/api/call-api.ts';
import {ignoredBody} from '../../../browser/shared/api/schema.ts';

afterEach(() => vi.unstubAllGlobals());

it.each([
  {method: 'GET', code: 'helper-busy', refusals: 2, kind: 'ok', requests: 3},
  {method: 'GET', code: 'helper-busy', refusals: 9, kind: 'failed', requests: 4},
  {method: 'GET', code: 'helper-down', refusals: 1, kind: 'failed', requests: 1},
  {method: 'POST', code: 'helper-busy', refusals: 1, kind: 'failed', requests: 1},
])(
  '$method is $kind after $requests requests if $refusals get $code',
  async ({method, code, refusals, ...expected}) => {
    let requests = 0;
    vi.stubGlobal('window', {localStorage: {getItem: () => null}});
    vi.stubGlobal('document', {documentElement: {lang: 'en'}});
    vi.stubGlobal('fetch', async () =>
      requests++ < refusals
        ? Response.json({error: {code, what: 'refused'}}, {status: 429, headers: {'Retry-After': '0'}})
        : Response.json({}),
    );
    const {kind} = await callApi({path: '/api/jobs/apps', method, schema: ignoredBody});
    expect({kind, requests}).toEqual(expected);
  },
);
