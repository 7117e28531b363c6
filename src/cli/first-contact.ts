// The first login to hosts that accept none of our SSH keys: asks for the password once, installs the key, and uses
// only the key from then on.

import {hostnames} from '../actions/compose.ts';
import {sshPasswordOf} from '../config/legacy/ssh-password.ts';
import {hostsOf} from '../config/order.ts';
import type {HpchaError as Failure} from '../core/error.ts';
import {HpchaError} from '../core/error.ts';
import {hostsAtOnce} from '../core/many.ts';
import type {Language} from '../core/message.ts';
import {translate} from '../core/message.ts';
import {Secret} from '../core/secret.ts';
import type {HostName} from '../core/service.ts';
import {narrowed} from '../operate/plan-action.ts';
import {loginText} from '../text/commands.ts';
import {t} from '../text/phrases.ts';
import {isFirstSight} from '../transport/host-keys.ts';
import type {OwnKey} from '../transport/identities.ts';
import {ownKey} from '../transport/identities.ts';
import {takesNoPassword} from '../transport/ssh-connect.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import {refusals, stillRefusing} from './login-refusals.ts';
import type {CommandOptions} from './options.ts';
import type {Wish} from './run/plan-and-run.ts';
import {carryOut, runPlan} from './run/plan-and-run.ts';
import type {Known, Session} from './run/session.ts';
import {withSession} from './run/session.ts';

/** As often as ssh itself asks; more could lock the account (pam_faillock). */
const tries = 3;

/**
 * Carries out `wish`. Where machines refuse our keys, their password is asked for first (or taken from a file of the replaced scripts),
 * and the key is brought there by a plan of its own. The password goes to sshd and sudo through their channels, and nowhere else.
 */
export async function runWithFirstContact(io: CliIo, wish: Wish, known: Known = {}): Promise<number> {
  const contact = new FirstContact(io, wish);
  const done = await withSession(io, wish.options, (session) => contact.orElse(session), known);
  return typeof done === 'number' ? done : contact.make(done);
}

type Strangers = {
  readonly known: Known;
  /** They let us in by no key. */
  readonly refusing: readonly Failure[];
  /** Never seen before: nobody has said yet that their host keys are theirs. */
  readonly unseen: readonly Failure[];
};

class FirstContact {
  readonly #io: CliIo;
  readonly #wish: Wish;
  readonly #options: CommandOptions;
  readonly #language: Language;

  constructor(io: CliIo, wish: Wish) {
    this.#io = io;
    this.#wish = wish;
    this.#options = wish.options;
    this.#language = languageOf(wish.options, io.env);
  }

