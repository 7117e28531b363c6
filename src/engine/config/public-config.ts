// The configuration without its secrets, as the web services and their helpers read it on a controller.

import {basename} from 'node:path';
import {HpchaError} from '../../base/core/error.ts';
import {memoizeByObject} from '../../base/core/memoize.ts';
import {Secret, type SecretValues} from '../../base/core/secret.ts';
import {t} from '../../base/text/phrases.ts';
import {foldNodeRanges} from './node-range.ts';
import {resolveConfig} from './resolve.ts';
import {type ClusterConfig, clusterSchema} from './schema.ts';
import {mapLocalPaths} from './site-files.ts';
import {sshSchema} from './ssh-schema.ts';

/** Phase 6 writes this world-readable file on every controller (docs/development/web-services.md). */
export const publicConfigPath = '/etc/hpcha/web/cluster.json';

/** Folds the nodes of a large cluster into ranges, because a managed file is limited to 1 MiB. */
const asRanges = memoizeByObject((nodes: ClusterConfig['nodes']['compute_nodes']): readonly object[] =>
  nodes.length <= 1000 ? nodes : foldNodeRanges(nodes),
);

/** JSON with the structure of the YAML file, without any secret and without the BMCs. Ends with a newline. */
export function publicConfigText(config: ClusterConfig): string {
  const text = JSON.stringify(
    {
      ...config,
      power: undefined,
      isReplicaCountOpen: undefined,
      nodes: {...config.nodes, compute_nodes: asRanges(config.nodes.compute_nodes)},
    },
    function (this: Record<string, unknown>, key: string, value: unknown) {
      // `value` has already been through Secret.toJSON, but the parent object still has the Secret itself.
      return this[key] instanceof Secret ? undefined : value;
    },
    2,
  );
  return `${text}\n`;
}

/**
 * The copy for the controllers. It is the same whichever administrator's file it comes from, or the services would
 * restart whenever another one made a change.
 */
export function deployedConfigText(config: ClusterConfig): string {
  return publicConfigText(withoutPersonalSettings(config));
}

const withoutPersonalSettings = memoizeByObject((config: ClusterConfig): ClusterConfig => {
  const defaults = sshSchema.parse({});
  const withPortOnly = <Owner extends Pick<ClusterConfig, 'ssh'>>(owner: Owner): Owner => ({
    ...owner,
    ssh: {...defaults, port: owner.ssh.port},
  });
  const {controllers, compute_nodes} = config.nodes;
  return {
    ...withPortOnly(mapLocalPaths(config, basename)),
    nodes: {
      ...config.nodes,
      controllers: controllers.map(withPortOnly),
      compute_nodes: compute_nodes.map(withPortOnly),
    },
  };
});

/** Throws a `config` error if the text is not the output of `deployedConfigText`. */
export function readPublicConfig(text: string, where = publicConfigPath): ClusterConfig {
  const parsed = clusterSchema.safeParse(parseJson(text, where));
  if (parsed.success) return resolveConfig(parsed.data, {});
  const [first] = parsed.error.issues;
  const what = `${first?.path.join('.') ?? ''}: ${first?.message ?? 'not a configuration'}`;
  throw new HpchaError({code: 'config', where, what, hint: t('run hpcha-tui start --phase 6 to regenerate it')});
}

function parseJson(text: string, where: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new HpchaError({code: 'config', where, what: t('the file is not valid JSON'), cause});
  }
}

/**
 * The configured secrets, by the names that plans use in a SecretRef. The Runner provides the `generated.*` secrets.
 */
export function secretValues(config: ClusterConfig): SecretValues {
  const named: readonly (readonly [string, Secret | undefined])[] = [
    ['database.password', config.database.password],
    ['database.auth_password', config.database.auth_password],
    ['slurm.db_password', config.slurm.db_password],
    ['redis.password', config.redis.password],
    ['web.session_secret', config.web.session_secret],
    ['web.jwt_secret', config.web.jwt_secret],
    ['web.grafana_password', config.web.grafana_password],
    ['directory.bind_password', config.directory?.bind_password],
    ['web.proxy', config.web.proxy],
    ['web.oidc.client_secret', config.web.oidc?.client_secret],
    ['web.saml.encryption_key', config.web.saml?.encryption_key],
    ...(['password', 'access_key', 'secret_key'] as const).map((key) => [`backup.${key}`, config.backup[key]] as const),
    ...(config.alerts?.channels ?? []).flatMap(({url, password, headers, body}, index) => [
      [`alerts.${index}`, url ?? password] as const,
      [`alerts.${index}.headers`, headers] as const,
      [`alerts.${index}.body`, body] as const,
    ]),
    ['alerts.heartbeat_url', config.alerts?.heartbeat_url],
    ...(config.power ?? []).map(({password}, index) => [`power.${index}.password`, password] as const),
  ];
  return new Map(named.flatMap(([name, value]) => (value === undefined ? [] : [[name, value] as const])));
}

/** The configuration for recordings, on one line. They get shared, so it has neither secrets nor SSH settings. */
export function recordedConfig(config: ClusterConfig): string {
  return JSON.stringify(
    JSON.parse(publicConfigText(config), (key, value: unknown) => (key === 'ssh' ? undefined : value)),
  );
}
