// Reads from this controller's own files which hosts wait for the current revision, and how to reach them.

import {readdir, readFile, writeFile} from 'node:fs/promises';
import {catchUpKeys} from '../../actions/revisions/deploy-catch-up.ts';
import {heldHosts} from '../../actions/revisions/holds.ts';
import {buildId} from '../../base/core/build-id.ts';
import {catchUpPort, catchUpUnit} from '../../base/core/catch-up.ts';
import {
  appliedRevisionFile,
  backlogFile,
  parseAppliedRecord,
  parseBacklog,
  revisionsDirectory,
} from '../../base/core/revisions.ts';
import {generatedSecretPath, revealContent, Secret, type SecretRef} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {allHosts, controllerNamed} from '../../engine/config/hosts.ts';
import type {ClusterConfig, SshConfig} from '../../engine/config/schema.ts';
import {sshSchema} from '../../engine/config/ssh-schema.ts';
import {newestNames, type Revision, revisionIn} from '../../engine/operate/revisions/history.ts';
import {readOptional} from '../../engine/transport/read-optional.ts';

export const runtimeDirectory = `/run/${catchUpUnit}`;

export type Waiting = {
  readonly hosts: readonly HostName[];
  /** Undefined while this controller lacks the revision itself. A revision whose run has failed is not spread. */
  readonly revision: Revision | undefined;
};

/** `known` spares parsing the same revision in every round. */
export async function readWaiting(known: Revision | undefined): Promise<Waiting> {
  const backlog = parseBacklog((await readOptional(backlogFile)) ?? '');
  const applied = parseAppliedRecord((await readOptional(appliedRevisionFile)) ?? '');
  // Another version would repeat the whole setup on every host. The service ends, and starts the installed one next.
  const isOtherVersion = applied !== undefined && applied.build !== buildId;
  const hosts = backlog === undefined || isOtherVersion ? [] : heldHosts(backlog);
  if (hosts.length === 0 || applied === undefined || applied.revision !== backlog?.revision)
    return {hosts, revision: undefined};
  const name = newestNames(await readdir(revisionsDirectory)).get(applied.revision);
  if (name === undefined || name === known?.name) return {hosts, revision: name === undefined ? undefined : known};
  return {hosts, revision: revisionIn(name, await readFile(`${revisionsDirectory}/${name}`, 'utf8'))};
}

/** Writes the host keys that the cluster's hosts must present, and returns the settings for logging in to them. */
export async function prepareLogin(config: ClusterConfig): Promise<SshConfig> {
  const [controllers, nodes] = await Promise.all([
    publicKeyOf(catchUpKeys.controllers),
    publicKeyOf(catchUpKeys.nodes),
  ]);
  const lines = allHosts(config).map(
    ({hostname, ip_address}) =>
      `[${ip_address}]:${catchUpPort} ${controllerNamed(config, hostname) ? controllers : nodes}\n`,
  );
  const known_hosts = `${runtimeDirectory}/known_hosts`;
  await writeFile(known_hosts, lines.join(''), {mode: 0o600});
  const identity_file = generatedSecretPath(catchUpKeys.client.secret);
  return sshSchema.parse({port: catchUpPort, identity_file, known_hosts, config_file: false});
}

async function publicKeyOf({secret}: SecretRef): Promise<string> {
  const value = new Secret(await readFile(generatedSecretPath(secret), 'utf8'));
  return revealContent([{secret, form: 'ssh-public'}], new Map([[secret, value]]));
}
