// `node add`, `node replace` and `node remove`: change the hosts of the cluster and of the configuration file together.

import {inputError, knownHosts, requiredText} from '../../actions/input-validation.ts';
import {minimumForQuorum} from '../../actions/members/refusals.ts';
import {HpchaError, isHpchaError} from '../../base/core/error.ts';
import {concat} from '../../base/core/message.ts';
import type {HostName} from '../../base/core/service.ts';
import {expandHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {addHostToText, removeHostsFromText, replaceHostInText} from '../../engine/config/edit.ts';
import {findConfig} from '../../engine/config/find-config.ts';
import {controllerNamed, hostNamed} from '../../engine/config/hosts.ts';
import {loadConfig} from '../../engine/config/load.ts';
import type {HostAddresses} from '../../engine/config/networks.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {editableConfig} from './edit-config.ts';
import {runWithFirstContact} from './first-contact.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {oneConfig} from './options.ts';
import {requireReplacedHostOff} from './replaced-host.ts';
import {planInSession, runPlan} from './run/plan-and-run.ts';
import {runFlags} from './run/run-flags.ts';
import {withSession} from './run/session.ts';

/**
 * `edit` is absent if the file already has the change, for example after a failed run. `comes` and `goes` are the
 * action's stored input: the added and the removed hosts.
 */
type Change = {readonly comes: string; readonly goes: string; readonly edit?: (text: string) => string};

/**
 * A host is added to the file when the plan is confirmed, and removed from it only after the run has succeeded. A
 * failed command can therefore be repeated.
 */
export async function runNode(
  io: CliIo,
  options: CommandOptions,
  verb: 'add' | 'replace' | 'remove',
  hosts: string,
): Promise<number> {
  const now = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  const {edit, ...input} = {add, replace, remove}[verb](now.config, hosts, options);
  const file = edit && (await editableConfig(io, now.path, languageOf(options, io.env)));
  const text = file && edit?.(file.text);
  const next = await loadConfig(now.path, io.env, text).catch((cause: unknown) => {
    if (!isHpchaError(cause)) throw cause;
    // The validator would advise settings for a smaller cluster, which cannot be applied to an existing volume.
    if (verb === 'remove' && removesRequiredController(now.config, hosts)) throw tooFewControllers(hosts, cause);
    throw new HpchaError({
      code: 'refused',
      where: 'node',
      what: concat`${t('nothing was changed, because the edited configuration would be invalid:')}\n${cause.what}`,
      cause,
    });
  });
  const has = (host: HostName): boolean => hostNamed(next.config, host) !== undefined;
  if (!expandHostlist(input.comes).every(has) || expandHostlist(input.goes).some(has))
    throw inputError(
      'node',
      t(
        'cannot edit the entry of {hosts} automatically: the configuration file has no separate, literal entry for it',
        {hosts},
      ),
      t('edit {path} manually', {path: now.path}),
    );
  if (verb === 'replace') await requireReplacedHostOff(io, options, {now, next}, input.goes);
  const write = async (): Promise<void> => (text === undefined ? undefined : file?.write(text));
  const flags = runFlags(options);
  const invocation = {request: {action: 'node', input, overrides: flags.overrides}, options, flags, rolling: true};
  if (verb !== 'remove') return runWithFirstContact(io, {...invocation, confirmed: write}, {loaded: next});
  // The plan needs the entries of the removed hosts, but the revision that it stores must lack them.
  const loaded = {...now, ...(next.source && {source: next.source})};
  const removal = {...invocation, rolling: false};
  const exitCode = await withSession(io, options, (session) => planInSession(session, removal, runPlan), {loaded});
  if (exitCode === 0 && !flags.dryRun) await write();
  return exitCode;
}

function removesRequiredController(config: ClusterConfig, hosts: string): boolean {
  const isController = expandHostlist(hosts).some((host) => controllerNamed(config, host) !== undefined);
  return isController && config.nodes.controllers.length <= minimumForQuorum;
}

function tooFewControllers(host: HostName, cause: HpchaError): HpchaError {
  return new HpchaError({
    code: 'refused',
    where: 'node',
    what: t('{host} was not removed, because the cluster needs three controllers to tolerate a failure', {host}),
    hint: t(
      'use hpcha-tui node replace {host} for a failed controller, or add a controller first with hpcha-tui node add',
      {host},
    ),
    cause,
  });
}

function add(config: ClusterConfig, hostname: string, options: CommandOptions): Change {
  const [first = '', ...more] = expandHostlist(hostname);
  if (hostNamed(config, first) !== undefined) return {comes: requireKnownHosts(config, hostname), goes: ''};
  requireAddOptions(config, hostname, options);
  const ip_address = requiredText('node', 'address', options['address']);
  const like = requireKnownHosts(config, requiredText('node', 'like', options['like']));
  if (more.length > 0 && controllerNamed(config, like) !== undefined)
    throw inputError('node', t('controllers can only be added or removed one at a time'));
  if (hostNamed(config, like)?.storage_address !== undefined)
    requiredText('node', 'storage-address', options['storageAddress']);
  const host = {hostname, ip_address, ...otherAddresses(options)};
  return {comes: hostname, goes: '', edit: (text) => addHostToText(text, config, host, like)};
}

function otherAddresses({storageAddress, publicAddress}: CommandOptions): Omit<HostAddresses, 'ip_address'> {
  return {
    ...(storageAddress !== undefined && {storage_address: String(storageAddress)}),
    ...(publicAddress !== undefined && {public_address: String(publicAddress)}),
  };
}

/** Reports all missing options together, with an example that uses a host of this cluster. */
function requireAddOptions({nodes}: ClusterConfig, hostname: string, options: CommandOptions): void {
  const missing = ['address', 'like'].filter((name) => options[name] === undefined).map((name) => `--${name}`);
  if (missing.length === 0) return;
  const model = (nodes.compute_nodes[0] ?? nodes.controllers[0])?.hostname ?? 'HOST';
  throw inputError(
    'node add',
    t('missing required option: {flags}', {flags: missing.join(', ')}),
    t('for example: {command}', {command: `hpcha-tui node add '${hostname}' --address IP --like ${model}`}),
  );
}

function replace(config: ClusterConfig, old: string, options: CommandOptions): Change {
  const hostname = String(options['with'] ?? old);
  const addresses = otherAddresses(options);
  if (hostname === old && (options['address'] !== undefined || Object.keys(addresses).length > 0))
    throw inputError('node', t('a replacement with a new IP address also needs a new host name'), '--with NAME');
  if (hostname === old) {
    knownHosts(config, old, 'node');
    return {comes: old, goes: ''};
  }
  if (hostNamed(config, old) === undefined && controllerNamed(config, hostname) !== undefined)
    return {comes: hostname, goes: old};
  const controller = controllerNamed(config, requireKnownHosts(config, old));
  if (controller === undefined)
    throw inputError(
      'node',
      t('{host} is not a controller', {host: old}),
      `hpcha-tui node add ${hostname} --like ${old} --address …; hpcha-tui node remove ${old}`,
    );
  const ip_address = String(options['address'] ?? controller.ip_address);
  return {
    comes: hostname,
    goes: old,
    edit: (text) => replaceHostInText(text, old, {hostname, ip_address, ...addresses}),
  };
}

function remove(config: ClusterConfig, hosts: string): Change {
  return {
    comes: '',
    goes: requireKnownHosts(config, hosts),
    edit: (text) => removeHostsFromText(text, config, expandHostlist(hosts)),
  };
}

function requireKnownHosts(config: ClusterConfig, hosts: string): string {
  const names = knownHosts(config, hosts, 'node');
  if (names.length > 1 && names.some((name) => controllerNamed(config, name) !== undefined))
    throw inputError('node', t('controllers can only be added or removed one at a time'));
  return hosts;
}
