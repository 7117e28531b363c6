// Becoming root: sudo is tried without a password, prompts once if it needs one, and gets it only on stdin.

import {describe, expect, it} from 'vitest';
import {Secret} from '../../src/base/core/secret.ts';
import type {ExecRequest, Link, RawOutput} from '../../src/engine/transport/link.ts';
import {RootAccess, sudoRefusal} from '../../src/engine/transport/root-rights.ts';
import {SudoPasswords} from '../../src/engine/transport/sudo-passwords.ts';

const never = new AbortController().signal;
const password = 'p4ss w0rd';

type Sudo = {
  /** The program may be run without a password. */
  readonly free?: (words: readonly string[]) => boolean;
  readonly denied?: boolean;
  readonly password?: string;
};

/** A host whose sudo behaves as sudo 1.9 does; what it ran, and what stdin the command itself got. */
function host(
  sudo: Sudo,
  user = 'alice',
): {link: Link; requests: ExecRequest[]; ran: {words: readonly string[]; stdin: string}[]} {
  const requests: ExecRequest[] = [];
  const ran: {words: readonly string[]; stdin: string}[] = [];
  const exec = async (request: ExecRequest): Promise<RawOutput> => {
    requests.push(request);
    const at = request.argv.indexOf('sudo');
    const stdin = String(request.stdin ?? '');
    if (at < 0) return run(request.argv, stdin);
    const options = request.argv.slice(at + 1);
    const end = options.indexOf('--');
    const words = end < 0 ? [] : options.slice(end + 1);
    if (sudo.denied === true) return output(1, 'Sorry, user alice is not allowed to execute that as root on server1.');
    const isTrial = words.join(' ') === 'true';
    if (sudo.free?.(words) === true && !isTrial) return run(words, stdin);
    if (options.includes('-n')) return output(1, 'sudo: a password is required');
    const [line = '', ...rest] = stdin.split('\n');
    if (line !== (sudo.password ?? password))
      return output(1, 'Sorry, try again.\nsudo: no password was provided\nsudo: 1 incorrect password attempt');
    return isTrial ? output(0, '') : run(words, rest.join('\n'));
  };
  const run = (words: readonly string[], stdin: string): RawOutput => {
    const [, , script = '', , nonce, ...inner] = words;
    if (!script.includes('read -r')) return done(words, stdin);
    const [line, ...rest] = stdin.split('\n');
    return line === nonce ? done(inner, rest.join('\n')) : output(97, 'hpcha: the password was not taken');
  };
  const done = (words: readonly string[], stdin: string): RawOutput => {
    ran.push({words, stdin});
    return output(0, '');
  };
  const link: Link = {
    host: 'server1',
    address: '',
    batchesReads: true,
    user,
    exec,
    openStream: () => Promise.reject(new Error('no')),
    close: async () => undefined,
  };
  return {link, requests, ran};
}
function output(exitCode: number, stderr: string): RawOutput {
  return {exitCode, stdout: Buffer.alloc(0), stderr: Buffer.from(stderr), tookMs: 1, truncated: false};
}
const asks = (answer = password): {passwords: SudoPasswords; count: () => number} => {
  let asked = 0;
  const passwords = new SudoPasswords(async () => {
    asked += 1;
    return new Secret(answer);
  });
  return {passwords, count: () => asked};
};
const change = {argv: ['tee', '/x'], as: 'any', stdin: 'payload\n', timeoutMs: 1000} as const;
const look = {argv: ['cat', '/etc/shadow'], as: 'listed', timeoutMs: 1000} as const;

it('recognizes a refusal by sudo-rs, which has the exit code of an empty result', () => {
  expect(sudoRefusal(output(1, "sudo: I'm sorry alice. I'm afraid I can't do that\n"))?.kind).toBe('denied');
  expect(sudoRefusal(output(1, ''))).toBeUndefined();
});

