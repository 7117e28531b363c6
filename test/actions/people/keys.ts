// Public ssh keys for tests.

/** An Ed25519 key in OpenSSH's form, whose 32 bytes all have this value. */
export function publicKey(byte: number): string {
  const blob = Buffer.concat([Buffer.from('\0\0\0\x0bssh-ed25519\0\0\0\x20', 'latin1'), Buffer.alloc(32, byte)]);
  return `ssh-ed25519 ${blob.toString('base64')}`;
}
