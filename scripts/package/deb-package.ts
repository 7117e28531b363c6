// Builds the Debian package: the single executable, its man page, its completion scripts and the configuration
// directory.

import {spawnSync} from 'node:child_process';
import {createHash} from 'node:crypto';
import {
  chmodSync,
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {gzipSync} from 'node:zlib';
import packageJson from '../../package.json' with {type: 'json'};
import {projectRoot} from '../build/bundle.ts';
import {completionScript, manualPage} from './command-table.ts';

const architectures: Readonly<Record<string, string>> = {x64: 'amd64', arm64: 'arm64'};

/** Writes hpcha-tui_VERSION_ARCHITECTURE.deb into `place` and returns its path. The same inputs give the same bytes. */
export async function makeDebPackage(executable: string, outputDirectory: string): Promise<string> {
  const architecture = architectures[process.arch];
  if (architecture === undefined) throw new Error(`Debian has no name for ${process.arch} here`);
  const root = mkdtempSync(path.join(tmpdir(), 'hpcha-deb-'));
  try {
    chmodSync(root, 0o755);
    await fill(root, executable);
    const control = path.join(root, 'DEBIAN');
    const files = listFiles(root);
    mkdirSync(control);
    writeFileSync(path.join(control, 'control'), controlText(architecture, files));
    writeFileSync(path.join(control, 'md5sums'), files.map((file) => sumLine(root, file)).join(''));
    const deb = path.join(outputDirectory, `hpcha-tui_${packageJson.version}_${architecture}.deb`);
    // Debian 11 supports xz but not zstd. A higher level takes three times as long and saves only a tenth.
    const args = ['--root-owner-group', '-Zxz', '-z0', '--build', root, deb];
    const {status, stderr, error} = spawnSync('dpkg-deb', args, {
      encoding: 'utf8',
      env: {...process.env, SOURCE_DATE_EPOCH: process.env['SOURCE_DATE_EPOCH'] ?? lastCommitTime()},
    });
    if (status !== 0) throw new Error(`dpkg-deb: ${error?.message ?? stderr}`);
    return deb;
  } finally {
    rmSync(root, {recursive: true, force: true});
  }
}

async function fill(root: string, executable: string): Promise<void> {
  const write = (file: string, content: string | Buffer): void => {
    const full = path.join(root, file);
    mkdirSync(path.dirname(full), {recursive: true, mode: 0o755});
    writeFileSync(full, content, {mode: 0o644});
  };
  const man = gzipSync(manualPage(), {level: 9});
  write('usr/share/man/man1/hpcha-tui.1.gz', man);
  write('usr/share/bash-completion/completions/hpcha-tui', await completionScript('bash'));
  // zsh loads this file on the first Tab, so the file must also complete that Tab.
  write(
    'usr/share/zsh/vendor-completions/_hpcha-tui',
    `${(await completionScript('zsh')).trimEnd()}\n_hpcha_tui "$@"\n`,
  );
  write('usr/share/fish/vendor_completions.d/hpcha-tui.fish', await completionScript('fish'));
  write(
    'usr/share/doc/hpcha-tui/examples/failover.hpcha',
    readFileSync(path.join(projectRoot, 'examples/failover.hpcha')),
  );
  // Wrappers with the names of the legacy scripts. A site can copy or link them to where it called those scripts.
  cpSync(path.join(projectRoot, 'compat'), path.join(root, 'usr/share/hpcha-tui/compat'), {recursive: true});
  write('usr/share/doc/hpcha-tui/copyright', copyright);
  mkdirSync(path.join(root, 'usr/bin'));
  copyFileSync(executable, path.join(root, 'usr/bin/hpcha-tui'));
  chmodSync(path.join(root, 'usr/bin/hpcha-tui'), 0o755);
  // The mode is the same as in phase 0: others may open a file by name but cannot list the directory. dpkg removes the
  // directory only if it is empty.
  mkdirSync(path.join(root, 'etc/hpcha'), {recursive: true});
  chmodSync(path.join(root, 'etc/hpcha'), 0o711);
}

const copyright = `Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/
Upstream-Name: hpcha-tui
Comment: The executable contains Node.js (MIT, with the licences of its parts:
 https://github.com/nodejs/node/blob/main/LICENSE).

Files: *
Copyright: 2026 The authors of hpcha-tui
License: UNLICENSED
 All rights reserved.
`;

/** Node requires glibc 2.28 and GLIBCXX_3.4.21. Debian 11 and Ubuntu 20.04 have glibc 2.31. */
function controlText(architecture: string, files: readonly string[]): string {
  const kibibytes = files.reduce((sum, file) => sum + Math.ceil(statSync(file).size / 1024), 0);
  return `Package: hpcha-tui
Version: ${packageJson.version}
Architecture: ${architecture}
Maintainer: The authors of hpcha-tui <hpcha-tui@localhost>
Installed-Size: ${kibibytes}
Depends: libc6 (>= 2.28), libgcc-s1, libstdc++6 (>= 5.2)
Section: admin
Priority: optional
Description: operations console of a highly available HPC head-node cluster
 Builds, shows, operates and drills a cluster whose controllers all run
 GlusterFS, MariaDB Galera, Redis, Slurm and keepalived with a virtual IP,
 from one YAML file.
`;
}

function sumLine(root: string, file: string): string {
  return `${createHash('md5').update(readFileSync(file)).digest('hex')}  ${path.relative(root, file)}\n`;
}

function listFiles(directory: string): readonly string[] {
  return readdirSync(directory, {recursive: true, encoding: 'utf8'})
    .map((name) => path.join(directory, name))
    .filter((file) => statSync(file).isFile())
    .sort();
}

/** The Unix time of the latest commit, or 0 if the sources have no Git history. */
function lastCommitTime(): string {
  const {status, stdout} = spawnSync('git', ['log', '-1', '--format=%ct'], {cwd: projectRoot, encoding: 'utf8'});
  return status === 0 && stdout.trim() !== '' ? stdout.trim() : '0';
}
