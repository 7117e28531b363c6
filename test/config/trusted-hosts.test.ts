// `network.trusted`, in the firewall and in Gluster's auth.allow.

import fc from 'fast-check';
import {expect, it} from 'vitest';
import {volumeOptions} from '../../src/actions/glusterfs/volume-options.ts';
import {blockPatterns, isInBlock, networkOf, numberToAddress} from '../../src/base/core/ipv4.ts';
import {checkTrustedHosts} from '../../src/engine/config/trusted-hosts.ts';
import {configOf} from '../actions/support/cluster.ts';

const trusting = (...trusted: readonly string[]) => configOf(3, {network: {vip: '10.0.0.100', trusted}});

it('adds the trusted hosts to auth.allow as patterns, because Gluster compares subnets incorrectly', () => {
  const options = new Map(volumeOptions(trusting('10.9.0.5/32', '10.8.2.0/23')));
  expect(options.get('auth.allow')).toMatch(/,10\.9\.0\.5,10\.8\.2\.\*,10\.8\.3\.\*$/);
});

it('writes patterns that match an address exactly if its subnet contains it', () => {
  const number = fc.integer({min: 0, max: 2 ** 32 - 1});
  fc.assert(
    fc.property(number, fc.integer({min: 8, max: 32}), fc.integer({min: 0, max: 30}), (base, prefix, bit) => {
      const block = `${networkOf(numberToAddress(base), prefix)}/${prefix}`;
      const address = numberToAddress(base ^ (1 << bit));
      const matches = (pattern: string) =>
        pattern === address || (pattern.endsWith('*') && address.startsWith(pattern.slice(0, -1)));
      expect(blockPatterns(block).some(matches)).toBe(isInBlock(address, block));
    }),
    {seed: 1},
  );
});

it.each(['0.0.0.0/0', '10.1.2.3/24', '10.1.0.0/33', 'nas1', '10.0.0.1 accept'])('refuses %s', (block) => {
  expect(() => trusting(block)).toThrow(/an IPv4 address, or a subnet/);
});

it('refuses subnets that would make auth.allow too long for glusterd', () => {
  const paths = [];
  checkTrustedHosts(trusting('10.1.0.0/25', '10.2.0.0/25'), (_, path) => paths.push(path));
  expect(paths).toEqual([['network', 'trusted']]);
});
