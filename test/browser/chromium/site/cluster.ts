// The cluster that the browser tests' site watches: states that a lab really had, judged anew every two seconds, and its look helper.

import {readFileSync} from 'node:fs';
import path from 'node:path';
import {asFinding, type Finding} from '../../../../src/base/core/finding.ts';
import type {Cell, Judgement, ServiceVerdict} from '../../../../src/base/core/verdict.ts';
import {auditLine} from '../../../../src/engine/runner/audit/chain.ts';
import type {HostReader, Output} from '../../../../src/engine/transport/host.ts';
import type {JournalLine} from '../../../../src/portal/metrics/journal-query.ts';
import type {MetricsSources} from '../../../../src/portal/metrics/register-metrics.ts';
import type {LiveCluster, LiveClusterDeps} from '../../../../src/portal/realtime/live-cluster.ts';
import {recordedCluster} from '../../../support/recorded-cluster.ts';
import {type Slurm, shortRows} from './slurm.ts';

/** States of test/fixtures/web-status: a lab that lost the controller with the address, and got it back. */
export type Moment = 'calm' | 'takeover' | 'owner-lost' | 'blind' | 'after';

export type Cluster = {
  /** From now on the cluster is like that. */
  readonly show: (moment: Moment) => void;
  readonly watch: (listener: LiveClusterDeps['listener']) => LiveCluster;
};

const judgedMs = 2_000;

export async function makeCluster(): Promise<Cluster> {
  const {snapshot} = await recordedCluster();
  let moment: Moment = 'calm';
  let judge = (): void => undefined;
  return {
    show: (next) => {
      moment = next;
      judge();
    },
    watch: (listener) => {
      judge = () => {
        const at = Date.now();
        listener(judgementAt(moment, at), {...snapshot, at});
      };
      judge();
      const timer = setInterval(judge, judgedMs);
      const nobody = (): never => {
        throw new Error('this site has no other controllers');
      };
      return {offer: nobody, stop: () => clearInterval(timer)};
    },
  };
}

type StatusFile = Pick<Judgement, 'cluster' | 'vip'> & {
  readonly at: string;
  readonly verdict: Judgement['level'];
  readonly tolerance: Readonly<Record<string, number | null>>;
  readonly controllers: Readonly<
    Record<string, Omit<Judgement['controllers'][string], 'confirmedLost'> & {readonly confirmed_lost: boolean}>
  >;
  readonly services: Readonly<
    Record<
      string,
      Pick<ServiceVerdict, 'facts'> & {
        readonly verdict: ServiceVerdict['level'];
        readonly line: string;
        readonly controllers: Readonly<Record<string, CellOfFile>>;
      }
    >
  >;
  readonly findings: readonly (Omit<Finding, 'service' | 'remedy' | 'evidence'> & {
    readonly service: Finding['service'] | null;
    readonly remedy: string | null;
    readonly evidence: string;
  })[];
};
type CellOfFile = Pick<Cell, 'reading' | 'facts'> & {
  readonly verdict: Cell['level'];
  readonly word: string;
  readonly at: string | null;
};

/** What `status --json` said then, back in the judges' form and as of now. */
export function judgementAt(moment: Moment, now: number): Judgement {
  const file = path.resolve(import.meta.dirname, `../../../fixtures/web-status/${moment}.json`);
  const status: StatusFile = JSON.parse(readFileSync(file, 'utf8'));
  const shift = now - Date.parse(status.at);
  const instant = (text: string | null): number | null => (text === null ? null : Date.parse(text) + shift);
  const said = (text: string): {en: string; ko: string} => ({en: text, ko: text});
  const mapped = <V, T>(table: Readonly<Record<string, V>>, change: (value: V, key: string) => T): Record<string, T> =>
    Object.fromEntries(Object.entries(table).map(([key, value]) => [key, change(value, key)]));
  const services = mapped(status.services, (service, id) => ({
    level: service.verdict,
    line: said(service.line),
    tolerance: status.tolerance[id] ?? null,
    facts: service.facts,
    controllers: mapped(service.controllers, (cell) => ({
      reading: cell.reading,
      level: cell.verdict,
      word: said(cell.word),
      at: instant(cell.at),
      facts: cell.facts,
    })),
  }));
  return {
    cluster: status.cluster,
    at: now,
    level: status.verdict,
    tolerance: status.tolerance['cluster'] ?? null,
    vip: status.vip,
    controllers: mapped(status.controllers, ({address, reach, confirmed_lost: confirmedLost}) => ({
      address,
      reach,
      confirmedLost,
    })),
    services: services as Judgement['services'],
    findings: status.findings.map(findingOf),
  };
}

