// Who lets nobody in, found without waiting for machines that are off.

import {describe, expect, it} from 'vitest';
import {findLoginRefusals, stillRefusing} from '../../src/cli/login-refusals.ts';
import {type ErrorCode, HpchaError} from '../../src/core/error.ts';

const refuse = (host: string, code: ErrorCode, where = host): Promise<never> =>
  Promise.reject(new HpchaError({code, where, what: code}));
const silent = new Promise<never>(() => undefined);

describe('machines that refuse our keys', () => {
  it('are told from those that are off, and from a jump host that refuses us', async () => {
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

  it('are not waited for behind one that says nothing, once another lets us in', async () => {
    const ping = (host: string): Promise<unknown> =>
      host === 'silent' ? silent : host === 'key' ? refuse(host, 'auth') : Promise.resolve();
    expect((await findLoginRefusals(['silent', 'key', 'in'], ping)).map(({where}) => where)).toEqual(['key']);
  });

  it('a fault of our own is thrown', async () => {
    await expect(findLoginRefusals(['a'], () => refuse('a', 'bug'))).rejects.toMatchObject({code: 'bug'});
  });
});

describe('a machine that has refused us', () => {
  it('is asked again until it answers', async () => {
    let asked = 0;
    const late = async (): Promise<void> => {
      asked += 1;
      if (asked < 3) await refuse('a', 'unreachable');
    };
    expect(await stillRefusing(['a'], late)).toEqual([]);
    await expect(stillRefusing(['a'], () => refuse('a', 'unreachable'))).rejects.toMatchObject({code: 'unreachable'});
  });
});
