// Generates an Ed25519 key pair in OpenSSH's formats.

import ssh2 from 'ssh2';

export type KeyPair = {readonly private: string; readonly public: string};

/**
 * ssh2 drops the leading zero bytes of the public key, which makes one pair in 256 unreadable for ssh2 itself and for
 * OpenSSH. Such a pair is discarded.
 */
export function generateEd25519Pair(comment = ''): KeyPair {
  for (;;) {
    const pair = ssh2.utils.generateKeyPairSync('ed25519', {comment});
    if (!(ssh2.utils.parseKey(pair.private) instanceof Error)) return pair;
  }
}
