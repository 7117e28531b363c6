// IPv4 arithmetic, and compact forms of address lists for firewall rules and options that limit their length.

/**
 * The fewest CIDR blocks that cover exactly these addresses, in ascending order. A single address gets no prefix
 * length.
 */
export function addressBlocks(addresses: readonly string[]): readonly string[] {
  const numbers = [...new Set(addresses)].map(addressToNumber).sort((a, b) => a - b);
  const blocks: string[] = [];
  let covered = 0;
  for (const [index, first] of numbers.entries()) {
    if (index < covered) continue;
    let size = 1;
    while (first % (size * 2) === 0 && numbers[index + size * 2 - 1] === first + size * 2 - 1) size *= 2;
    const address = numberToAddress(first);
    blocks.push(size === 1 ? address : `${address}/${32 - Math.log2(size)}`);
    covered = index + size;
  }
  return blocks;
}

/**
 * The addresses themselves or, if there are too many, the narrowest patterns such as `10.0.3.*` that stay within the
 * limit.
 */
export function addressPatterns(addresses: readonly string[], maxPatterns: number): readonly string[] {
  const patterns = (octets: number) => [
    ...new Set(addresses.map((each) => [...each.split('.').slice(0, octets), '*'].slice(0, 4).join('.'))),
  ];
  return [4, 3, 2, 1].map(patterns).find((list) => list.length <= maxPatterns) ?? ['*'];
}

/** Adds `count` to an address. */
export function addressAfter(address: string, count: number): string {
  return numberToAddress(addressToNumber(address) + count);
}

export function addressToNumber(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

export function numberToAddress(number: number): string {
  return [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join('.');
}

function networkNumber(address: string, prefix: number): number {
  return Math.floor(addressToNumber(address) / 2 ** (32 - prefix));
}

export function sameNetwork(a: string, b: string, prefix: number): boolean {
  return networkNumber(a, prefix) === networkNumber(b, prefix);
}

export function networkOf(address: string, prefix: number): string {
  const first = networkNumber(address, prefix) * 2 ** (32 - prefix);
  return numberToAddress(first);
}

/** A block is an address, or a subnet such as 10.1.0.0/16. */
function parseBlock(block: string): {readonly first: string; readonly prefix: number} {
  const [first = '', prefix = '32'] = block.split('/');
  return {first, prefix: Number(prefix)};
}

/** Whether a subnet is written without host bits, as in 10.1.0.0/16 but not in 10.1.2.3/16. */
export function isAlignedBlock(block: string): boolean {
  const {first, prefix} = parseBlock(block);
  return networkOf(first, prefix) === first;
}

export function isInBlock(address: string, block: string): boolean {
  const {first, prefix} = parseBlock(block);
  return sameNetwork(address, first, prefix);
}

/** The patterns, such as `10.0.3.*`, that match exactly the addresses of a block. */
export function blockPatterns(block: string): readonly string[] {
  const {first, prefix} = parseBlock(block);
  const octets = Math.ceil(prefix / 8);
  return Array.from({length: 2 ** (octets * 8 - prefix)}, (_, index) => {
    const address = addressAfter(first, index * 2 ** (32 - octets * 8));
    return [...address.split('.').slice(0, octets), '*'].slice(0, 4).join('.');
  });
}
