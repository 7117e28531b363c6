// The first login to hosts that accept none of our SSH keys: asks for the password once, installs the key, and uses
// only the key from then on.

import {hostnames} from '../../actions/hostnames.ts';
import {maxConcurrentHosts} from '../../base/core/concurrency.ts';
import {HpchaError} from '../../base/core/error.ts';
import type {Language} from '../../base/core/message.ts';
import {translate} from '../../base/core/message.ts';
import {Secret} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {loginText} from '../../base/text/commands.ts';
import {t} from '../../base/text/phrases.ts';
import {allHosts} from '../../engine/config/hosts.ts';
import {sshPasswordOf} from '../../engine/config/legacy/ssh-password.ts';
import {withSelectedNodes} from '../../engine/operate/plan-action.ts';
import {isUnknownHostKey} from '../../engine/transport/host-keys.ts';
import type {OwnKey} from '../../engine/transport/own-key.ts';
import {ownKey} from '../../engine/transport/own-key.ts';
import {isPasswordLoginDisabled} from '../../engine/transport/ssh-errors.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import {printWarnings} from './loaded-config.ts';
import {findLoginRefusals, stillRefusing} from './login-refusals.ts';
import type {CommandOptions} from './options.ts';
import type {Invocation} from './run/invocation.ts';
import {planInSession, runPlan} from './run/plan-and-run.ts';
import type {Session, SessionPresets} from './run/session.ts';
import {withSession} from './run/session.ts';

/** The same number of prompts as ssh. More could lock the account (pam_faillock). */
const maxPasswordPrompts = 3;

/**
 * Plans and runs the invocation. If hosts reject our keys, their password is requested first (or read from a legacy
 * file), and a separate plan installs the key. The password is sent only to sshd and sudo, through their channels.
 */
export async function runWithFirstContact(
  io: CliIo,
  invocation: Invocation,
  known: SessionPresets = {},
): Promise<number> {
  const contact = new FirstContact(io, invocation);
  const begin = (session: Session): Promise<number | NewHosts> => {
    // `setup` and `start` both run this action.
    if (invocation.request.action === 'phases')
      printWarnings(io, session.loaded.setupWarnings, languageOf(invocation.options, io.env));
    return contact.runOrFindNewHosts(session);
  };
  const done = await withSession(io, invocation.options, begin, known);
  return typeof done === 'number' ? done : contact.installKeyAndRun(done);
}

type NewHosts = {
  readonly known: SessionPresets;
  /** Hosts that accept none of our keys. */
  readonly refusing: readonly HpchaError[];
  /** Hosts whose host keys are not trusted yet. */
  readonly untrusted: readonly HpchaError[];
};

class FirstContact {
  readonly #io: CliIo;
  readonly #invocation: Invocation;
  readonly #options: CommandOptions;
  readonly #language: Language;

  constructor(io: CliIo, invocation: Invocation) {
    this.#io = io;
    this.#invocation = invocation;
    this.#options = invocation.options;
    this.#language = languageOf(invocation.options, io.env);
  }

