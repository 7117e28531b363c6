// The `mount` operation manages one line of /etc/fstab and the mount itself.

import {programText} from '../../../assets.ts';
import {script} from '../../../base/core/argv.ts';
import {HpchaError} from '../../../base/core/error.ts';
import type {MountOperation} from '../../../base/core/operation.ts';
import {quote, readFstabField} from '../../../base/core/quoting.ts';
import {t} from '../../../base/text/phrases.ts';
import type {HostInspector} from '../../transport/host.ts';
import {commandFailed, inspectTimeoutMs, type OperationKind, runOrThrow} from './contract.ts';
import {plainDiff} from './masked-diff.ts';

const startMountScript = programText('runner/start-mount.sh');

export const mountKind: OperationKind<MountOperation> = {
  async inspect(mount, {inspector}, signal) {
    const [table, mounted] = await Promise.all([
      inspector.readFile('/etc/fstab', signal),
      mountedSource(mount.path, inspector, signal),
    ]);
    if (mounted !== null && !(await isSameVolume(mount, mounted, inspector, signal)))
      throw wrongSourceError(mount, mounted, inspector.host);
    if (mounted === null) await assertNoSymlink(mount.path, inspector, signal);
    const before = table?.content ?? '';
    const after = withEntry(before, mount);
    const parts = [
      ...(before === after ? [] : [plainDiff('/etc/fstab', before, after)]),
      ...(mounted === null ? [`mount ${mount.source} on ${mount.path}\n`] : []),
    ];
    return parts.length === 0 ? {needed: false} : {needed: true, diff: parts.join('')};
  },

  async apply(mount, context, signal) {
    const table = await context.inspector.readFile('/etc/fstab', signal);
    const before = table?.content ?? '';
    const after = withEntry(before, mount);
    if (before !== after) {
      const file = {path: '/etc/fstab', content: after, mode: table?.mode ?? '0644', owner: 'root', group: 'root'};
      await context.writer.writeFile(file, context.permit, signal);
    }
    // Reload even if the line already existed. An interrupted run or a manual edit may have added it without telling
    // systemd.
    await runOrThrow(context, ['systemctl', 'daemon-reload'], signal);
    if ((await mountedSource(mount.path, context.inspector, signal)) === null) {
      await runOrThrow(context, script('hpcha-mount', startMountScript, mount.path), signal);
    }
    return {};
  },
};

/** Reads the kernel's mount table, which works even if the mount hangs. Returns null if nothing is mounted there. */
async function mountedSource(path: string, inspector: HostInspector, signal: AbortSignal): Promise<string | null> {
  const argv = ['findmnt', '-n', '-o', 'SOURCE,FSTYPE', '--mountpoint', path] as const;
  const output = await inspector.inspect(argv, {timeoutMs: inspectTimeoutMs}, signal);
  if (output.exitCode > 1) throw commandFailed(inspector.host, argv, output);
  const lines = output.stdout.split('\n').filter((line) => line.trim() !== '' && !line.includes(' autofs'));
  return lines.at(-1)?.trim().split(/\s+/)[0] ?? null;
}

/**
 * systemd names the mount unit after the resolved path, but starts the unit for the literal path, which does not exist.
 * Call this only while nothing is mounted, because resolving a path on a hung mount blocks.
 */
async function assertNoSymlink(path: string, inspector: HostInspector, signal: AbortSignal): Promise<void> {
  const argv = ['realpath', '--canonicalize-missing', path] as const;
  const output = await inspector.inspect(argv, {timeoutMs: inspectTimeoutMs}, signal);
  if (output.exitCode !== 0) throw commandFailed(inspector.host, argv, output);
  const real = output.stdout.replace(/\n$/, '');
  if (real === path) return;
  const what = t('{path} resolves to {real} through a symbolic link, so systemd cannot mount it at boot', {
    path,
    real,
  });
  throw new HpchaError({
    code: 'refused',
    where: inspector.host,
    what,
    hint: t('use {path} as the mount point', {path: real}),
  });
}

function wrongSourceError(mount: MountOperation, mounted: string, host: string): HpchaError {
  const what = t('{found} is mounted on {path}; expected {wanted}', {
    found: mounted,
    path: mount.path,
    wanted: mount.source,
  });
  const hint = t('if that mount is no longer needed, run on {host}: umount {path}', {host, path: mount.path});
  return new HpchaError({code: 'refused', where: host, what, hint});
}

/**
 * Any server of the pool provides the same volume, but a server of another cluster may have a volume of the same name.
 */
async function isSameVolume(
  {source, servers, path, fstype}: MountOperation,
  mounted: string,
  inspector: HostInspector,
  signal: AbortSignal,
): Promise<boolean> {
  // Other clients rewrite the source in their own ways. `setup` proves those mounts by writing and reading instead.
  if (fstype !== 'glusterfs') return !fstype.startsWith('nfs') || exportPath(mounted) === exportPath(source);
  const [wanted, found] = [parseSource(source), parseSource(mounted)];
  if (found.name !== wanted.name) return false;
  if ([wanted.server, ...servers].includes(found.server)) return true;
  // The mount table may name a controller that has since been removed. The client's arguments also list its backup
  // servers.
  const {stdout} = await inspector.inspect(
    ['ps', '-ww', '-C', 'glusterfs', '-o', 'args='],
    {timeoutMs: inspectTimeoutMs},
    signal,
  );
  const client =
    stdout
      .split('\n')
      .find((line) => line.endsWith(` ${path}`))
      ?.split(' ') ?? [];
  return servers.some((each) => client.includes(`--volfile-server=${each}`));
}

/** The server of an NFS source may be written as a name or as an address. */
function exportPath(source: string): string {
  return source.slice(source.indexOf(':/') + 1).replace(/\/+$/, '');
}

function parseSource(source: string): {readonly server: string; readonly name: string} {
  const cut = source.indexOf(':');
  return {server: source.slice(0, Math.max(0, cut)), name: source.slice(cut + 1).replace(/^\//, '')};
}

/** These options decide when and from which server the volume is mounted, which `setup` must control. */
const managedOption = /^(defaults|_netdev|nofail|(no)?auto|comment|x-systemd\..*|backup-?volfile-servers?)$/;

/** The options that the site has added to an existing line, such as `acl`. Without them, permissions would change. */
function siteOptions(line: string, mount: MountOperation): readonly string[] {
  const [, , fstype, options = ''] = line.trim().split(/\s+/).map(readFstabField);
  if (fstype !== mount.fstype || mount.ownsOptions) return [];
  const nameOf = (option: string): string => option.replace(/=.*/, '');
  const ours = mount.options.split(',').map(nameOf);
  return options
    .split(',')
    .filter((option) => option !== '' && !managedOption.test(nameOf(option)) && !ours.includes(nameOf(option)));
}

function withEntry(before: string, mount: MountOperation): string {
  const lines = before.split('\n');
  // A trailing slash names the same mount point, and must not lead to a second line.
  const mountPointIn = (line: string) => readFstabField(line.trim().split(/\s+/)[1] ?? '').replace(/\/+$/, '');
  const at = lines.findIndex((line) => !line.trimStart().startsWith('#') && mountPointIn(line) === mount.path);
  const options = [mount.options, ...siteOptions(lines[at] ?? '', mount)].join(',');
  const entry = `${[mount.source, mount.path, mount.fstype, options].map(quote.fstab).join(' ')} 0 0`;
  if (at !== -1) return lines.with(at, entry).join('\n');
  return before === '' || before.endsWith('\n') ? `${before}${entry}\n` : `${before}\n${entry}\n`;
}
