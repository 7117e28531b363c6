// When the supervisor resets the connection to slurmdbd. test/long/unresponsive-peers.test.ts shows the effect.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {
  AccountingWatch,
  hasQueuedRecords,
  parseConnections,
} from '../../src/controller/supervisor/active/accounting-connection.ts';

function socketText(program, port, peer, counters) {
  const shown = Object.entries(counters).filter(([, value]) => value > 0);
  const info = shown.map(([name, value]) => ` ${name}:${value}`).join('');
  return `0      0      10.0.0.1:${port} ${peer}:6819 users:(("${program}",pid=7,fd=5))\n\t cubic rto:204${info} lastack:9`;
}

it("reads slurmctld's connection, and ignores those of a standby slurmdbd and of users", () => {
  fc.assert(
    fc.property(
      fc.nat(65535),
      fc.ipV4(),
      fc.nat(),
      fc.nat(9),
      fc.nat(9),
      (localPort, peer, receivedBytes, lastsnd, lastrcv) => {
        const output = [
          socketText('slurmdbd', 1, peer, {lastsnd: 50, lastrcv: 50}),
          socketText('slurmctld', localPort, peer, {bytes_received: receivedBytes, lastsnd, lastrcv}),
          socketText('sacct', 2, peer, {bytes_received: 1, lastsnd: 1, lastrcv: 2}),
        ].join('\n');
        expect(parseConnections(output)).toEqual([{localPort, peer, receivedBytes, hasSentLast: lastsnd < lastrcv}]);
      },
    ),
    {seed: 1},
  );
});

it('counts only the queue for slurmdbd as queued records', () => {
  const sdiag = (size) => `Agent queue size:     4\nDBD Agent queue size: ${size}\n`;
  expect([sdiag(0), sdiag(10), ''].map(hasQueuedRecords)).toEqual([false, true, false]);
});

/** The seconds at which the connection is reset within 200 s. Each reset is followed by a new connection. */
function resetsOf(stateAt) {
  const watch = new AccountingWatch();
  const resets = [];
  for (let second = 0; second <= 200; second += 5) {
    const {hasQueue = false, ...state} = stateAt(second);
    const connection = {localPort: resets.length, peer: '10.0.0.2', receivedBytes: 1, hasSentLast: false, ...state};
    if (watch.observe(connection, hasQueue, second * 1000)) resets.push(second);
  }
  return resets;
}

it('never resets an idle connection, or a busy one that receives responses', () => {
  expect(resetsOf(() => ({}))).toEqual([]);
  expect(resetsOf((second) => ({hasSentLast: true, hasQueue: true, receivedBytes: second}))).toEqual([]);
});

it.each([{hasSentLast: true}, {hasQueue: true}])('with %j and no response, waits twice as long each time', (state) => {
  expect(resetsOf(() => state)).toEqual([20, 65, 150]);
});

it('waits only 20 s again after slurmdbd has caught up', () => {
  expect(resetsOf((second) => ({hasQueue: second < 100 || second >= 170}))).toEqual([20, 65, 190]);
});
