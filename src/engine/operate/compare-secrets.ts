// Compares the secrets that a controller uses with those that `setup` would write. The values stay in this module, and
// only the results enter the snapshot.

import {archivePasswordFile, archiveProgram, snapshotHosts} from '../../actions/archive/deploy.ts';
import {configurableAccounts, configurationKeyOf, secretFilesOn} from '../../actions/outdated-file/secret-places.ts';
import {isHpchaError} from '../../base/core/error.ts';
import type {SecretComparison} from '../../base/core/facts/deployed.ts';
import {quote} from '../../base/core/quoting.ts';
import {generatedPrefix, generatedSecretPath, revealContent, Secret, type SecretRef} from '../../base/core/secret.ts';
import {secretValues} from '../config/public-config.ts';
import type {ClusterConfig, ControllerConfig} from '../config/schema.ts';
import type {HostInspector} from '../transport/host.ts';

type Found = {readonly wanted: SecretRef; readonly value: string | undefined};
type Place = {
  readonly config: ClusterConfig;
  readonly controller: ControllerConfig;
  readonly inspector: HostInspector;
  readonly isDatabaseSynced: boolean;
};

const openRepositoryTimeoutMs = 30_000;

export async function compareSecrets(place: Place, signal: AbortSignal): Promise<readonly SecretComparison[]> {
  const found = (
    await Promise.all([inFiles(place, signal), inDatabase(place, signal), inArchive(place, signal)])
  ).flat();
  const values = new Map([...secretValues(place.config), ...(await generatedValues(found, place.inspector, signal))]);
  return found.flatMap(({wanted, value}) => {
    const key = configurationKeyOf(wanted);
    // An empty file is damage that `setup` repairs, not a secret.
    if (key === undefined || value === undefined || value === '') return [];
    // A generated secret that is not stored yet would get a new value.
    return {key, isSame: values.has(wanted.secret) && revealContent([wanted], values) === value};
  });
}

async function generatedValues(found: readonly Found[], inspector: HostInspector, signal: AbortSignal) {
  const names = [...new Set(found.map(({wanted}) => wanted.secret))].filter((name) => name.startsWith(generatedPrefix));
  const files = names.length === 0 ? [] : await inspector.readFiles(names.map(generatedSecretPath), signal);
  return names.flatMap((name, index) => {
    const stored = files[index]?.content.trim();
    return stored === undefined ? [] : [[name, new Secret(stored)] as const];
  });
}

async function inFiles({config, controller, inspector}: Place, signal: AbortSignal): Promise<readonly Found[]> {
  const places = secretFilesOn(config, controller);
  if (places.length === 0) return [];
  const files = await inspector.readFiles(
    places.map(({path}) => path),
    signal,
  );
  return places.map(({wanted, valueIn}, index) => ({wanted, value: valueIn(files[index]?.content ?? '')}));
}

/** A server that does not answer gives no result. `setup` then keeps the passwords that it could not compare. */
async function inDatabase(
  {config, inspector, isDatabaseSynced}: Place,
  signal: AbortSignal,
): Promise<readonly Found[]> {
  if (!isDatabaseSynced) return [];
  const query = `SELECT User AS name, JSON_VALUE(Priv,'$.authentication_string') AS hash FROM mysql.global_priv WHERE Host='localhost'`;
  const rows = await inspector.query(query, signal).catch((thrown: unknown) => {
    if (isHpchaError(thrown)) return [];
    throw thrown;
  });
  return configurableAccounts(config).map(({user, password}) => ({
    wanted: password,
    value: rows.find((row) => row['name'] === user)?.['hash'] ?? undefined,
  }));
}

/**
 * A password counts only if it has opened this repository. A mistyped one must remain correctable, and a new repository
 * may have a new one.
 */
async function inArchive({config, controller, inspector}: Place, signal: AbortSignal): Promise<readonly Found[]> {
  if (!snapshotHosts(config).includes(controller.hostname)) return [];
  const paths = [archiveProgram, archivePasswordFile, `${archivePasswordFile}.good`];
  const [program, written, lastGood] = (await inspector.readFiles(paths, signal)).map((file) => file?.content);
  const isSameRepository = program?.includes(`RESTIC_REPOSITORY=${quote.shell(config.backup.repository ?? '')} `);
  if (!isSameRepository || written === undefined || written === config.backup.password?.reveal()) return [];
  const wanted = {secret: 'backup.password'};
  if (written === lastGood) return [{wanted, value: written}];
  const {exitCode} = await inspector.inspect([archiveProgram, 'open'], {timeoutMs: openRepositoryTimeoutMs}, signal);
  return [{wanted, value: exitCode === 0 ? written : lastGood}];
}
