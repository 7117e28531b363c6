// Replays the recorded responses of each release (`npm run test:platforms`) through the probes, judges and phases.

import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {gunzipSync} from 'node:zlib';
import {describe, expect, it} from 'vitest';
import {planPhases} from '../../src/actions/setup.ts';
import {allHosts} from '../../src/engine/config/hosts.ts';
import {collect} from '../../src/engine/monitor/collect.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {statusProbes} from '../../src/probes/services.ts';
import {bareSnapshot, configOf, planOf, seen, survey, withReadings} from '../actions/support/cluster.ts';
import {replay} from '../support/transcript.ts';

describe.each([
  [
    'bullseye',
    ['allow cluster traffic in ufw', 'proctrack/linuxproc', 'slurmdbd-watch'],
    ['slurm-wlm-mysql-plugin', '"glusterfs-cli"'],
  ],
  ['bookworm', ['ssl http2 default_server', 'sentinel-pass'], ['snapshot_isolation']],
  ['trixie', ['http2 on', 'snapshot_isolation', 'etcd-server', 'valkey-server', '/run/slurmdbd/'], ['redis-tools']],
])('%s', (release, has, lacks) => {
  const kept = JSON.parse(gunzipSync(readFileSync(join(import.meta.dirname, `${release}.json.gz`))).toString());
  const config = configOf(3, kept.config);

  it('is read in every part and judged well', async () => {
    const snapshot = await collect(statusProbes, {config, ...replay(kept.transcript)}, AbortSignal.timeout(20_000));
    const {findings} = judge({snapshot, config, history: []});
    // These clusters were recorded before Galera used TLS.
    expect(findings.filter(({level, code}) => level !== 'info' && code !== 'GaleraWithoutTls')).toEqual([]);
    for (const service of ['glusterfs', 'mariadb', 'redis', 'slurm', 'keepalived', 'web'] as const)
      expect(snapshot.hosts[service]['server2']?.kind, service).toBe('seen');
  });

  it('gets what its versions need', () => {
    const {os, packages, offered, firewall} = kept.survey;
    const surveys = allHosts(config).map(({hostname, ip_address}) => [
      hostname,
      seen(survey(ip_address, {os, packages, offered, firewall})),
    ]);
    const snapshot = withReadings(bareSnapshot(config), 'survey', Object.fromEntries(surveys));
    const plan = JSON.stringify(planOf(planPhases({snapshot, config, input: {from: 0, to: 7}, overrides: []})));
    expect([...has, ...lacks].filter((text) => plan.includes(text))).toEqual(has);
  });
});
