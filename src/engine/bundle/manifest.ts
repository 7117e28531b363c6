// The manifest of a bundle, bundle.json, which is stored with the packages and their apt index
// (docs/development/formats.md#bundles).

import {existsSync} from 'node:fs';
import {readFile} from 'node:fs/promises';
import {join} from 'node:path';
import * as z from 'zod';
import {HpchaError, toHpchaError} from '../../base/core/error.ts';
import type {SurveyFacts} from '../../base/core/facts/survey.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';

export const manifestName = 'bundle.json';

const fileSchema = z.object({
  file: z.string().regex(/^\w[\w.+~%-]*$/),
  bytes: z.int(),
  sha256: z.string().regex(/^[0-9a-f]{64}$/),
});
export type BundleFile = z.output<typeof fileSchema>;

const manifestSchema = z.object({
  format: z.literal(1),
  /** Such as `debian-12`. */
  system: z.string(),
  /** A Debian architecture name: amd64 or arm64. */
  architecture: z.string(),
  index: fileSchema,
  packages: z.record(z.string(), fileSchema.extend({version: z.string()})),
});
export type Manifest = z.output<typeof manifestSchema>;

/** Rejects with `missing` if the directory has no manifest that this version can read. */
export async function readManifest(folder: string): Promise<Manifest> {
  try {
    return manifestSchema.parse(JSON.parse(await readFile(join(folder, manifestName), 'utf8')));
  } catch (cause) {
    const what =
      cause instanceof Error && 'code' in cause
        ? `${manifestName}: ${String(cause.code)}`
        : t('{path} is corrupt or was written by a newer version', {path: manifestName});
    throw new HpchaError({
      code: 'missing',
      where: folder,
      what,
      hint: `hpcha-tui bundle --release RELEASE --output ${folder}`,
      cause,
    });
  }
}

/** Adjusts a snapshot for hosts that install only from the bundle. A package whose file is missing is not offered. */
export async function withBundle(snapshot: Snapshot, folder: string | undefined): Promise<Snapshot> {
  if (folder === undefined) return snapshot;
  const added = await readManifest(folder).then(
    ({system, architecture, packages}) => ({
      bundle: {system, architecture},
      offered: Object.fromEntries(
        Object.entries(packages).flatMap(([name, {file, version}]) =>
          existsSync(join(folder, file)) ? [[name, version]] : [],
        ),
      ),
    }),
    (thrown: unknown) => ({bundle: {unreadable: toHpchaError(thrown, folder).what}}),
  );
  const withBundleSource = (survey: SurveyFacts): SurveyFacts => {
    const dependsOnBundle =
      'offered' in added && survey.grafana !== null && !['ours', 'foreign'].includes(survey.grafana);
    return {
      ...survey,
      ...added,
      ...(dependsOnBundle && {
        grafana: (added.offered['grafana'] ?? survey.packages['grafana']) ? 'offered' : 'not-offered',
      }),
    };
  };
  const survey = Object.entries(snapshot.hosts.survey).map(
    ([host, reading]) =>
      [host, reading.kind === 'seen' ? {...reading, value: withBundleSource(reading.value)} : reading] as const,
  );
  return {...snapshot, hosts: {...snapshot.hosts, survey: Object.fromEntries(survey)}};
}
