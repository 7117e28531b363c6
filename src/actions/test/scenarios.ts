// The scenarios of `test`, one a service: written through each controller, read through all, and taken away.

import {vipOwners} from '../../cluster/keepalived.ts';
import {controllersOf} from '../../config/order.ts';
import type {ClusterConfig} from '../../config/schema.ts';
import type {Argv} from '../../core/argv.ts';
import {asFinding, type Finding, type FindingCode, type FindingParams} from '../../core/finding.ts';
import type {Text} from '../../core/message.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import type {Snapshot} from '../../core/snapshot.ts';
import {testAccount} from '../../core/web/accounts.ts';
import {webServices} from '../../core/web/services.ts';
import {t} from '../../text/phrases.ts';
import {backupProgram, backupProof} from '../mariadb/backup.ts';
import {slurmPaths} from '../slurm/paths.ts';
import {check, checkOn} from '../step.ts';
import {jobScript, redisProof} from '../verify.ts';
import {program} from '../web/paths.ts';
import {act, nothing, type Scenario, stage, stageId} from './scenario.ts';

const writeFile = 'mkdir -p "${1%/*}" && cat /proc/sys/kernel/random/uuid > "$1" && sync -d "$1"';

/** A file with fresh content, written through each controller's mount and read through all. */
export function glusterScenario(config: ClusterConfig): Scenario {
  const hosts = controllersOf(config, 'glusterfs').map(({hostname}) => hostname);
  const prove = stage('glusterfs', 'prove', t('write through each mount and read through all'));
  const clean = stage('glusterfs', 'clean', t('delete the test files'));
  const pathOf = (host: string) => `${config.storage.gluster.mount_point}/.hpcha/test-${host}`;
  const steps = hosts.flatMap((on) => {
    const path = pathOf(on);
    return [
      act(prove, {
        on,
        title: t('write a file on {host} and read it on every controller', {host: on}),
        argv: ['sh', '-c', writeFile, 'hpcha-test-file', path],
        after: [check('verify-same-file', {path, hosts})],
      }),
      act(clean, {
        on,
        title: t('delete the test file of {host}', {host: on}),
        argv: ['rm', '-f', path],
        after: [check('verify-no-file', {path, hosts})],
      }),
    ];
  });
  return {...nothing, stages: [prove, clean], steps};
}

const database = 'hpcha_test';

/** A database made on one node is there on all, and a row written on each node is read on all. */
export function mariadbScenario(config: ClusterConfig): Scenario {
  const hosts = controllersOf(config, 'mariadb').map(({hostname}) => hostname);
  const [first] = hosts;
  if (first === undefined) return nothing;
  const prove = stage('mariadb', 'prove', t('create a database on one node'));
  const see = stage('mariadb', 'see', t('write a row on each node and read it on all'));
  const clean = stage('mariadb', 'clean', t('drop the test database'));
  const create =
    `CREATE DATABASE IF NOT EXISTS ${database};` +
    ` CREATE TABLE IF NOT EXISTS ${database}.proof (id INT PRIMARY KEY, value CHAR(36)) ENGINE=InnoDB;`;
  return {
    ...nothing,
    stages: [prove, see, clean],
    steps: [
      act(prove, {on: first, title: t('create the test database and table'), argv: ['mariadb', '-e', create]}),
      ...hosts.map((on, id) =>
        act(see, {
          on,
          title: t('write a row on {host} and read it on every node', {host: on}),
          argv: ['mariadb', '-e', `REPLACE INTO ${database}.proof VALUES (${id}, UUID())`],
          after: [check('verify-same-row', {hosts, database, id})],
        }),
      ),
      act(clean, {
        on: first,
        title: t('drop the test database'),
        argv: ['mariadb', '-e', `DROP DATABASE IF EXISTS ${database}`],
        after: [check('verify-no-database', {database, hosts})],
      }),
    ],
  };
}

/** A counter on the master, whoever that is, with its new value on every replica. */
export function redisScenario(config: ClusterConfig): Scenario {
  const prove = stage('redis', 'prove', t('increment a counter on the master'));
  const see = stage('redis', 'see', t('read the new value on every instance'));
  const clean = stage('redis', 'clean', t('delete the test counters'));
  const stages = {prove: prove.id, see: see.id, clean: stageId('redis', 'clean')};
  return {...nothing, stages: [prove, see, clean], steps: redisProof(config, {stages, key: 'hpcha:test'})};
}

// Scenario of Slurm: a job runs through every controller's client, and a job submitted on one is seen on all.

