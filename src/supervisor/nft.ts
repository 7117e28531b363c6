// Changes the nftables rules of this host.

import {execa} from 'execa';

/**
 * The commands are an argument, because nft before 1.0 cannot read a standard input that is a socket. They are one
 * transaction all the same.
 */
export async function nft(commands: string): Promise<void> {
  await execa('nft', [commands], {timeout: 10_000});
}
