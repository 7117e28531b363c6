// The command catalogue for a restricted account: exact command lines, without wildcards.

import {describe, expect, it} from 'vitest';
import {allReadCommands, sudoersFor} from '../../../src/probes/catalogue.ts';
import {configOf} from '../support/readings.ts';

const config = configOf();

describe('the catalogue', () => {
  it('uses each name for exactly one argv', () => {
    const words = new Map<string, string>();
    for (const {name, argv} of allReadCommands(config)) {
      expect(words.get(name) ?? argv.join(' ')).toBe(argv.join(' '));
      words.set(name, argv.join(' '));
    }
    expect(words.size).toBeGreaterThan(40);
  });

  it('gives every command a timeout, and none a shell', () => {
    for (const look of allReadCommands(config)) {
      expect(look.timeoutMs).toBeGreaterThan(0);
      expect(look.timeoutMs).toBeLessThanOrEqual(10_000);
      expect(['sh', 'bash', 'env', 'sudo', 'perl', 'python3']).not.toContain(look.argv[0]);
    }
  });

  it('becomes a sudoers file that says how to select the original sudo, because sudo-rs cannot read it', () => {
    expect(sudoersFor(config, 'watcher')).toMatch(/^# .*original sudo.*update-alternatives --set sudo/m);
  });

  it('becomes a sudoers file of exact command lines, with special characters escaped', () => {
    const text = sudoersFor(config, 'watcher');
    expect(text).toContain('watcher ALL=(root) NOPASSWD: /usr/sbin/gluster --xml pool list\n');
    expect(text).not.toContain('systemctl show');
    for (const line of text.split('\n').filter((each) => each.startsWith('watcher'))) {
      const words = line.slice(line.indexOf('NOPASSWD: ') + 10);
      expect(words.replaceAll(/\\./g, '')).not.toMatch(/[*?[\],:=#]/);
    }
  });
});