/** Without compute nodes in the configuration there is no Slurm to test. */
export function slurmScenario(config: ClusterConfig): Scenario {
  const hosts = controllersOf(config, 'slurm').map(({hostname}) => hostname);
  const partition = config.slurm.partitions.find((each) => each.default) ?? config.slurm.partitions[0];
  if (hosts.length === 0 || partition === undefined || config.nodes.compute_nodes.length === 0) return nothing;
  const {bin} = slurmPaths(config);
  const prove = stage('slurm', 'prove', t('submit a job on each controller and find it on all'));
  const run = stage('slurm', 'run', t('run a job from each controller'), 'rolling');
  const clean = stage('slurm', 'clean', t('cancel the held jobs'));
  const steps = hosts.flatMap((on) => {
    const job = `hpcha-test-${on}`;
    const held = ['--hold', `--job-name=${job}`, `--partition=${partition.name}`, '--output=/dev/null', '--wrap=true'];
    return [
      act(prove, {
        on,
        title: t('submit a held job on {host} and find it on every controller', {host: on}),
        argv: [`${bin}sbatch`, ...held],
        after: [check('slurm-queue-has', {bin, job, hosts, present: true})],
      }),
      act(run, {
        on,
        title: t('run a job from {host} on a compute node', {host: on}),
        argv: ['sh', '-c', jobScript, 'hpcha-test-job', `${bin}sinfo`, `${bin}srun`, partition.name],
        timeoutMs: 90_000,
      }),
      act(clean, {
        on,
        title: t('cancel the held job of {host}', {host: on}),
        argv: [`${bin}scancel`, `--name=${job}`],
        after: [check('slurm-queue-has', {bin, job, hosts, present: false})],
      }),
    ];
  });
  return {...nothing, stages: [prove, run, clean], steps};
}

// The scenario of copies: everything is copied on one controller and brought back in a server of its own, beside the cluster.

const run = '[ -x "$1" ] || { echo "$1 is not there: hpcha-tui start --phase 2" >&2; exit 1; }; exec "$1" prove';

/** A copy that nobody has brought back is a hope. The last controller does it: the writers are on the first ones. */
export function backupScenario(config: ClusterConfig): Scenario {
  const hosts = controllersOf(config, 'mariadb').map(({hostname}) => hostname);
  const on = hosts.at(-1);
  if (on === undefined) return nothing;
  const prove = stage('backup', 'prove', t('back up and restore into a temporary server'));
  const clean = stage('backup', 'clean', t('delete the test row'));
  return {
    ...nothing,
    stages: [prove, clean],
    steps: [
      act(prove, {
        on,
        title: t('back up all databases and restore them into a temporary server'),
        argv: ['sh', '-c', run, 'hpcha-test-backup', backupProgram],
        before: [check('galera-synced')],
        timeoutMs: 3_600_000,
      }),
      act(clean, {
        on,
        title: t('drop the test database'),
        argv: ['mariadb', '-e', `DROP DATABASE IF EXISTS ${backupProof}`],
        after: [check('verify-no-database', {database: backupProof, hosts})],
      }),
    ],
  };
}

// Scenario of the virtual address: one owner that answers everybody; keepalived stops there, another takes it; then it goes back.

/** The tracked file that makes keepalived give the address away and take none (phase 5). */
const flag = '/run/hpcha/vrrp.maint';

const stages = {
  prove: stage('keepalived', 'prove', t('check that the VIP has one owner and is reachable from all controllers')),
  move: stage('keepalived', 'move', t('stop keepalived on the owner and wait for the VIP to fail over')),
  start: {...stage('keepalived', 'start', t('start keepalived again')), when: 'always' as const},
  back: stage('keepalived', 'back', t('move the VIP back to its original owner')),
  clean: stage('keepalived', 'clean', t('allow the other controllers to take the VIP again')),
};

function setFlag(value: 0 | 1): Argv {
  return ['sh', '-c', 'echo "$1" > "$2"', 'hpcha-test-flag', String(value), flag];
}

/** With fewer than two controllers that keep the address, or without a single owner, only its reachability is proven. */
export function keepalivedScenario(config: ClusterConfig, snapshot: Snapshot): Scenario {
  const hosts = controllersOf(config, 'keepalived').map(({hostname}) => hostname);
  const {vip} = config.network;
  const prove = hosts.map((on) =>
    act(stages.prove, {
      on,
      title: t('check that the VIP is reachable'),
      argv: ['true'],
      after: [check('vip-owned-once', {vip, hosts}), check('vip-answers', {vip})],
    }),
  );
  const owners = vipOwners({snapshot, config});
  const [owner] = owners;
  if (owner === undefined || owners.length > 1 || hosts.length < 2)
    return {...nothing, stages: [stages.prove], steps: prove};
  const others = hosts.filter((host) => host !== owner);
  return {
    ...nothing,
    stages: Object.values(stages),
    steps: [...prove, ...moveAway(owner, others, vip), ...giveBack(owner, others, vip)],
    interrupts: owner,
  };
}

