// Secrets that nobody has to think up: made once under the lock, kept 0600 on every controller, adopted ever after.

import {generateKeyPairSync, type KeyObject, randomBytes, randomInt, sign} from 'node:crypto';
import {HpchaError, isHpchaError} from '../core/error.ts';
import type {Operation, Permit} from '../core/operation.ts';
import type {Plan} from '../core/plan.ts';
import {type Content, Secret, type SecretValues, secretsIn} from '../core/secret.ts';
import type {HostName} from '../core/service.ts';
import {t} from '../text/phrases.ts';
import type {HostConnection, HostInspector} from '../transport/host.ts';

const directory = '/etc/hpcha/secrets';
const prefix = 'generated.';

/** A munge key is 32 to 1024 bytes (munge.key(5)); 96 random bytes are 128 characters of base64url. */
const lengths: Readonly<Record<string, number>> = {munge: 96};
const defaultLength = 32;
/** Not random text but a key with its certificate (PEM), which every controller's own server certificate is signed with. */
const authorityNames = ['generated.web_ca', 'generated.slurm_ca'];

export type GeneratedSeen = {
  /** What the controllers keep, by full name (`generated.vrrp`). */
  readonly found: ReadonlyMap<string, Secret>;
  /** Which reachable controllers lack which names. */
  readonly lacking: readonly {readonly host: HostName; readonly name: string}[];
  /** Names that no reachable controller keeps. */
  readonly absent: readonly string[];
};

/** All `generated.NAME` that a plan's operations refer to. */
export function generatedNames(plan: Plan): readonly string[] {
  const names = plan.steps.flatMap(({operation}) => secretNames(operation));
  return [...new Set(names)].filter((name) => name.startsWith(prefix)).sort();
}

/** Names of every secret that an operation refers to. */
export function secretNames(operation: Operation): readonly string[] {
  switch (operation.kind) {
    case 'file':
    case 'block':
      return secretsIn(operation.content);
    case 'files':
      return operation.files.flatMap(({content}) => secretsIn(content));
    case 'sql':
      return [operation.look.query, operation.look.expect, ...operation.statements].flatMap((text) => secretsIn(text));
    case 'redis':
      return operation.commands
        .flat()
        .flatMap((word) => (typeof word === 'object' && 'secret' in word ? [word.secret] : []));
    case 'exec':
      return secretsIn(operation.stdin ?? ([] satisfies Content));
    // Named one by one: a kind that carries texts must not be able to slip through.
    case 'line':
    case 'directory':
    case 'user':
    case 'package':
    case 'unit':
    case 'restart':
    case 'mount':
    case 'verify':
    case 'program':
    case 'upload':
    case 'drill':
      return [];
  }
}

/**
 * Reads what the controllers keep; those that do not answer have no say (they get the value when they are back).
 * Rejects with `refused` where two controllers keep different values: nothing here can know which one is in use.
 */
export async function seeGenerated(
  names: readonly string[],
  inspectors: readonly HostInspector[],
  signal: AbortSignal,
): Promise<GeneratedSeen> {
  const found = new Map<string, Secret>();
  const lacking: {host: HostName; name: string}[] = [];
  for (const name of names) {
    const stored = await Promise.all(inspectors.map((inspector) => readStored(name, inspector, signal)));
    const keepers = stored.filter((each) => each.kind === 'kept');
    const [first] = keepers;
    if (new Set(keepers.map(({value}) => value)).size > 1)
      throw conflict(
        name,
        keepers.map(({host}) => host),
      );
    if (first !== undefined) found.set(name, new Secret(first.value));
    for (const each of stored) if (each.kind === 'lacking') lacking.push({host: each.host, name});
  }
  return {found, lacking, absent: names.filter((name) => !found.has(name))};
}

/** The plan's generated secrets with values: kept ones adopted, absent ones made, and written wherever they lack. */
export async function provideGenerated(
  names: readonly string[],
  controllers: readonly HostConnection[],
  permit: Permit,
  signal: AbortSignal,
): Promise<SecretValues> {
  const seen = await seeGenerated(
    names,
    controllers.map(({inspector}) => inspector),
    signal,
  );
  const values = new Map(seen.found);
  for (const name of seen.absent) values.set(name, makeSecret(name));
  for (const {host, name} of seen.lacking) {
    const writer = controllers.find((each) => each.host === host)?.writer;
    const value = values.get(name);
    if (writer === undefined || value === undefined) continue;
    await writer.run(['mkdir', '-p', '-m', '0700', '/etc/hpcha', directory], permit, {timeoutMs: 10_000}, signal);
    const file = {path: fileOf(name), content: value.reveal(), mode: '0600', owner: 'root', group: 'root'};
    await writer.writeFile(file, permit, signal);
  }
  return values;
}

/** A fresh random value; a dry run uses one as a stand-in, which is forgotten with it. */
export function makeSecret(name: string): Secret {
  if (authorityNames.includes(name)) return new Secret(makeAuthority(Date.now()).trim());
  const bytes = lengths[name.slice(prefix.length)] ?? defaultLength;
  return new Secret(randomBytes(bytes).toString('base64url'));
}

type Stored =
  | {readonly kind: 'kept'; readonly host: HostName; readonly value: string}
  | {readonly kind: 'lacking' | 'lost'; readonly host: HostName};

async function readStored(name: string, inspector: HostInspector, signal: AbortSignal): Promise<Stored> {
  const {host} = inspector;
  try {
    const file = await inspector.readFile(fileOf(name), signal);
    const value = file?.content.trim() ?? '';
    return value === '' ? {kind: 'lacking', host} : {kind: 'kept', host, value};
  } catch (thrown) {
    if (!isHpchaError(thrown) || !['unreachable', 'timeout'].includes(thrown.code)) throw thrown;
    return {kind: 'lost', host};
  }
}

