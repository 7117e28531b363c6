// Lines of journalctl -o json, as controllers wrote them.

import {describe, expect, it} from 'vitest';
import {maxLogTextLength, parseLogLine} from '../../../src/probes/parse-log-line.ts';
import {createDuplicateFilter} from '../../../src/terminal/cli/follow-logs.ts';

const told = (more: Readonly<Record<string, unknown>>): string =>
  JSON.stringify({__REALTIME_TIMESTAMP: '1795425421320847', __CURSOR: 's=39;i=409', PRIORITY: '6', ...more});

describe('a line of the journal', () => {
  it('has its moment, unit, severity and text', () => {
    const read = parseLogLine(told({MESSAGE: 'ready', _SYSTEMD_UNIT: 'mariadb.service', PRIORITY: '4'}), 'server1');
    expect(read?.line).toEqual({
      at: 1_795_425_421_320,
      host: 'server1',
      unit: 'mariadb.service',
      priority: 4,
      text: 'ready',
    });
  });

  it('that systemd writes about a unit belongs to that unit', () => {
    const read = parseLogLine(
      told({MESSAGE: 'Started', _SYSTEMD_UNIT: 'init.scope', UNIT: 'redis.service'}),
      'server1',
    );
    expect(read?.line.unit).toBe('redis.service');
    const kernel = parseLogLine(told({MESSAGE: 'oom', SYSLOG_IDENTIFIER: 'kernel'}), 'server1');
    expect(kernel?.line.unit).toBe('kernel');
  });

  it('can be shown if it is binary, too long or contains control characters', () => {
    const text = (message: unknown): string | undefined => parseLogLine(told({MESSAGE: message}), 'server1')?.line.text;
    expect(text([104, 105, 27, 91, 50, 74])).toBe('hi [2J');
    expect(text('a\u001b[2Jb')).toBe('a [2Jb');
    expect(text('x'.repeat(5000))?.length).toBe(maxLogTextLength);
    expect(text(null)).toContain('message too long');
  });

  it('that is truncated is ignored', () => {
    expect(parseLogLine('{"MESSAGE":"cut', 'server1')).toBeNull();
    expect(parseLogLine('{"MESSAGE":"without a moment"}', 'server1')).toBeNull();
  });

  it('that is resent after a reconnect is taken once, and another with the same time is kept', () => {
    const isNew = createDuplicateFilter();
    const seen = [
      {micros: 10, cursor: 'a'},
      {micros: 11, cursor: 'b'},
      {micros: 11, cursor: 'c'},
      {micros: 10, cursor: 'a'},
      {micros: 11, cursor: 'b'},
      {micros: 12, cursor: 'd'},
    ];
    expect(seen.filter(isNew).map(({cursor}) => cursor)).toEqual(['a', 'b', 'c', 'd']);
  });
});