function findingOf({service, remedy, evidence, ...rest}: StatusFile['findings'][number]): Finding {
  const [command = '', ...raw] = evidence.split('\n');
  return asFinding({
    ...rest,
    ...(service == null ? {} : {service}),
    ...(remedy === null ? {} : {remedy}),
    ...(evidence === '' ? {} : {evidence: {command, raw: raw.join('\n')}}),
  });
}

/** Looks as the look helper carries them out: the queue and the audit log. Of everything else there is nothing to see. */
export function helperReader(host: string, slurm: Slurm): HostReader {
  const nothing = (): never => {
    throw new Error('the tests ask the look helper for nothing but looks');
  };
  const output = (stdout: string, exitCode = 0): Output => ({
    exitCode,
    stdout,
    stderr: '',
    tookMs: 1,
    truncated: false,
  });
  return {
    host,
    address: '127.0.0.1',
    read: async ({argv}) => {
      const program = path.basename(argv[0]);
      if (program === 'tail') return output(`${JSON.stringify(audited())}\n`);
      return program === 'squeue' ? output(shortRows(slurm.jobs())) : output('', 1);
    },
    readAll: nothing,
    query: nothing,
    redis: nothing,
    ping: nothing,
  };
}

/** What the metrics service hears of the others: server2 answers, server3 does not. */
export const otherControllers: NonNullable<MetricsSources['peers']> = {
  journal: async ({hostname}, query) => {
    if (hostname === 'server3') throw Object.assign(new Error('late'), {name: 'TimeoutError'});
    const text = '[MainThread] slurmctld: backup controller is standing by';
    return {
      cut: false,
      lines: [{at: Date.now() - 9_000, host: hostname, unit: 'slurmctld.service', priority: 6, text}].filter(() =>
        text.includes(query.text ?? ''),
      ),
    };
  },
  run: async () => ({kind: 'unknown'}),
};

export function journal(host: string): readonly JournalLine[] {
  const line = (ago: number, unit: string, priority: number, text: string) => ({
    at: Date.now() - ago * 1000,
    host,
    unit,
    priority,
    text,
  });
  return [
    line(3, 'keepalived.service', 6, '(VI_1) Entering BACKUP STATE'),
    line(9, 'mariadb.service', 4, 'WSREP: connection to peer 00000000 with addr tcp://10.77.3.103:4567 timed out'),
    line(31, 'glusterd.service', 3, '[rpc-clnt-ping.c:152] 0-data-client-2: server has not responded in 10 seconds'),
  ];
}

/** One line of the audit journal. */
export function audited(): object {
  return auditLine(null, {
    schema: 1,
    at: new Date(Date.now() - 3_600_000).toISOString(),
    opId: '91b2',
    epoch: 1,
    cluster: 'lab',
    operator: 'root@console1',
    reason: 'kernel update',
    action: 'maintenance',
    title: 'take server2 out of service for 2 h',
    danger: 'disruptive',
    targets: ['server2'],
    planHash: 'd3',
    decidedBy: {},
    result: 'done',
    stop: null,
    counts: {changed: 9, unchanged: 2, failed: 0},
    tookMs: 48_000,
    saw: [],
    journal: '',
    copies: {},
  });
}