function conflict(name: string, hosts: readonly HostName[]): HpchaError {
  return new HpchaError({
    code: 'refused',
    where: hosts.join(', '),
    what: t('the secret {name} differs between the controllers, so the value in use is unknown', {name}),
    hint: t('keep {path} on the controller whose service works, delete it on the others, then run the command again', {
      path: fileOf(name),
    }),
  });
}

function fileOf(name: string): string {
  return `${directory}/${name.slice(prefix.length)}`;
}

// Secrets for one use: made by whoever starts a run, given to it through the pipe, and kept by nobody but the person who is told.

const oncePrefix = 'once.';
/** Without those that look like another: it is read off a screen and typed. */
const letters = 'abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789';
const groups = 4;
const groupLength = 5;

/** A value for each `once.NAME` that the plan refers to: 20 letters of 56, which is 116 bits. */
export function onceSecrets(plan: Plan): SecretValues {
  const names = plan.steps
    .flatMap(({operation}) => secretNames(operation))
    .filter((name) => name.startsWith(oncePrefix));
  return new Map([...new Set(names)].map((name) => [name, new Secret(oneTimePassword())]));
}

function oneTimePassword(): string {
  const group = (): string =>
    Array.from({length: groupLength}, () => letters.charAt(randomInt(letters.length))).join('');
  return Array.from({length: groups}, group).join('-');
}

// Makes the certificate authority of a cluster: a key and a certificate of its own, valid for ten years (RFC 5280, X.690 DER).

const dayMs = 24 * 3600 * 1000;
const years = 10;

/**
 * Key and certificate as one PEM text. P-256, because browsers take no Ed25519; pathlen 0: it signs servers, not authorities.
 * `now` in milliseconds since 1970; valid from a day before it, for machines whose clocks are behind.
 */
export function makeAuthority(now: number): string {
  const {privateKey, publicKey} = generateKeyPairSync('ec', {namedCurve: 'P-256'});
  // Two clusters' authorities must not look alike in a browser's list.
  const name = `HPC cluster authority ${randomBytes(4).toString('hex')}`;
  const certificate = certificateOf(name, publicKey, privateKey, now);
  const key = privateKey.export({format: 'pem', type: 'pkcs8'}).toString();
  return `${key}${pem(certificate)}`;
}

function certificateOf(name: string, publicKey: KeyObject, privateKey: KeyObject, now: number): Buffer {
  const signature = sequence(oid('1.2.840.10045.4.3.2'));
  const serial = Buffer.concat([Buffer.from([0x40 | (randomBytes(1).readUInt8() & 0x3f)]), randomBytes(15)]);
  const subject = sequence(set(sequence(oid('2.5.4.3'), der(0x0c, Buffer.from(name)))));
  const key = publicKey.export({format: 'der', type: 'spki'});
  const body = sequence(
    der(0xa0, der(0x02, Buffer.from([2]))),
    der(0x02, serial),
    signature,
    subject,
    sequence(time(now - dayMs), time(now + years * 365 * dayMs)),
    subject,
    key,
    der(0xa3, sequence(...extensions())),
  );
  return sequence(body, signature, bits(sign('sha256', body, privateKey)));
}

/** CA, path length 0; may sign certificates and revocation lists (RFC 5280 §4.2.1.3, §4.2.1.9). */
function extensions(): readonly Buffer[] {
  const critical = der(0x01, Buffer.from([0xff]));
  const isAuthority = sequence(der(0x01, Buffer.from([0xff])), der(0x02, Buffer.from([0])));
  const usage = der(0x03, Buffer.from([1, 0x06]));
  return [
    sequence(oid('2.5.29.19'), critical, der(0x04, isAuthority)),
    sequence(oid('2.5.29.15'), critical, der(0x04, usage)),
  ];
}

function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  return Buffer.concat([Buffer.from([tag]), lengthOf(content.length), content]);
}

function lengthOf(length: number): Buffer {
  if (length < 0x80) return Buffer.from([length]);
  if (length < 0x100) return Buffer.from([0x81, length]);
  return Buffer.from([0x82, length >> 8, length & 0xff]);
}

function sequence(...parts: readonly Buffer[]): Buffer {
  return der(0x30, ...parts);
}

function set(...parts: readonly Buffer[]): Buffer {
  return der(0x31, ...parts);
}

function bits(content: Buffer): Buffer {
  return der(0x03, Buffer.from([0]), content);
}

/** UTCTime until 2049, GeneralizedTime after (RFC 5280 §4.1.2.5). */
function time(at: number): Buffer {
  const text = new Date(at).toISOString().replaceAll(/[-:T]|\.\d+/g, '');
  return Number(text.slice(0, 4)) < 2050 ? der(0x17, Buffer.from(text.slice(2))) : der(0x18, Buffer.from(text));
}

function oid(text: string): Buffer {
  const [first = 0, second = 0, ...rest] = text.split('.').map(Number);
  return der(0x06, Buffer.from([first * 40 + second, ...rest.flatMap(base128)]));
}

function base128(value: number): readonly number[] {
  const digits = [value & 0x7f];
  for (let left = value >> 7; left > 0; left >>= 7) digits.unshift((left & 0x7f) | 0x80);
  return digits;
}

function pem(certificate: Buffer): string {
  const lines = certificate.toString('base64').match(/.{1,64}/g) ?? [];
  return `-----BEGIN CERTIFICATE-----\n${lines.join('\n')}\n-----END CERTIFICATE-----\n`;
}
