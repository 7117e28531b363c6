// Generated secrets are created once, under the cluster lock, and stored with mode 0600 on every controller. All later
// runs reuse them.

import {generateKeyPairSync, randomBytes} from 'node:crypto';
import {HpchaError, isHpchaError, isNoResponse} from '../../base/core/error.ts';
import type {Permit} from '../../base/core/permit.ts';
import type {Plan} from '../../base/core/plan.ts';
import {
  generatedPrefix,
  generatedSecretPath,
  generatedSecretsDirectory,
  nextValueSuffix,
  Secret,
  type SecretValues,
} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {generateEd25519Pair} from '../transport/generate-ed25519-pair.ts';
import type {HostConnection, HostInspector} from '../transport/host.ts';
import {createCertificateAuthority} from './certificate-authority.ts';
import {createInternalCertificate} from './internal-certificate.ts';
import {secretNames} from './secret-names.ts';

/** A munge key has 32 to 1024 bytes (munge.key(5)). 96 random bytes give 128 characters of base64url. */
const lengths: Readonly<Record<string, number>> = {munge: 96};
const defaultLength = 32;
/**
 * These secrets are not random text but a CA's key and certificate in PEM, which sign each controller's server
 * certificate.
 */
const authorityNames = ['generated.web_ca', 'generated.slurm_ca', 'generated.galera_ca', 'generated.gluster_ca'];

export type StoredSecrets = {
  /** The values that are stored on the controllers, by full name, such as `generated.vrrp`. */
  readonly found: ReadonlyMap<string, Secret>;
  /** The secrets that are missing on each reachable controller. */
  readonly lacking: readonly {readonly host: HostName; readonly name: string}[];
  /** The secrets that no reachable controller has. */
  readonly absent: readonly string[];
};

/** Creates the value of an absent secret. `known` has the stored secrets, and the new ones that precede it by name. */
export type SecretGenerator = (name: string, known: SecretValues) => Promise<Secret>;

/** Every `generated.NAME` that the plan's operations refer to. */
export function generatedSecretNames(plan: Plan): readonly string[] {
  const names = plan.steps.flatMap(({operation}) => secretNames(operation));
  return [...new Set(names)].filter((name) => name.startsWith(generatedPrefix)).sort();
}

/**
 * Reads the stored secrets. Unreachable controllers are ignored, and receive the values in a later run. Rejects with
 * `refused` if two controllers have different values, because the one in use cannot be determined.
 */
export async function readGeneratedSecrets(
  names: readonly string[],
  inspectors: readonly HostInspector[],
  signal: AbortSignal,
): Promise<StoredSecrets> {
  const found = new Map<string, Secret>();
  const lacking: {host: HostName; name: string}[] = [];
  for (const name of names) {
    const stored = await Promise.all(inspectors.map((inspector) => readStored(name, inspector, signal)));
    const present = stored.filter((each) => each.kind === 'kept');
    const [first] = present;
    if (new Set(present.map(({value}) => value)).size > 1)
      throw conflictError(
        name,
        present.map(({host}) => host),
      );
    if (first !== undefined) found.set(name, new Secret(first.value));
    for (const each of stored) if (each.kind === 'lacking') lacking.push({host: each.host, name});
  }
  return {found, lacking, absent: names.filter((name) => !found.has(name))};
}

/**
 * Returns the values of the given secrets. Stored ones are reused, absent ones are generated, and each is written to
 * the controllers that lack it.
 */
export async function ensureGeneratedSecrets(
  names: readonly string[],
  controllers: readonly HostConnection[],
  permit: Permit,
  signal: AbortSignal,
  generate: SecretGenerator = generateSecret,
): Promise<SecretValues> {
  const secrets = await readGeneratedSecrets(
    names,
    controllers.map(({inspector}) => inspector),
    signal,
  );
  const values = new Map(secrets.found);
  for (const name of secrets.absent) values.set(name, await generate(name, values));
  for (const {host, name} of secrets.lacking) {
    const writer = controllers.find((each) => each.host === host)?.writer;
    const value = values.get(name);
    if (writer === undefined || value === undefined) continue;
    await writer.run(
      ['mkdir', '-p', '-m', '0700', '/etc/hpcha', generatedSecretsDirectory],
      permit,
      {timeoutMs: 10_000},
      signal,
    );
    const file = {path: generatedSecretPath(name), content: value.reveal(), mode: '0600', owner: 'root', group: 'root'};
    await writer.writeFile(file, permit, signal);
  }
  return values;
}

/** Generates a new value. A dry run uses one as a stand-in and then discards it. */
export async function generateSecret(name: string): Promise<Secret> {
  if (name.endsWith(nextValueSuffix)) return generateSecret(name.slice(0, -nextValueSuffix.length));
  if (authorityNames.includes(name)) return new Secret((await createCertificateAuthority(Date.now())).trim());
  if (name === 'generated.web_acme_key') return new Secret(generateServerKey());
  if (name === 'generated.web_internal_tls') return new Secret(await createInternalCertificate());
  if (name.endsWith('_ssh')) return new Secret(generateEd25519Pair().private.trim());
  const bytes = lengths[name.slice(generatedPrefix.length)] ?? defaultLength;
  return new Secret(randomBytes(bytes).toString('base64url'));
}

function generateServerKey(): string {
  const {privateKey} = generateKeyPairSync('ec', {namedCurve: 'P-256'});
  return privateKey.export({format: 'pem', type: 'pkcs8'}).toString().trim();
}

type Stored =
  | {readonly kind: 'kept'; readonly host: HostName; readonly value: string}
  | {readonly kind: 'lacking' | 'lost'; readonly host: HostName};

async function readStored(name: string, inspector: HostInspector, signal: AbortSignal): Promise<Stored> {
  const {host} = inspector;
  try {
    const file = await inspector.readFile(generatedSecretPath(name), signal);
    const value = file?.content.trim() ?? '';
    return value === '' ? {kind: 'lacking', host} : {kind: 'kept', host, value};
  } catch (thrown) {
    if (!isHpchaError(thrown) || !isNoResponse(thrown.code)) throw thrown;
    return {kind: 'lost', host};
  }
}

function conflictError(name: string, hosts: readonly HostName[]): HpchaError {
  return new HpchaError({
    code: 'refused',
    where: hosts.join(', '),
    what: t('the secret {name} differs between the controllers, so the value in use is unknown', {name}),
    hint: t('keep {path} on the controller whose service works, delete it on the others, then run the command again', {
      path: generatedSecretPath(name),
    }),
  });
}
