// nginx must store no request body on a controller's disk, because it cannot know whether the client has signed in.

import {expect, it} from 'vitest';
import {siteOf} from './nginx-site.ts';

it('every server block that proxies limits its requests and keeps their bodies off the disk', () => {
  const site = siteOf(3, {domain: 'hpc.example.org', tls: {mode: 'acme'}});
  const [relay, plain, ...others] = site.split(/^server \{/m).slice(1);
  for (const block of [relay, plain]) expect(block).toMatch(/^ {4}proxy_request_buffering off;/m);
  expect(others).toHaveLength(2);
  for (const block of others)
    for (const directive of ['proxy_request_buffering off;', 'limit_req zone=', 'client_body_timeout '])
      expect(block).toContain(`\n    ${directive}`);
});
