// What the phases write for each version: Ubuntu 22.04 gets only settings that its programs support.

import {describe, expect, it} from 'vitest';
import {volumeOptions} from '../../../src/actions/glusterfs/volume-options.ts';
import {siteFirewallCommands} from '../../../src/actions/host/deploy-site-firewall.ts';
import {planPhases} from '../../../src/actions/setup.ts';
import type {SurveyFacts} from '../../../src/base/core/facts/survey.ts';
import type {Plan} from '../../../src/base/core/plan.ts';
import {bareSnapshot, configOf, planOf, seen, survey} from '../support/cluster.ts';

/** The whole setup of bare machines that are all like this. */
function planOn(machine: Partial<SurveyFacts>, config = configOf()): Plan {
  const bare = bareSnapshot(config);
  const hosts = [...config.nodes.controllers, ...config.nodes.compute_nodes];
  const surveys = Object.fromEntries(
    hosts.map(({hostname, ip_address}) => [hostname, seen(survey(ip_address, machine))]),
  );
  const snapshot = {...bare, hosts: {...bare.hosts, survey: surveys}};
  const result = planPhases({snapshot, config, input: {from: 0, to: 7}, overrides: []});
  return planOf(result);
}

/** Text of a file on one machine; undefined where none is written. */
function fileOn({steps}: Plan, host: string, path: string): string | undefined {
  const found = steps.find(({on, operation}) => on === host && operation.kind === 'file' && operation.path === path);
  if (found?.operation.kind !== 'file') return undefined;
  return found.operation.content.map((part) => (typeof part === 'string' ? part : '***')).join('');
}

const jammy = {os: {id: 'ubuntu', version: '22.04', codename: 'jammy'}};
const bookworm = {};
const keepalivedConf = '/etc/keepalived/keepalived.conf';

