// What each file of test/long, and each long project, covers and costs.

import type {Area} from './areas.ts';

export type Coverage = {
  /** The expected time of one shard on two CPUs, until this machine has a result of its own. */
  readonly minutes: number;
  /** The areas that it was written to test. */
  readonly subjects: readonly Area[];
  /** Further areas whose faults it is likely to show. */
  readonly also?: readonly Area[];
  /** The file would take too long, so it divides its cases among this many shards (test/long/support/parts.ts). */
  readonly parts?: number;
  /** It leaves the shared lab as it found it, so the next shard needs no restore. */
  readonly leavesLabIntact?: true;
  /** A run of the whole suite takes only one shard of each rotation. */
  readonly rotation?: 'platform' | 'release' | 'load';
};

export const coverage: Readonly<Record<string, Coverage>> = {
  adopt: {minutes: 8, subjects: ['adopt'], also: ['galera', 'volume', 'slurm'], parts: 2},
  'alert-outage': {minutes: 14, subjects: ['alerts']},
  ansible: {minutes: 1, subjects: ['ansible']},
  'app-isolation': {minutes: 7, subjects: ['apps'], also: ['portal', 'pages']},
  apps: {minutes: 8, subjects: ['apps', 'pages'], also: ['portal']},
  'chaos-random': {minutes: 16, subjects: ['chaos', 'supervisor', 'volume', 'galera'], also: ['redis', 'vip']},
  'chaos-scenarios': {minutes: 14, subjects: ['chaos'], also: ['supervisor', 'galera', 'volume'], parts: 3},
  'chaos-site-storage': {minutes: 17, subjects: ['siteStorage'], also: ['chaos', 'supervisor']},
  'cluster-in-use': {minutes: 9, subjects: ['slurm'], also: ['health', 'diagnosis']},
  'cluster-test': {minutes: 7, subjects: ['selfTest'], also: ['runner'], leavesLabIntact: true},
  'cpu-priority': {minutes: 2, subjects: ['hosts']},
  'daily-work': {minutes: 7, subjects: ['console'], also: ['slurm']},
  deadlines: {minutes: 10, subjects: ['runner', 'drills', 'diagnosis'], also: ['vip', 'portal']},
  'degraded-start': {minutes: 12, subjects: ['maintenance'], also: ['galera', 'volume']},
  'disaster-recovery': {minutes: 11, subjects: ['backup'], also: ['setup']},
  drills: {minutes: 22, subjects: ['drills'], also: ['vip', 'redis', 'galera', 'volume'], parts: 3},
  'duplicate-vip': {minutes: 2, subjects: ['vip'], leavesLabIntact: true},
  'durable-jobs': {minutes: 14, subjects: ['supervisor']},
  'failed-disk': {minutes: 4, subjects: ['supervisor'], also: ['volume']},
  'failure-during-maintenance': {minutes: 9, subjects: ['maintenance'], also: ['galera', 'volume']},
  faults: {minutes: 3, subjects: ['setup', 'runner', 'hosts']},
  'frozen-nginx': {minutes: 2, subjects: ['vip'], also: ['portal'], leavesLabIntact: true},
  'further-outages': {minutes: 14, subjects: ['health'], also: ['diagnosis']},
  'galera-automatic-recovery': {minutes: 17, subjects: ['galera']},
  'galera-comparison': {minutes: 6, subjects: ['galera']},
  'galera-recovery': {minutes: 10, subjects: ['galera']},
  'galera-stall': {minutes: 6, subjects: ['galera'], also: ['maintenance']},
  'galera-view-change': {minutes: 3, subjects: ['galera'], leavesLabIntact: true},
  'gluster-faults': {minutes: 17, subjects: ['volume']},
  'gluster-repair': {minutes: 13, subjects: ['volume']},
  'gluster-tls': {minutes: 7, subjects: ['hosts'], also: ['volume'], rotation: 'platform'},
  'healthy-under-load': {minutes: 23, subjects: ['diagnosis', 'health'], rotation: 'load'},
  'ldap-sign-in': {minutes: 3, subjects: ['signIn']},
  lifecycle: {minutes: 7, subjects: ['members', 'backup'], also: ['setup', 'supervisor', 'volume', 'galera']},
  login: {minutes: 8, subjects: ['hosts'], also: ['vip', 'slurm']},
  'lost-majority': {minutes: 12, subjects: ['members'], also: ['supervisor', 'volume', 'galera']},
  machines: {minutes: 3, subjects: ['runner', 'lab'], also: ['upgrade', 'diagnosis']},
  maintenance: {minutes: 9, subjects: ['maintenance'], also: ['vip', 'redis', 'slurm']},
  migration: {minutes: 14, subjects: ['setup'], also: ['supervisor', 'volume', 'galera']},
  networks: {minutes: 7, subjects: ['hosts', 'vip'], also: ['diagnosis']},
  'node-add': {minutes: 10, subjects: ['members'], also: ['volume', 'galera']},
  'node-health': {minutes: 9, subjects: ['health'], also: ['slurm']},
  'node-remove': {minutes: 10, subjects: ['members']},
  'node-replace': {minutes: 11, subjects: ['members'], also: ['volume']},
  operations: {
    minutes: 20,
    subjects: ['setup', 'slurm', 'backup', 'maintenance'],
    also: ['supervisor', 'volume', 'galera', 'redis', 'vip', 'portal', 'hosts'],
  },
  outages: {minutes: 24, subjects: ['diagnosis', 'health']},
  'pam-adopt': {minutes: 7, subjects: ['slurm'], rotation: 'platform'},
  'parallel-jobs': {minutes: 2, subjects: ['slurm'], also: ['hosts']},
  'phases-data': {minutes: 4, subjects: ['setup', 'volume', 'galera', 'hosts']},
  posture: {minutes: 3, subjects: ['diagnosis']},
  power: {minutes: 13, subjects: ['power']},
  'redis-cluster': {minutes: 4, subjects: ['redis']},
  'release-upgrade': {minutes: 8, subjects: ['setup'], also: ['supervisor', 'volume', 'galera', 'hosts', 'vip']},
  'restore-parts': {minutes: 14, subjects: ['backup']},
  rotate: {minutes: 22, subjects: ['rotate']},
  'second-factor-database': {minutes: 1, subjects: ['signIn']},
  'sign-in-providers': {minutes: 1, subjects: ['signIn']},
  site: {minutes: 13, subjects: ['setup', 'slurm'], also: ['alerts', 'hosts']},
  'site-storage': {minutes: 10, subjects: ['siteStorage']},
  'site-storage-nfs': {minutes: 11, subjects: ['siteStorage'], rotation: 'platform'},
  'site-storage-restore': {minutes: 11, subjects: ['siteStorage'], also: ['backup', 'uninstall']},
  'site-storage-state': {minutes: 5, subjects: ['siteStorage'], also: ['slurm']},
  'slurm-clients': {minutes: 2, subjects: ['supervisor'], leavesLabIntact: true},
  'slurm-gate': {minutes: 3, subjects: ['supervisor'], leavesLabIntact: true},
  'slurm-lease': {minutes: 7, subjects: ['supervisor'], also: ['slurm', 'members']},
  'slurm-under-load': {minutes: 22, subjects: ['supervisor'], rotation: 'load'},
  snapshots: {minutes: 10, subjects: ['backup'], also: ['volume']},
  'split-brain': {minutes: 4, subjects: ['galera']},
  'two-controllers': {minutes: 7, subjects: ['slurm'], also: ['siteStorage']},
  ubuntu: {minutes: 6, subjects: ['hosts'], also: ['setup'], rotation: 'platform'},
  'ubuntu-26.04': {minutes: 12, subjects: ['hosts'], also: ['setup', 'galera'], rotation: 'platform'},
  uninstall: {minutes: 15, subjects: ['uninstall']},
  'unreachable-nodes': {minutes: 7, subjects: ['supervisor']},
  'unresponsive-peers': {minutes: 7, subjects: ['slurm', 'volume'], also: ['supervisor']},
  upgrade: {minutes: 14, subjects: ['upgrade']},
  'upgrade-from-11': {minutes: 14, subjects: ['upgrade'], rotation: 'release'},
  'upgrade-from-12': {minutes: 16, subjects: ['upgrade'], rotation: 'release'},
  'upgrade-from-13': {minutes: 14, subjects: ['upgrade'], rotation: 'release'},
  variants: {minutes: 8, subjects: ['setup'], also: ['redis', 'galera', 'volume'], parts: 2, rotation: 'platform'},
  'vip-move': {minutes: 4, subjects: ['vip']},
  'virtual-machines': {minutes: 12, subjects: ['hosts'], also: ['slurm', 'lab'], rotation: 'platform'},
  'web-acme': {minutes: 7, subjects: ['portal']},
  'web-browser': {minutes: 7, subjects: ['pages', 'portal']},
  'web-failover': {minutes: 7, subjects: ['portal', 'pages'], also: ['vip', 'redis']},
  'web-jobs': {minutes: 12, subjects: ['portal', 'pages'], also: ['slurm']},
  'web-files': {minutes: 5, subjects: ['pages', 'portal']},
  'web-security': {minutes: 8, subjects: ['portal', 'signIn']},
  'web-visit': {minutes: 5, subjects: ['portal', 'selfTest'], leavesLabIntact: true},
  'web-work': {minutes: 5, subjects: ['portal'], also: ['pages'], leavesLabIntact: true},
};
