// The message for a read command that did not finish.

import {expect, it} from 'vitest';
import {readTimeout} from '../../src/engine/transport/command.ts';
import {defineCommand} from '../../src/probes/read-kit.ts';

const messageFor = (...argv) => String(readTimeout(defineCommand('slow', argv), 'server1').what);

it('leaves out a long list of arguments', () => {
  const units = Array(20).fill('mariadb.service');
  expect(messageFor('systemctl', 'show', '--property=Id,LoadState,ActiveState,SubState', ...units)).toBe(
    'systemctl show … did not respond within 5 s',
  );
});

it('keeps the path that hangs', () => {
  const path = `/mnt${'/directory'.repeat(10)}`;
  expect(messageFor('stat', '-f', path)).toContain(path);
});

it('names a script instead of printing it', () => {
  expect(messageFor('sh', '-c', 'set -e\nstat "$1"', 'hpcha-stat', '/mnt')).toBe(
    'hpcha-stat /mnt did not respond within 5 s',
  );
});
