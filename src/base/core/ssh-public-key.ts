// Recognises a public ssh key in the one-line form of OpenSSH.

const keyLine =
  /^((?:sk-)?(?:ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp(?:256|384|521))(?:@openssh\.com)?) +([A-Za-z0-9+/]{16,4000}={0,2})(?: \P{Cc}*)?$/u;

/**
 * Returns the type and the key, without the comment. Returns undefined for anything else, such as a line with options,
 * several lines, or a key that was cut off when it was pasted.
 */
export function sshPublicKey(line: string): string | undefined {
  const [, type, encoded] = keyLine.exec(line.trim()) ?? [];
  if (type === undefined || encoded === undefined) return undefined;
  // The key is a sequence of strings, each preceded by its length. The first one is the type (RFC 4253, section 6.6).
  const bytes = Buffer.from(encoded, 'base64');
  const fields: string[] = [];
  let at = 0;
  while (at + 4 <= bytes.length) {
    const end = at + 4 + bytes.readUInt32BE(at);
    fields.push(bytes.toString('latin1', at + 4, end));
    at = end;
  }
  const fieldCount = (type.includes('ed25519') ? 2 : 3) + (type.startsWith('sk-') ? 1 : 0);
  return at === bytes.length && fields.length === fieldCount && fields[0] === type ? `${type} ${encoded}` : undefined;
}
