// Controllers that hold the files which a plan of `setup` has written, and what planning reads from them.

import {configurableAccounts} from '../../../src/actions/outdated-file/secret-places.ts';
import {filesWrittenBy} from '../../../src/actions/reference-copies.ts';
import {plannerOf} from '../../../src/actions/registry.ts';
import {generatedSecretPath, revealContent, Secret} from '../../../src/base/core/secret.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import {lastWrittenDirectory} from '../../../src/base/core/written-files.ts';
import {secretValues} from '../../../src/engine/config/public-config.ts';
import type {ClusterConfig} from '../../../src/engine/config/schema.ts';
import {readDeployed} from '../../../src/engine/operate/read-deployed.ts';
import {generatedSecretNames} from '../../../src/engine/runner/generated-secrets.ts';
import {bareSnapshot, planOf} from './cluster.ts';

export type DeployedHosts = {
  readonly files: Record<string, Record<string, string>>;
  readonly accounts: readonly {readonly name: string; readonly hash: string}[];
  repositoryOpens: boolean;
};

export function deploy(config: ClusterConfig): DeployedHosts {
  const input = {from: 0, to: 7};
  const plan = planOf(plannerOf('phases').plan({snapshot: bareSnapshot(config), config, input, overrides: []}));
  const generated = generatedSecretNames(plan).map((name) => [name, new Secret(`value-of-${name}`)] as const);
  const values = new Map([...secretValues(config), ...generated]);
  const stored = Object.fromEntries(generated.map(([name, value]) => [generatedSecretPath(name), value.reveal()]));
  const files: DeployedHosts['files'] = {};
  for (const step of plan.steps) {
    const {on, operation} = step;
    files[on] ??= {...stored};
    if (operation.kind === 'block' && operation.path === '/etc/hosts')
      files[on]['/etc/hosts'] =
        `# BEGIN hpcha cluster\n${revealContent(operation.content, values)}# END hpcha cluster\n`;
    for (const {path, content} of filesWrittenBy(step))
      files[on][path.replace(/^\/etc\/slurm/, lastWrittenDirectory)] = revealContent(content, values);
  }
  const accounts = configurableAccounts(config).map(({user, password}) => ({
    name: user,
    hash: revealContent([password], values),
  }));
  return {files, accounts, repositoryOpens: true};
}

/** The snapshot with what `config` finds on these hosts. */
export async function withDeployed(snapshot: Snapshot, hosts: DeployedHosts, config: ClusterConfig): Promise<Snapshot> {
  const connection = (host: string) => {
    const read = (path: string) => {
      const content = hosts.files[host]?.[path];
      return content === undefined ? null : {content};
    };
    const inspector = {
      readFile: async (path: string) => read(path),
      readFiles: async (paths: readonly string[]) => paths.map(read),
      query: async () => hosts.accounts,
      inspect: async () => ({exitCode: hosts.repositoryOpens ? 0 : 1}),
    };
    return {inspector} as never;
  };
  const deployed = await readDeployed(snapshot, {config, transport: {connection}}, new AbortController().signal);
  return {...snapshot, deployed};
}
