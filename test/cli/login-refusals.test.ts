// Hosts that reject our login are found without waiting for hosts that are down.

import {describe, expect, it} from 'vitest';
import {type ErrorCode, HpchaError} from '../../src/base/core/error.ts';
import {findLoginRefusals, stillRefusing} from '../../src/terminal/cli/login-refusals.ts';

const refuse = (host: string, code: ErrorCode, where = host): Promise<never> =>
  Promise.reject(new HpchaError({code, where, what: code}));
const silent = new Promise<never>(() => undefined);

describe('hosts that reject our keys', () => {
  it('are distinguished from hosts that are down and from a jump host that rejects us', async () => {
    const answers: Readonly<Record<string, () => Promise<unknown>>> = {
      in: async () => 'kim',
      key: () => refuse('key', 'auth'),
      stranger: () => refuse('stranger', 'host-key'),
      off: () => refuse('off', 'unreachable'),
      behind: () => refuse('behind', 'auth', 'gateway'),
    };
    const found = await findLoginRefusals(Object.keys(answers), async (host) => answers[host]?.());
    expect(found.map(({where}) => where)).toEqual(['key', 'stranger']);
  });

  it('are reported without waiting for an unresponsive host once another login has succeeded', async () => {
    const ping = (host: string): Promise<unknown> =>
      host === 'silent' ? silent : host === 'key' ? refuse(host, 'auth') : Promise.resolve();
    expect((await findLoginRefusals(['silent', 'key', 'in'], ping)).map(({where}) => where)).toEqual(['key']);
  });

  it('an internal error is rethrown', async () => {
    await expect(findLoginRefusals(['a'], () => refuse('a', 'bug'))).rejects.toMatchObject({code: 'bug'});
  });
});

describe('a host that has rejected us', () => {
  it('is probed again until it responds', async () => {
    let asked = 0;
    const late = async (): Promise<void> => {
      asked += 1;
      if (asked < 3) await refuse('a', 'unreachable');
    };
    expect(await stillRefusing(['a'], late)).toEqual([]);
    await expect(stillRefusing(['a'], () => refuse('a', 'unreachable'))).rejects.toMatchObject({code: 'unreachable'});
  });
});
