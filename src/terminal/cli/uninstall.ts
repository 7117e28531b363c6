// `uninstall`: removes what `setup` added, from all hosts or from one that has left the cluster.

import {inputError} from '../../actions/input-validation.ts';
import {t} from '../../base/text/phrases.ts';
import {findConfig} from '../../engine/config/find-config.ts';
import {hostNamed} from '../../engine/config/hosts.ts';
import {type LoadedConfig, loadConfig} from '../../engine/config/load.ts';
import {hostname, ipv4} from '../../engine/config/value-schemas.ts';
import type {CliIo} from './io.ts';
import {type CommandOptions, oneConfig} from './options.ts';
import {planInSession, runPlan} from './run/plan-and-run.ts';
import {runFlags} from './run/run-flags.ts';
import {withSession} from './run/session.ts';

export async function runUninstall(io: CliIo, options: CommandOptions, host: string | undefined): Promise<number> {
  const {address} = options;
  if (host === undefined && address !== undefined)
    throw inputError('uninstall', t('--address needs the name of the host'), 'hpcha-tui uninstall HOST --address IP');
  const current = await loadConfig(findConfig(oneConfig(options), io.env, io.cwd), io.env);
  const loaded = host === undefined ? current : withFormerHost(current, host, address);
  const flags = runFlags(options);
  const input = {purge: options['purge'] === true, ...(host !== undefined && {host})};
  const request = {action: 'uninstall', input, overrides: flags.overrides};
  const invocation = {request, options, flags, rolling: false};
  return withSession(io, options, (session) => planInSession(session, invocation, runPlan), {loaded});
}

/** The host becomes the only node, with the top-level ssh settings. The file is not changed. */
function withFormerHost(loaded: LoadedConfig, host: string, address: unknown): LoadedConfig {
  const {config} = loaded;
  if (hostNamed(config, host) !== undefined)
    throw inputError(
      'uninstall',
      t('{host} is still a member of the cluster', {host}),
      t('take it out first: hpcha-tui node remove {host}', {host}),
    );
  const ip = ipv4.safeParse(address);
  if (!ip.success || !hostname.safeParse(host).success)
    throw inputError(
      'uninstall',
      t('a host that has left the cluster needs its name and its IPv4 address'),
      'hpcha-tui uninstall HOST --address IP',
    );
  const node = {hostname: host, ip_address: ip.data, node_type: 'login', ssh: config.ssh} as const;
  return {...loaded, config: {...config, nodes: {...config.nodes, compute_nodes: [node]}}};
}
