// Chooses the lowest subnet 10.77.K.0/24 that neither another lab nor the local machine uses.

import {HpchaError} from '../base/core/error.ts';
import {localLink, subnetPrefix} from './naming.ts';

/** What the local machine already uses: IPv4 networks in CIDR form, interface names and namespace names. */
export type LocalNetworks = {
  readonly networks: readonly string[];
  readonly links: readonly string[];
  readonly namespaces: readonly string[];
};

const LAST_INDEX = 254;

function toNumber(address: string): number | undefined {
  const parts = address.split('.').map(Number);
  if (parts.length !== 4 || parts.some((part) => !Number.isInteger(part) || part < 0 || part > 255)) return undefined;
  return parts.reduce((sum, part) => sum * 256 + part, 0);
}

/** Whether two IPv4 networks in CIDR form share an address. A default route (`/0`) counts as no overlap. */
export function overlaps(left: string, right: string): boolean {
  const [a, b] = [range(left), range(right)];
  return a !== undefined && b !== undefined && a.from <= b.to && b.from <= a.to;
}

function range(cidr: string): {from: number; to: number} | undefined {
  const [address = '', length = '32'] = cidr.split('/');
  const start = toNumber(address);
  const bits = Number(length);
  if (start === undefined || !Number.isInteger(bits) || bits < 1 || bits > 32) return undefined;
  const size = 2 ** (32 - bits);
  const from = Math.floor(start / size) * size;
  return {from, to: from + size - 1};
}

/** Whether the local machine uses a subnet, interface or namespace that the lab with this index needs. */
export function isTaken(index: number, local: LocalNetworks): boolean {
  const mine = `${subnetPrefix(index)}.0/24`;
  const prefix = `${localLink(index)}-`;
  return (
    local.links.includes(localLink(index)) ||
    local.namespaces.some((name) => name.startsWith(prefix)) ||
    local.networks.some((network) => overlaps(mine, network))
  );
}

/**
 * Chooses a lab's index (0–254). Index 0 is reserved for the default lab, so that its addresses are the same
 * everywhere. Throws `refused` if no index is free.
 */
export function chooseIndex(name: string, owned: readonly number[], local: LocalNetworks): number {
  const first = name === 'lab' ? 0 : 1;
  for (let index = first; index <= LAST_INDEX; index += 1) {
    if (!owned.includes(index) && !isTaken(index, local)) return index;
  }
  throw new HpchaError({
    code: 'refused',
    where: `lab ${name}`,
    what: 'no free network is left in 10.77.0.0/16',
    hint: 'delete another lab: hpcha-tui lab down --wipe --name NAME (see: hpcha-tui lab list)',
  });
}
