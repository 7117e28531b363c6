// A mail server that receives a lab's alerts.

import {once} from 'node:events';
import {SMTPServer} from 'smtp-server';

export type Mail = {readonly id: string; readonly subject: string; readonly text: string; readonly at: number};

export const mailPort = 2525;

/** Appends each complete message to `mails`, and returns a function that stops the server. */
export async function receiveMail(address: string, mails: Mail[]) {
  // The tests cut the power of senders, so connections break at any point.
  const reportBrokenConnection = (error) => process.stdout.write(`mail server: ${error.message}\n`);
  const server = new SMTPServer({
    authOptional: true,
    disableReverseLookup: true,
    closeTimeout: 100,
    onData: (stream, _session, done) =>
      stream.toArray().then((chunks) => {
        mails.push(parseMail(String(Buffer.concat(chunks))));
        done();
      }, reportBrokenConnection),
  });
  server.on('error', reportBrokenConnection);
  await once(server.listen(mailPort, address), 'listening');
  return () => new Promise<void>((resolve) => server.close(resolve));
}

function parseMail(raw: string): Mail {
  // This joins the soft line breaks of quoted-printable, and folded headers.
  const text = raw.replaceAll(/=\r\n|\r\n(?= )/g, '');
  const header = (name: string) => new RegExp(`^${name}: (.*)`, 'im').exec(text)?.[1] ?? '';
  return {id: header('Message-ID'), subject: header('Subject'), text, at: Date.now()};
}
