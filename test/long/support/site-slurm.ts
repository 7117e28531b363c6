// Stand-ins for a site's own builds of Slurm, made on a lab host from the files of Debian's packages.

import {mkdirSync} from 'node:fs';
import {execa} from 'execa';
import {sshArgv} from '../../../src/lab/handle.ts';
import type {OwnLab} from '../../lab/support/own-lab.ts';

/** With it, the path of slurm.conf has the same length as the one that is compiled into Debian's library. */
export const prefix = '/opt/s';

const libraries =
  'libdbus-1-3 libhwloc15 libjson-c5 liblua5.1-0 libmariadb3 libmunge2 libnuma1 libreadline8 libyaml-0-2';

const unpack = `set -eu
cd "$(mktemp -d /var/tmp/slurm.XXXXXX)"
apt-get -qq update
apt-get -qq download slurmctld slurmdbd slurmd slurm-client slurm-wlm-basic-plugins slurm-wlm-mysql-plugin libpam-slurm-adopt
for file in *.deb; do dpkg-deb -x "$file" "\${file%%_*}"; done
for file in */usr/sbin/*-wlm; do mv "$file" "\${file%-wlm}"; done
cp -a slurm-wlm-mysql-plugin/. slurm-wlm-basic-plugins
`;

/** Only the plugins and slurmstepd are linked to their compiled-in places. /etc/slurm does not exist. */
export const installUnderPrefix = `${unpack}
DEBIAN_FRONTEND=noninteractive apt-get -qy --no-install-recommends install ${libraries} </dev/null
mkdir -p ${prefix}
cp -a slurm-client/usr/bin slurmctld/usr/sbin slurmdbd/usr/sbin slurmd/usr/sbin ${prefix}
plugins=$(cd slurm-wlm-basic-plugins && echo usr/lib/*/slurm-wlm)
cp -aT "slurm-wlm-basic-plugins/$plugins" ${prefix}/lib
LC_ALL=C sed -i 's|/etc/slurm/slurm.conf|${prefix}/etc/slurm.conf|' ${prefix}/lib/libslurmfull.so
ln -sfn ${prefix}/lib "/$plugins"
ln -sfn ${prefix}/sbin/slurmstepd /usr/sbin/slurmstepd
${prefix}/sbin/slurmctld -V
`;

/** Like SchedMD's packages, these create no account and no spool directory, and do not depend on munge. */
const buildPackages = (version: string) => `${unpack}
rm -rf /var/tmp/slurm-smd && mkdir /var/tmp/slurm-smd
build() {
  rm -rf "$1/etc" "$1/var" "$1/usr/share"
  mkdir -p "$1/DEBIAN" "$1/etc/slurm"
  printf 'Package: %s\\nVersion: ${version}\\nArchitecture: %s\\nDepends: %s\\nMaintainer: site <site@example.org>\\nDescription: Slurm\\n' \\
    "$2" "$(dpkg --print-architecture)" "\${3:-slurm-smd (= ${version})}" >"$1/DEBIAN/control"
  dpkg-deb -Zgzip -z1 --build "$1" /var/tmp/slurm-smd
}
build slurm-wlm-basic-plugins slurm-smd '${libraries.replaceAll(' ', ', ')}'
build slurm-client slurm-smd-client
for name in slurmctld slurmdbd slurmd libpam-slurm-adopt; do build $name slurm-smd-$name; done
`;

/** Writes packages with the names of SchedMD's into a directory on this machine. */
export async function makeSchedmdPackages({lab, on, net}: OwnLab, version: string, directory: string) {
  await on('server1', 'cat >/var/tmp/build.sh && sh /var/tmp/build.sh', buildPackages(version));
  mkdirSync(directory, {recursive: true});
  const [ssh = 'ssh', ...args] = sshArgv(lab.paths, 'root', `${net}.101`);
  await execa(ssh, [...args, 'tar -cC /var/tmp/slurm-smd .'], {buffer: false}).pipe('tar', ['-xC', directory]);
}