function moveAway(owner: HostName, others: readonly HostName[], vip: string): readonly Step[] {
  return [
    act(stages.move, {
      on: owner,
      title: t('stop keepalived on the VIP owner'),
      argv: ['systemctl', 'stop', 'keepalived'],
      before: others.map((host) => checkOn(host, 'vrrp-takes-part')),
      after: [
        check('vip-owned-once', {vip, hosts: others}),
        ...others.map((host) => checkOn(host, 'vip-answers', {vip})),
      ],
    }),
    act(stages.start, {
      on: owner,
      title: t('start keepalived again'),
      argv: ['systemctl', 'start', 'keepalived'],
      after: [check('vrrp-takes-part')],
    }),
  ];
}

/** Flags, not priorities: with them alone the address goes back to the very controller that had it. */
function giveBack(owner: HostName, others: readonly HostName[], vip: string): readonly Step[] {
  const hosts = [owner, ...others];
  return [
    ...others.map((on) =>
      act(stages.back, {
        on,
        title: t('set the VRRP maintenance flag'),
        argv: setFlag(1),
        before: [checkOn(owner, 'vrrp-takes-part')],
        after: [check('vip-owned-once', {vip, hosts: [owner]})],
      }),
    ),
    ...others.map((on) =>
      act(stages.clean, {
        on,
        title: t('clear the VRRP maintenance flag'),
        argv: setFlag(0),
        after: [check('vrrp-takes-part'), check('vip-owned-once', {vip, hosts}), check('vip-answers', {vip})],
      }),
    ),
  ];
}

// Scenario of the web services: every service through every controller's nginx and the virtual address, and somebody's whole visit.

/** Less than its own 150 s would be cut off before it has said what is wrong. */
const visitTimeoutMs = 180_000;

const webStages = {
  prove: stage('web', 'prove', t('reach every service through nginx')),
  // Here and below one after the other: what they make and take away is the cluster's, and nginx counts who signs in by address.
  prepare: stage('web', 'prepare', t('prepare the test account'), 'rolling'),
  visit: stage('web', 'visit', t('sign in, use files, run a job, receive its events and sign out'), 'rolling'),
  clean: stage('web', 'clean', t('remove the test user, job, files and account'), 'rolling'),
};

/**
 * `account`: a Unix account that is on all machines and that nobody signs in with; null: one is made on the controllers for the run.
 * Without shared storage nobody has a place for files or a job's output, so neither is tried, and the note says so.
 */
export function webScenario(config: ClusterConfig, account: string | null = null): Scenario {
  const controllers = controllersOf(config, 'web');
  if (controllers.length === 0) return nothing;
  const {vip} = config.network;
  const services = webServices.map(({name, path}) => `${name}:${path}`);
  const withAddress = controllersOf(config, 'keepalived').length > 0;
  const wish = wishOf(config, account ?? testAccount.name);
  const trip = (...args: readonly string[]) => [program, 'web-round-trip', ...args, ...wish.words] as const;
  const steps = controllers.flatMap(({hostname: on, ip_address: own}): readonly Step[] => {
    const ways = withAddress ? [own, vip] : [own];
    const way = withAddress ? vip : own;
    return [
      ...ways.map((address) =>
        act(webStages.prove, {
          on,
          title: t('reach every service through {way}', {way: nameOf(address, vip)}),
          argv: ['true'],
          after: [check('web-site-answers', {address, services})],
        }),
      ),
      act(webStages.prepare, {
        on,
        title:
          wish.account === null
            ? t('clean up after earlier tests')
            : t('prepare the account {account}', {account: wish.account}),
        argv: trip('prepare'),
      }),
      act(webStages.visit, {
        on,
        title: t('sign in, use the portal and sign out through {way}', {way: nameOf(way, vip)}),
        argv: trip(way),
        timeoutMs: visitTimeoutMs,
      }),
      act(webStages.clean, {on, title: t('remove the test data'), argv: trip('sweep')}),
    ];
  });
  return {...nothing, stages: Object.values(webStages), steps, notes: [wish.note]};
}

type Wish = {readonly account: string | null; readonly words: readonly string[]; readonly note: Finding};

/** What a visit can do here, as words of its command, and what of it stays or is not tried, as a note. */
function wishOf(config: ClusterConfig, account: string): Wish {
  const note = <Code extends FindingCode>(code: Code, params: FindingParams<Code, 'test'>): Finding => {
    return asFinding({code, level: 'info', where: 'cluster', service: 'web', params: {test: 'web', ...params}});
  };
  if (controllersOf(config, 'glusterfs').length === 0) {
    return {account: null, words: [], note: note('TestWebPartly', {})};
  }
  const args = ['--account', account];
  const partition = config.slurm.partitions.find((each) => each.default) ?? config.slurm.partitions[0];
  const hasSlurm = controllersOf(config, 'slurm').length > 0 && config.nodes.compute_nodes.length > 0;
  if (!hasSlurm || partition === undefined) return {account, words: args, note: note('TestWebWithoutJob', {account})};
  return {account, words: [...args, '--partition', partition.name], note: note('TestWebTraces', {account})};
}

function nameOf(address: string, vip: string): Text {
  return address === vip ? t('the VIP') : t('the local nginx');
}
