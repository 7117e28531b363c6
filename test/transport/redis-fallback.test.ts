// A read-only account has no valid Redis password, and logs in as the monitoring user instead.

import {createServer} from 'node:net';
import {expect, it, onTestFinished} from 'vitest';
import {Secret} from '../../src/base/core/secret.ts';
import {LocalLink} from '../../src/engine/transport/local-link.ts';
import {RedisClient} from '../../src/engine/transport/redis.ts';
import {listen} from '../portal/alerts/support/servers.ts';

/** Resolves to the user as which the server sees the client. */
async function logIn(password: string, monitorPassword: string) {
  const users: Record<string, string> = {right: 'default', 'hpcha_monitor secret': 'hpcha_monitor'};
  const server = createServer((socket) => {
    let user: string | undefined;
    socket.on('data', (data) => {
      const [command, ...words] = String(data).match(/^[a-z].*/gim) ?? [];
      if (command === 'AUTH') user = users[words.join(' ')];
      socket.write(user === undefined ? '-WRONGPASS invalid username-password pair\r\n' : `+${user}\r\n`);
    });
  });
  const monitor = async () => ({user: 'hpcha_monitor', password: new Secret(monitorPassword)});
  const client = new RedisClient(
    new LocalLink('here', '127.0.0.1'),
    await listen(server),
    new Secret(password),
    monitor,
  );
  onTestFinished(() => client.close());
  return client.command(['ACL', 'WHOAMI'], 20_000, AbortSignal.timeout(60_000));
}

it('uses the monitoring user only if the password is rejected', async () => {
  expect([await logIn('right', 'secret'), await logIn('wrong', 'secret')]).toEqual(['default', 'hpcha_monitor']);
});

it('reports the rejected password if the monitoring user is rejected too', async () => {
  await expect(logIn('wrong', 'wrong')).rejects.toMatchObject({code: 'auth'});
});