describe('becoming root', () => {
  it('needs nothing when logged in as root, or when told so', async () => {
    const {link, ran} = host({}, 'root');
    await new RootAccess(link, 'auto', new SudoPasswords(undefined)).run(change, never);
    expect(ran).toHaveLength(1);
    const other = host({});
    await new RootAccess(other.link, 'none', new SudoPasswords(undefined)).run(look, never);
    expect(other.requests[0]?.argv).not.toContain('sudo');
  });

  it('goes to another account by runuser as root and by sudo -u else', () => {
    expect(new RootAccess(host({}, 'root').link, 'auto', new SudoPasswords(undefined)).asRoot(['id'], 'mysql')).toEqual(
      ['runuser', '-u', 'mysql', '--', 'id'],
    );
    expect(new RootAccess(host({}).link, 'auto', new SudoPasswords(undefined)).asRoot(['id'], 'mysql')).toEqual([
      'sudo',
      '-n',
      '-u',
      'mysql',
      '--',
      'id',
    ]);
  });

  it('does not prompt if sudo needs no password, and sends a read command as exactly its argv', async () => {
    const {link, ran, requests} = host({free: () => true});
    const {passwords, count} = asks();
    await new RootAccess(link, 'auto', passwords).run(look, never);
    expect(ran).toEqual([{words: ['cat', '/etc/shadow'], stdin: ''}]);
    expect(requests.map((one) => one.argv.slice(-5))).toEqual([['sudo', '-n', '--', 'cat', '/etc/shadow']]);
    expect(count()).toBe(0);
  });

  it('asks once for all hosts, and the command gets its stdin without the password', async () => {
    const {passwords, count} = asks();
    for (const one of [host({}), host({})]) {
      const rights = new RootAccess(one.link, 'auto', passwords);
      await Promise.all([rights.run(change, never), rights.run(look, never), rights.run(change, never)]);
      expect(one.ran.map(({words, stdin}) => `${words.join(' ')}|${stdin}`).sort()).toEqual([
        'cat /etc/shadow|',
        'tee /x|payload\n',
        'tee /x|payload\n',
      ]);
    }
    expect(count()).toBe(1);
  });

  it('never has the password in an argv', async () => {
    const {link, requests} = host({});
    const rights = new RootAccess(link, 'auto', asks().passwords);
    await rights.run(change, never);
    await rights.run(look, never);
    expect(requests.some((one) => one.stdin?.toString().startsWith(`${password}\n`))).toBe(true);
    expect(JSON.stringify(requests.map((one) => one.argv))).not.toContain(password);
  });

  it('checks the password before any payload is sent, asks three times, and never tries a wrong one again', async () => {
    const {link, requests, ran} = host({password: 'another'});
    const {passwords, count} = asks();
    const rights = new RootAccess(link, 'auto', passwords);
    await expect(rights.run(change, never)).rejects.toMatchObject({
      code: 'auth',
      what: expect.stringContaining('rejected the password for alice 3 times'),
    });
    expect(ran).toEqual([]);
    const sent = requests.length;
    await expect(rights.run(change, never)).rejects.toMatchObject({code: 'auth'});
    await expect(new RootAccess(host({}).link, 'auto', passwords).run(change, never)).rejects.toMatchObject({
      code: 'auth',
    });
    expect([requests.length, count()]).toEqual([sent, 3]);
  });

  it('says what is missing for an account that sudo does nothing for, without asking again', async () => {
    const {passwords, count} = asks();
    const {link} = host({});
    const stranger: Link = {
      ...link,
      exec: async (request, signal) =>
        request.argv.at(-1) === 'true'
          ? output(1, 'Sorry, user alice may not run sudo on server1.')
          : link.exec(request, signal),
    };
    await expect(new RootAccess(stranger, 'auto', passwords).run(change, never)).rejects.toMatchObject({
      code: 'auth',
      what: 'alice cannot become root: the account is not in the sudoers file',
      hint: expect.stringContaining('usermod -aG sudo alice'),
    });
    expect(count()).toBe(1);
  });

  it('a password that is wrong on one host only is refused there and used on the others', async () => {
    const {passwords, count} = asks();
    const odd = new RootAccess(host({password: 'another'}).link, 'auto', passwords);
    const good = host({});
    await new RootAccess(good.link, 'auto', passwords).run(change, never);
    await expect(odd.run(change, never)).rejects.toMatchObject({
      code: 'auth',
      what: expect.stringContaining('although another host accepted it'),
    });
    expect(good.ran).toHaveLength(1);
    expect(count()).toBe(1);
  });

  it('a declined prompt is not repeated, and a waiting caller can abort', async () => {
    let asked = 0;
    const answer = Promise.withResolvers<Secret>();
    const passwords = new SudoPasswords(() => {
      asked += 1;
      return answer.promise;
    });
    const rights = new RootAccess(host({}).link, 'auto', passwords);
    await expect(rights.run(look, AbortSignal.timeout(20))).rejects.toMatchObject({code: 'timeout'});
    answer.reject(new Error('Esc'));
    await expect(rights.run(look, never)).rejects.toMatchObject({
      code: 'auth',
      what: expect.stringContaining('no sudo password was entered for alice'),
    });
    await expect(rights.run(look, never)).rejects.toMatchObject({code: 'auth'});
    expect(asked).toBe(1);
  });

  it('does not run the command when sudo leaves the password on stdin', async () => {
    let first = true;
    const {link, ran} = host({
      free: () => {
        const was = first;
        first = false;
        return !was;
      },
    });
    await expect(new RootAccess(link, 'auto', asks().passwords).run(change, never)).rejects.toMatchObject({
      code: 'auth',
    });
    expect(ran).toEqual([]);
  });

  it('explains passwordless sudo if it cannot prompt, and names a command that sudoers denies', async () => {
    const rights = new RootAccess(host({}).link, 'auto', new SudoPasswords(undefined));
    await expect(rights.run(look, never)).rejects.toMatchObject({
      code: 'auth',
      hint: expect.stringContaining('NOPASSWD'),
    });
    const denied = new RootAccess(host({denied: true}).link, 'auto', asks().passwords);
    await expect(denied.run(look, never)).rejects.toMatchObject({
      code: 'auth',
      what: expect.stringContaining('cat /etc/shadow'),
    });
  });
});