describe('keepalived', () => {
  it('uses VRRP 2 with whole seconds on all members if one of them computes wrong checksums', () => {
    const plan = planOn(jammy);
    const text = fileOn(plan, 'server1', keepalivedConf);
    expect(text).toMatch(/vrrp_version 2\n[\s\S]*advert_int 1\n/);
    expect(text).not.toContain('fifo_write_vrrp_states_on_reload');
    expect(plan.notes.map(({code}) => code)).toContain('VipSlowAdverts');
  });

  it('speaks VRRP 3 with Debian’s packages', () => {
    const plan = planOn(bookworm);
    expect(fileOn(plan, 'server1', keepalivedConf)).toMatch(/on_reload\n {4}vrrp_version 3\n[\s\S]*advert_int 0\.2\n/);
    expect(plan.notes.map(({code}) => code)).not.toContain('VipSlowAdverts');
  });

  it('installs its scripts where only root can write, because it would otherwise disable its checks', () => {
    const plan = planOn({...jammy, groupWritable: ['/usr/local', '/usr/local/lib']});
    expect(fileOn(plan, 'server1', keepalivedConf)).toContain('"/etc/keepalived/vrrp-check galera');
    expect(fileOn(plan, 'server1', keepalivedConf)).not.toContain('/usr/local');
    for (const script of ['vrrp-check', 'vrrp-notify', 'witness'])
      expect(fileOn(plan, 'server1', `/etc/keepalived/${script}`)).toMatch(/^#!/);
    expect(fileOn(planOn(bookworm), 'server1', keepalivedConf)).toContain('"/usr/local/lib/hpcha/vrrp-check galera');
  });

  it.each([
    [undefined, 'static'],
    [true as const, 'yes'],
  ])('prevents systemd-networkd from removing the VIP (DHCP: %s)', (leased, keep) => {
    const link = {name: 'eth0', networkFile: '/run/systemd/network/10-netplan-eth0.network', ...(leased && {leased})};
    const interfaces = [{...link, addresses: ['10.0.0.101/24', '10.0.0.102/24', '10.0.0.103/24', '10.0.0.201/24']}];
    const dropIn = '/etc/systemd/network/10-netplan-eth0.network.d/hpcha.conf';
    expect(fileOn(planOn({...jammy, interfaces}), 'server2', dropIn)).toContain(`KeepConfiguration=${keep}\n`);
    expect(fileOn(planOn(jammy), 'server2', dropIn)).toBeUndefined();
  });
});

describe('Slurm', () => {
  it('tracks jobs by process tree if it cannot use cgroups, and warns if cgroups were requested', () => {
    expect(fileOn(planOn(jammy), 'server1', '/etc/slurm/slurm.conf')).toContain('proctrack/linuxproc');
    expect(planOn(jammy).notes.map(({code}) => code)).not.toContain('SlurmJobsNotConfined');
    const asked = configOf(3, {slurm: {db_password: 'p-slurm', process_tracking: 'cgroup'}});
    expect(fileOn(planOn(jammy, asked), 'server1', '/etc/slurm/slurm.conf')).toContain('proctrack/linuxproc');
    expect(planOn(jammy, asked).notes.map(({code}) => code)).toContain('SlurmJobsNotConfined');
    // This version does support cgroup v1.
    const first = planOn({...jammy, cgroupControllersDelegated: false}, asked);
    expect(fileOn(first, 'server1', '/etc/slurm/slurm.conf')).toContain('proctrack/cgroup');
    expect(fileOn(planOn(bookworm), 'server1', '/etc/slurm/slurm.conf')).toContain('proctrack/cgroup');
  });

  it('installs a watchdog for a standby slurmdbd that would not notice a power failure', () => {
    const unit = '/etc/systemd/system/hpcha-slurmdbd-watch.service';
    // The second controller's is the active one.
    expect(fileOn(planOn(jammy), 'server1', unit)).toContain('slurmdbd-watch 10.0.0.102\n');
    expect(fileOn(planOn(jammy), 'server2', unit)).toBeUndefined();
    expect(fileOn(planOn(bookworm), 'server1', unit)).toBeUndefined();
  });
});

describe('the names of the hosts', () => {
  it('are also written to the template from which cloud-init rebuilds /etc/hosts', () => {
    const paths = ({steps}: Plan) =>
      steps.flatMap(({on, operation}) =>
        on === 'server1' && operation.kind === 'block' && operation.path.includes('hosts') ? [operation.path] : [],
      );
    expect(paths(planOn(bookworm))).toEqual(['/etc/hosts']);
    expect(paths(planOn({...jammy, packages: {'cloud-init': '22.1'}}))).toEqual([
      '/etc/hosts',
      '/etc/cloud/templates/hosts.debian.tmpl',
    ]);
  });

  it('do not get the address 127.0.1.1 back from that template', () => {
    const edited = planOn({...jammy, packages: {'cloud-init': '22.1'}}).steps.flatMap(({on, operation}) =>
      on === 'server1' && operation.kind === 'exec' && operation.argv.join(' ').includes('127\\.0\\.1\\.1')
        ? [operation.argv.at(-1)]
        : [],
    );
    expect(edited).toEqual(['/etc/hosts', '/etc/cloud/templates/hosts.debian.tmpl']);
  });
});

it.each(['server1', 'node001'])("automatic updates on %s exclude the cluster's services", (host) => {
  const plan = planOn(jammy);
  const packages = fileOn(plan, host, '/etc/apt/apt.conf.d/60hpcha-unattended-upgrades') ?? '';
  const units = fileOn(plan, host, '/etc/needrestart/conf.d/hpcha.conf') ?? '';
  for (const service of ['mariadb', 'redis', 'slurm', 'gluster', 'keepalived']) {
    expect(packages).toContain(`"${service}";`);
    expect(units).toMatch(new RegExp(`override_rc.*[(|]${service}[|)].* = 0;`));
  }
});

it.each(['server1', 'node001'])('%s mounts the volume with ACLs only if storage.gluster.acl is set', (host) => {
  const hasAcl = (gluster: object) =>
    planOn(bookworm, configOf(3, {storage: {gluster}})).steps.flatMap(({on, operation}) =>
      on === host && operation.kind === 'mount' ? [operation.options.split(',').includes('acl')] : [],
    );
  expect([hasAcl({}), hasAcl({acl: true})]).toEqual([[false], [true]]);
});

describe('the firewall', () => {
  it('and the volume accept the addresses that controllers have in a storage network', () => {
    const plain = configOf();
    const controllers = plain.nodes.controllers.map((each, index) => ({
      ...each,
      aliases: [`10.9.0.${index + 1}`, 'st'],
    }));
    const config = {...plain, nodes: {...plain.nodes, controllers}};
    expect(fileOn(planOn(bookworm, config), 'server1', '/etc/hpcha-firewall.nft')).toMatch(
      /set peers \{[^}]*10\.9\.0\.3/,
    );
    const allowed = Object.fromEntries(volumeOptions(config))['auth.allow'];
    expect(allowed.split(',')).toContain('10.9.0.3');
    expect(allowed).not.toContain('st');
    for (const tool of ['ufw', 'firewalld'] as const)
      expect(siteFirewallCommands('server1', config, tool)).toContain('10.9.0.1');
  });

  it('and the volume accept the address that each node of a range has in a storage network', () => {
    const {controllers} = configOf().nodes;
    const range = {hostname: 'node[1-3]', ip_address: '10.0.0.201', aliases: ['10.9.0.11'], cpus: 4, memory: 8000};
    const config = configOf(3, {
      nodes: {
        controllers: controllers.map(({hostname, ip_address}) => ({hostname, ip_address})),
        compute_nodes: [range],
      },
    });
    const rules = fileOn(planOn(bookworm, config), 'server1', '/etc/hpcha-firewall.nft');
    expect(rules).toMatch(/set peers \{[^}]*10\.9\.0\.13/);
    expect(rules).not.toMatch(/set controllers \{[^}]*10\.9\./);
    expect(Object.fromEntries(volumeOptions(config))['auth.allow'].split(',')).toContain('10.9.0.13');
  });

  it('guards only the ports of Slurm on a compute node, where jobs may use those of Redis or the portal', () => {
    const rules = fileOn(planOn(bookworm, configOf()), 'node001', '/etc/hpcha-firewall.nft');
    expect(rules.match(/tcp dport \{.*\}/g)).toEqual(['tcp dport { 6817-6819 }']);
  });

  it('guards no port that the kernel may give to a job', () => {
    for (const host of ['server1', 'node001'])
      expect(fileOn(planOn(bookworm), host, '/etc/hpcha-firewall.nft')).not.toMatch(/\b[3-6]\d{4}\b/);
  });

  it('creates no dependency cycle with cloud-init, which runs before sysinit.target and after the network', () => {
    const unit = '/etc/systemd/system/hpcha-firewall.service';
    expect(fileOn(planOn({...jammy, packages: {'cloud-init': '22.1'}}), 'server1', unit)).not.toMatch(
      /^After=sysinit/m,
    );
    expect(fileOn(planOn(bookworm), 'server1', unit)).toMatch(/^After=sysinit/m);
  });
});

describe('Redis, GlusterFS', () => {
  it('get no setting that they do not know', () => {
    const sentinel = '/etc/redis/sentinel-26379.conf';
    expect(fileOn(planOn(jammy), 'server1', sentinel)).not.toContain('sentinel-pass');
    expect(fileOn(planOn(bookworm), 'server1', sentinel)).toContain('sentinel sentinel-pass "***"');
  });

  it('a brick that nobody can reach is known by the port that stands on the record, which GlusterFS 9 writes wrongly', () => {
    const script = '/usr/local/lib/hpcha/gluster-write-check';
    const bullseye = {os: {id: 'debian', version: '11', codename: 'bullseye'}};
    expect(fileOn(planOn(bullseye), 'server1', script)).toContain('&& unreachable "$record"; then');
    expect(fileOn(planOn(bookworm), 'server1', script)).not.toContain('unreachable');
  });

  it('glusterd waits for its IP address in versions that do not do so automatically', () => {
    const unit = '/etc/systemd/system/glusterd.service.d/hpcha.conf';
    const addresses = ['10.0.0.101/24', '10.0.0.102/24', '10.0.0.103/24', '10.0.0.201/24'];
    const interfaces = [{name: 'eth0', addresses, networkFile: '/run/systemd/network/10-netplan-eth0.network'}];
    const noble = {os: {id: 'ubuntu', version: '24.04', codename: ''}};
    expect(fileOn(planOn({...jammy, interfaces}), 'server3', unit)).toContain('" 10.0.0.103/"');
    expect(fileOn(planOn({...noble, interfaces}), 'server3', unit)).toBeUndefined();
    // ifupdown has set it before anything is started.
    expect(fileOn(planOn(jammy), 'server3', unit)).toBeUndefined();
  });
});