  /**
   * Runs the invocation and returns its exit code, unless some hosts need a first login. In that case, returns those
   * hosts.
   */
  async runOrFindNewHosts(session: Session, known: SessionPresets = {}): Promise<number | NewHosts> {
    const failures: HpchaError[] = [];
    const hosts = hostnames(allHosts(withSelectedNodes(session.loaded.config, this.#invocation.request)));
    for (let at = 0; at < hosts.length; at += maxConcurrentHosts)
      failures.push(...(await findLoginRefusals(hosts.slice(at, at + maxConcurrentHosts), loginProbe(session))));
    const untrusted = failures.filter(isUnknownHostKey);
    const refusing = failures.filter((error) => error.code === 'auth');
    const canLogIn = !this.#options.watch && (this.#io.stdinIsTty || this.#canRunUnattended(session));
    if (canLogIn && (refusing.length > 0 || (untrusted.length > 0 && this.#io.stdinIsTty)))
      return {known: {...known, loaded: session.loaded}, refusing, untrusted};
    return planInSession(session, this.#invocation, runPlan);
  }

  /** Without a terminal, a first login is possible only if nothing has to be asked. */
  #canRunUnattended({loaded}: Session): boolean {
    return this.#invocation.flags.yes && sshPasswordOf(loaded) !== null;
  }

  async installKeyAndRun(newHosts: NewHosts): Promise<number> {
    const {known, refusing, untrusted} = newHosts;
    if (untrusted.length > 0 && this.#io.stdinIsTty) {
      await this.#confirmHostKeys(untrusted);
      const trusting: SessionPresets = {...known, hostKey: 'accept-new'};
      const next = await withSession(
        this.#io,
        this.#options,
        (session) => this.runOrFindNewHosts(session, trusting),
        trusting,
      );
      return typeof next === 'number' ? next : this.installKeyAndRun({...next, untrusted: []});
    }
    const hosts = refusing.map(({where}) => where);
    const login = {hosts, password: await this.#password(hosts, known)};
    const key = await this.#key(hosts, known);
    const installed = await withSession(
      this.#io,
      this.#options,
      async (session) => {
        const code = await this.#install(session, hosts, key);
        // With the password, the dry run can inspect the hosts although the key has not been installed.
        return code === 0 && this.#invocation.flags.dryRun ? planInSession(session, this.#invocation, runPlan) : code;
      },
      {...known, login},
    );
    if (installed !== 0 || this.#invocation.flags.dryRun) return installed;
    const later = {...known, login: {hosts: [], password: login.password}};
    return withSession(this.#io, this.#options, (session) => this.#runWithKey(session, hosts), later);
  }

  async #confirmHostKeys(untrusted: readonly HpchaError[]): Promise<void> {
    for (const {where, what} of untrusted) this.#io.stderr(`${where}: ${translate(what, this.#language)}\n`);
    const answer = await this.#io.ask(loginText(this.#language, 'believe'));
    if (/^y(es)?$/i.test(answer.trim())) return;
    const what = t('the host keys were not accepted; nothing was changed');
    throw new HpchaError({code: 'refused', where: 'ssh', what});
  }

  /**
   * Returns a password that works on all hosts. The one in the file is tried first, and then the operator has three
   * tries.
   */
  async #password(hosts: readonly HostName[], known: SessionPresets): Promise<Secret> {
    const written = known.loaded === undefined ? null : sshPasswordOf(known.loaded);
    let rejections: readonly HpchaError[] = [];
    if (written !== null) {
      rejections = await this.#hostsRejecting(hosts, written, known);
      if (rejections.length === 0) return written;
    }
    for (
      let round = 1;
      round <= maxPasswordPrompts && this.#io.stdinIsTty && !rejections.some(isPasswordLoginDisabled);
      round += 1
    ) {
      for (const {where, what} of rejections) this.#io.stderr(`${where}: ${translate(what, this.#language)}\n`);
      const typed = new Secret(
        await this.#io.ask(loginText(this.#language, 'password', {hosts: hosts.join(', ')}), {hidden: true}),
      );
      rejections = await this.#hostsRejecting(hosts, typed, known);
      if (rejections.length === 0) return typed;
    }
    const [first] = rejections;
    if (first !== undefined) throw first;
    throw new HpchaError({code: 'auth', where: hosts.join(', '), what: t('no password was entered')});
  }

  #hostsRejecting(hosts: readonly HostName[], password: Secret, known: SessionPresets): Promise<readonly HpchaError[]> {
    const login = {hosts, password};
    const tryLogins = async (session: Session): Promise<readonly HpchaError[]> =>
      stillRefusing(hosts, loginProbe(session));
    return withSession(this.#io, this.#options, tryLogins, {...known, login});
  }

  async #key(hosts: readonly HostName[], {loaded}: SessionPresets): Promise<OwnKey> {
    const nodes = [...(loaded?.config.nodes.controllers ?? []), ...(loaded?.config.nodes.compute_nodes ?? [])];
    const node = nodes.find(({hostname}) => hostname === hosts[0]);
    if (node === undefined)
      throw new HpchaError({code: 'bug', where: hosts.join(', '), what: t('not a host of this cluster')});
    const key = await ownKey(node);
    if (key.generated !== undefined)
      this.#io.stderr(`${loginText(this.#language, 'newKey', {path: key.generated.path})}\n`);
    return key;
  }

  /**
   * Installs the key with an ordinary plan that is shown, confirmed and logged. A newly generated key is saved only
   * after confirmation.
   */
  async #install(session: Session, hosts: readonly HostName[], {publicKey, generated: made}: OwnKey): Promise<number> {
    const {options, flags} = this.#invocation;
    const request = {action: 'first-contact', input: {key: publicKey, hosts: hosts.join(' ')}, overrides: []};
    const invocation: Invocation = {
      request,
      options,
      flags,
      rolling: true,
      prelude: true,
      confirmed: async () => made?.write(),
    };
    // With --json, stdout must contain exactly one document: the plan of the setup itself.
    if (flags.dryRun && options.json) return 0;
    return planInSession(session, invocation, runPlan);
  }

  async #runWithKey(session: Session, hosts: readonly HostName[]): Promise<number> {
    const [rejection] = await stillRefusing(hosts, loginProbe(session));
    if (rejection === undefined) return planInSession(session, this.#invocation, runPlan);
    throw new HpchaError({
      code: 'auth',
      where: rejection.where,
      what: t('the SSH key was installed, but sshd still rejects it'),
      hint: t('on that host, check AuthorizedKeysFile and PubkeyAuthentication (sshd -T) and journalctl -u ssh'),
    });
  }
}

function loginProbe({transport, io}: Session): (host: HostName) => Promise<unknown> {
  return (host) => transport.connection(host).reader.ping(io.signal);
}
