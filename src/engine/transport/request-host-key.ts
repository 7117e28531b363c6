// Asks an sshd for its host key, without logging in.

import ssh2 from 'ssh2';

export type HostKeyResult = {readonly key: Buffer} | {readonly errorCode: string};

/** Only the first call of `report` counts. The returned function closes the connection. */
export function requestHostKey(
  host: string,
  port: number,
  timeoutMs: number,
  report: (result: HostKeyResult) => void,
): () => void {
  const client = new ssh2.Client();
  // The caller may close the connection, which must not happen while ssh2 is processing a packet.
  const reportLater = (result: HostKeyResult): void => void setImmediate(() => report(result));
  const hostVerifier = (key: Buffer): boolean => {
    reportLater({key});
    return false;
  };
  client.on('error', (error: Error & {readonly code?: string}) => reportLater({errorCode: error.code ?? 'error'}));
  client.connect({host, port, username: 'hpcha-drill', hostVerifier, readyTimeout: timeoutMs});
  return () => void client.destroy();
}
