// Changes the nftables rules of this host.

import type {System} from './system/system.ts';

/**
 * The commands are an argument, because nft before 1.0 cannot read a standard input that is a socket. They are one
 * transaction all the same.
 */
export async function nft(system: System, commands: string): Promise<void> {
  await system.run('nft', [commands], {timeout: 10_000});
}
