// The `package` operation installs missing packages or upgrades all of them, without starting their services.

import {isPackageName} from '../../../base/core/distribution.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {PackageOperation} from '../../../base/core/operation.ts';
import {t} from '../../../base/text/phrases.ts';
import {aptFailure} from '../../bundle/apt-failure.ts';
import type {HostInspector} from '../../transport/host.ts';
import {commandFailed, inspectTimeoutMs, type OperationKind, runOrThrow} from './contract.ts';
import {installScript} from './install-script.ts';
import {bundlePath, uploadBundlePackages} from './offline-bundle.ts';
import {runJob} from './transient-unit.ts';

export const packageKind: OperationKind<PackageOperation> = {
  async inspect(wanted, {inspector}, signal) {
    if (wanted.upgrade) {
      const {stdout, exitCode} = await inspector.inspect(
        ['apt-get', '--simulate', ...(wanted.recommends ? [] : ['--no-install-recommends']), 'dist-upgrade'],
        {timeoutMs: 60_000},
        signal,
      );
      const changes = stdout.match(/^(Conf|Remv) \S+ \S+/gm) ?? [];
      return {
        needed: exitCode !== 0 || changes.length > 0,
        diff: changes.map((line) => `${line.replace(/[[\]()]/g, '')}\n`).join(''),
      };
    }
    const missing = await missingPackages(wanted.names, inspector, signal);
    if (missing.length === 0) return {needed: false};
    return {needed: true, diff: `install ${missing.join(' ')}\n`};
  },

  async apply(wanted, context, signal) {
    const missing = wanted.upgrade ? [] : await missingPackages(wanted.names, context.inspector, signal);
    if (missing.length === 0 && !wanted.upgrade) return {};
    const {bundle} = wanted;
    if (bundle !== undefined) await uploadBundlePackages(bundle, missing, context, signal);
    const result = await runJob(installScript(missing, wanted), context, signal);
    if (result.exitCode !== 0)
      throw new HpchaError({code: 'command', where: context.writer.host, ...aptFailure(String(result.tail))});
    if (bundle !== undefined) await runOrThrow(context, ['rm', '-rf', bundlePath], signal);
    return {};
  },
};

/** Half-installed and half-configured packages count as missing. */
async function missingPackages(
  names: readonly string[],
  inspector: HostInspector,
  signal: AbortSignal,
): Promise<readonly string[]> {
  for (const name of names) assertPackageName(name, inspector.host);
  const argv = ['dpkg-query', '-W', '-f', '${Package} ${db:Status-Status}\\n', '--', ...names] as const;
  const output = await inspector.inspect(argv, {timeoutMs: inspectTimeoutMs}, signal);
  // Exit code 1 means that dpkg does not know some of the packages. It still prints the others.
  if (output.exitCode > 1) throw commandFailed(inspector.host, argv, output);
  const installed = new Set(
    output.stdout.split('\n').flatMap((line) => {
      const [name, status] = line.split(' ');
      return name !== undefined && status === 'installed' ? [name] : [];
    }),
  );
  return names.filter((name) => !installed.has(name));
}

function assertPackageName(name: string, host: string): void {
  if (isPackageName(name)) return;
  throw new HpchaError({code: 'bug', where: host, what: t('"{name}" is not a package name', {name})});
}