  /** The exit code of the wish, where every machine that answers lets us in; else those that do not. */
  async orElse(session: Session, known: Known = {}): Promise<number | Strangers> {
    const failures: HpchaError[] = [];
    const hosts = hostnames(hostsOf(narrowed(session.loaded.config, this.#wish.request)));
    for (let at = 0; at < hosts.length; at += hostsAtOnce)
      failures.push(...(await refusals(hosts.slice(at, at + hostsAtOnce), pingOf(session))));
    const unseen = failures.filter(isFirstSight);
    const refusing = failures.filter((error) => error.code === 'auth');
    const mayAsk = !this.#options.watch && (this.#io.stdinIsTty || this.#canGoOn(session));
    if (mayAsk && (refusing.length > 0 || (unseen.length > 0 && this.#io.stdinIsTty)))
      return {known: {...known, loaded: session.loaded}, refusing, unseen};
    return carryOut(session, this.#wish, runPlan);
  }

  /** Without a terminal: only where nothing has to be asked. */
  #canGoOn({loaded}: Session): boolean {
    return this.#wish.flags.yes && sshPasswordOf(loaded) !== null;
  }

  async make(strangers: Strangers): Promise<number> {
    const {known, refusing, unseen} = strangers;
    if (unseen.length > 0 && this.#io.stdinIsTty) {
      await this.#believe(unseen);
      const trusting: Known = {...known, hostKey: 'accept-new'};
      const next = await withSession(this.#io, this.#options, (session) => this.orElse(session, trusting), trusting);
      return typeof next === 'number' ? next : this.make({...next, unseen: []});
    }
    const hosts = refusing.map(({where}) => where);
    const login = {hosts, password: await this.#password(hosts, known)};
    const key = await this.#key(hosts, known);
    const installed = await withSession(
      this.#io,
      this.#options,
      async (session) => {
        const code = await this.#install(session, hosts, key);
        // With the password the rest can be looked at too, without anything having been changed.
        return code === 0 && this.#wish.flags.dryRun ? carryOut(session, this.#wish, runPlan) : code;
      },
      {...known, login},
    );
    if (installed !== 0 || this.#wish.flags.dryRun) return installed;
    const later = {...known, login: {hosts: [], password: login.password}};
    return withSession(this.#io, this.#options, (session) => this.#afterwards(session, hosts), later);
  }

  async #believe(unseen: readonly Failure[]): Promise<void> {
    for (const {where, what} of unseen) this.#io.stderr(`${where}: ${translate(what, this.#language)}\n`);
    const answer = await this.#io.ask(loginText(this.#language, 'believe'));
    if (/^y(es)?$/i.test(answer.trim())) return;
    const what = t('the host keys were not accepted; nothing was changed');
    throw new HpchaError({code: 'refused', where: 'ssh', what});
  }

  /** Seen to be right on all of them. The one of the file is tried first; a person has three tries. */
  async #password(hosts: readonly HostName[], known: Known): Promise<Secret> {
    const written = known.loaded === undefined ? null : sshPasswordOf(known.loaded);
    let wrong: readonly Failure[] = [];
    if (written !== null) {
      wrong = await this.#wrongOn(hosts, written, known);
      if (wrong.length === 0) return written;
    }
    for (let round = 1; round <= tries && this.#io.stdinIsTty && !wrong.some(takesNoPassword); round += 1) {
      for (const {where, what} of wrong) this.#io.stderr(`${where}: ${translate(what, this.#language)}\n`);
      const typed = new Secret(
        await this.#io.ask(loginText(this.#language, 'password', {hosts: hosts.join(', ')}), {hidden: true}),
      );
      wrong = await this.#wrongOn(hosts, typed, known);
      if (wrong.length === 0) return typed;
    }
    const [first] = wrong;
    if (first !== undefined) throw first;
    throw new HpchaError({code: 'auth', where: hosts.join(', '), what: t('no password was entered')});
  }

  #wrongOn(hosts: readonly HostName[], password: Secret, known: Known): Promise<readonly Failure[]> {
    const login = {hosts, password};
    const ask = async (session: Session): Promise<readonly Failure[]> => stillRefusing(hosts, pingOf(session));
    return withSession(this.#io, this.#options, ask, {...known, login});
  }

  async #key(hosts: readonly HostName[], {loaded}: Known): Promise<OwnKey> {
    const nodes = [...(loaded?.config.nodes.controllers ?? []), ...(loaded?.config.nodes.compute_nodes ?? [])];
    const node = nodes.find(({hostname}) => hostname === hosts[0]);
    if (node === undefined)
      throw new HpchaError({code: 'bug', where: hosts.join(', '), what: t('not a host of this cluster')});
    const key = await ownKey(node);
    if (key.made !== undefined) this.#io.stderr(`${loginText(this.#language, 'newKey', {path: key.made.path})}\n`);
    return key;
  }

  /** A plan like any other: shown, confirmed, journaled. A new key is written when the plan was confirmed. */
  async #install(session: Session, hosts: readonly HostName[], {publicKey, made}: OwnKey): Promise<number> {
    const {options, flags} = this.#wish;
    const request = {action: 'first-contact', input: {key: publicKey, hosts: hosts.join(' ')}, overrides: []};
    const wish: Wish = {request, options, flags, rolling: true, prelude: true, confirmed: async () => made?.write()};
    // One document is promised on stdout: the plan of the setup itself.
    if (flags.dryRun && options.json) return 0;
    return carryOut(session, wish, runPlan);
  }

  async #afterwards(session: Session, hosts: readonly HostName[]): Promise<number> {
    const [still] = await stillRefusing(hosts, pingOf(session));
    if (still === undefined) return carryOut(session, this.#wish, runPlan);
    throw new HpchaError({
      code: 'auth',
      where: still.where,
      what: t('the SSH key was installed, but sshd still rejects it'),
      hint: t('on that host, check AuthorizedKeysFile and PubkeyAuthentication (sshd -T) and journalctl -u ssh'),
    });
  }
}

function pingOf({transport, io}: Session): (host: HostName) => Promise<unknown> {
  return (host) => transport.connection(host).reader.ping(io.signal);
}
