// What the program of `doctor` finds out about cloud-init and automatic updates from a host's files.

import {expect, it} from 'vitest';
import {programText} from '../../src/assets.ts';
import {scratchHost} from '../support/scratch-host.ts';

/** The program runs in the scratch directory, so it looks for the installed programs there. */
const program = programText('doctor/inspect.sh').replaceAll('/usr/', 'usr/');

function facts(files: Readonly<Record<string, string>>): readonly string[] {
  const aptConfig = 'case $* in *Periodic*) echo 1 ;; *) cat blacklist ;; esac';
  const host = scratchHost({timedatectl: 'exit 1', ss: 'exit 1', ip: '', 'apt-config': aptConfig}, files);
  for (const path of ['/usr/bin/unattended-upgrade', '/usr/sbin/needrestart']) host.write(path, '', 0o755);
  return host
    .run(program, '', '10.0.0.101', '', 'munge')
    .stdout.split('\n')
    .filter((line) => /^(?!version)./.test(line));
}

const cloudInit = {'/etc/cloud/cloud.cfg': 'manage_etc_hosts: true\n'};

it('reports that cloud-init rewrites /etc/hosts and that updates restart services', () => {
  expect(facts(cloudInit)).toEqual(['hosts-rewritten', 'restarts unattended-upgrades', 'restarts needrestart']);
});

it('reports neither once the settings of setup are in place', () => {
  const settings = {
    '/etc/cloud/templates/hosts.debian.tmpl': '# BEGIN hpcha cluster\n',
    '/etc/needrestart/conf.d/hpcha.conf': '',
    '/blacklist': 'mariadb\n',
  };
  expect(facts({...cloudInit, ...settings})).toEqual([]);
});

it('prints the versions of the kernel and of the packages that are installed', () => {
  const dpkgQuery = 'echo version munge 0.5.15-2 installed; echo version slurmd 22.05 config-files';
  const host = scratchHost({timedatectl: '', ss: '', ip: '', uname: 'echo 6.1.0-40', 'dpkg-query': dpkgQuery});
  const {stdout} = host.run(program, '', '10.0.0.101', '', 'munge slurmd');
  expect(stdout.match(/^version .*/gm)).toEqual(['version kernel 6.1.0-40', 'version munge 0.5.15-2']);
});
