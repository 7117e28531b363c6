// The table of metrics: name, help text, labels and how to sample each. It drives the Prometheus endpoint, the
// reference page and the Grafana dashboard.

import {currentStage, isPlannedIncident} from '../../base/core/incident.ts';
import {readingValue} from '../../base/core/reading.ts';
import type {InternalSnapshot} from '../realtime/serve-internal.ts';
import {byState, cells, factSamples, hosts, levelNumbers, levelSample, readings, type Sample} from './samples.ts';

export type Metric = {
  readonly name: string;
  readonly help: string;
  readonly type: 'gauge' | 'counter';
  /** Every label has bounded cardinality, limited by the configuration or by this program. */
  readonly labels: readonly string[];
  readonly samples: (now: InternalSnapshot, at: number) => readonly Sample[];
};

const none = {} as const;

/**
 * Listed in the order of the reference page. External dashboards and alerts depend on these names and labels, so they
 * can be added to but not changed.
 */
export const metrics: readonly Metric[] = [
  {
    name: 'hpcha_cluster_verdict',
    help: 'Health of the cluster: 0 ok, 1 warning, 2 critical, 3 unknown.',
    type: 'gauge',
    labels: [],
    samples: ({judgement}) => [{labels: none, value: levelNumbers[judgement.level]}],
  },
  {
    name: 'hpcha_service_verdict',
    help: 'Health of a service: 0 ok, 1 warning, 2 critical, 3 unknown. Absent if it is not deployed.',
    type: 'gauge',
    labels: ['service'],
    samples: ({judgement}) =>
      Object.entries(judgement.services).flatMap(([service, {level}]) => levelSample(level, {service})),
  },
  {
    name: 'hpcha_controller_verdict',
    help: 'Health of a service on a controller: 0 ok, 1 warning, 2 critical, 3 unknown.',
    type: 'gauge',
    labels: ['service', 'controller'],
    samples: (now) => cells(now).flatMap(([service, controller, {level}]) => levelSample(level, {service, controller})),
  },
  {
    name: 'hpcha_tolerance',
    help: 'Fault tolerance: controller failures a service can survive. service="cluster" is the minimum.',
    type: 'gauge',
    labels: ['service'],
    samples: ({judgement}) =>
      [
        ['cluster', judgement.tolerance] as const,
        ...Object.entries(judgement.services).map(([service, {tolerance}]) => [service, tolerance] as const),
      ].flatMap(([service, value]) => (value === null ? [] : [{labels: {service}, value}])),
  },
  {
    name: 'hpcha_finding',
    help: '1 for each active finding. The level label is warning, critical, unknown or info.',
    type: 'gauge',
    labels: ['code', 'where', 'level'],
    samples: ({judgement}) => {
      const unique = new Map(
        judgement.findings.map(({code, where, level}) => [`${code}@${where}@${level}`, {code, where, level}] as const),
      );
      return [...unique.values()].map((labels) => ({labels, value: 1}));
    },
  },
  {
    name: 'hpcha_incident',
    help: '1 for each open incident, by root cause. Exclude ordered="true" to ignore planned operations.',
    type: 'gauge',
    labels: ['code', 'where', 'level', 'ordered'],
    samples: ({judgement}) =>
      (judgement.incidents ?? [])
        .filter((each) => each.confirmed && currentStage(each) !== 'over')
        .map((each) => ({
          labels: {
            code: each.cause.code,
            where: each.cause.where,
            level: each.level,
            ordered: String(isPlannedIncident(each)),
          },
          value: 1,
        })),
  },
  {
    name: 'hpcha_judged_age_seconds',
    help: 'Age of the health assessment. If it keeps growing, all other metrics are stale.',
    type: 'gauge',
    labels: [],
    samples: ({judgement}, at) => [{labels: none, value: Math.max(0, (at - judgement.at) / 1000)}],
  },
  {
    name: 'hpcha_controller_reached',
    help: '1 if the controller is reachable, otherwise 0.',
    type: 'gauge',
    labels: ['controller'],
    samples: ({judgement}) =>
      Object.entries(judgement.controllers).map(([controller, {reach}]) => ({
        labels: {controller},
        value: Number(reach === 'seen'),
      })),
  },
  {
    name: 'hpcha_vip_owner',
    help: '1 if the controller holds the VIP, otherwise 0.',
    type: 'gauge',
    labels: ['controller'],
    samples: ({judgement}) =>
      Object.keys(judgement.controllers).map((controller) => ({
        labels: {controller},
        value: Number(judgement.vip.owners.includes(controller)),
      })),
  },
  {
    name: 'hpcha_reading_seen',
    help: '1 if the probe succeeded, otherwise 0. Cluster-wide probes have controller="cluster".',
    type: 'gauge',
    labels: ['probe', 'controller'],
    samples: (now) => readings(now).map(({labels, reading}) => ({labels, value: Number(reading.kind === 'seen')})),
  },
  {
    name: 'hpcha_reading_age_seconds',
    help: 'Age of the latest probe result.',
    type: 'gauge',
    labels: ['probe', 'controller'],
    samples: (now, at) =>
      readings(now).flatMap(({labels, reading}) =>
        reading.kind === 'none' ? [] : [{labels, value: Math.max(0, (at - reading.at) / 1000)}],
      ),
  },
  {
    name: 'hpcha_reading_duration_seconds',
    help: 'Duration of the latest successful probe.',
    type: 'gauge',
    labels: ['probe', 'controller'],
    samples: (now) =>
      readings(now).flatMap(({labels, reading}) =>
        reading.kind === 'seen' ? [{labels, value: reading.tookMs / 1000}] : [],
      ),
  },
  {
    name: 'hpcha_service_fact',
    help: 'Numeric and boolean facts of a service, named as in status --json.',
    type: 'gauge',
    labels: ['service', 'fact'],
    samples: ({judgement}) =>
      Object.entries(judgement.services).flatMap(([service, {facts}]) => factSamples(facts, {service})),
  },
  {
    name: 'hpcha_controller_fact',
    help: 'Numeric and boolean facts of a service on a controller, named as in status --json.',
    type: 'gauge',
    labels: ['service', 'controller', 'fact'],
    samples: (now) => cells(now).flatMap(([service, controller, {facts}]) => factSamples(facts, {service, controller})),
  },
  {
    name: 'hpcha_host_load1',
    help: 'One-minute load average.',
    type: 'gauge',
    labels: ['controller'],
    samples: (now) => hosts(now, ({load1}) => [{labels: none, value: load1}]),
  },
  {
    name: 'hpcha_host_cpus',
    help: 'Number of CPUs.',
    type: 'gauge',
    labels: ['controller'],
    samples: (now) => hosts(now, ({cpus}) => [{labels: none, value: cpus}]),
  },
  {
    name: 'hpcha_host_memory_bytes',
    help: 'Memory: kind="total" and kind="available".',
    type: 'gauge',
    labels: ['controller', 'kind'],
    samples: (now) =>
      hosts(now, ({memory}) => [
        {labels: {kind: 'total'}, value: memory.totalBytes},
        {labels: {kind: 'available'}, value: memory.availableBytes},
      ]),
  },
  {
    name: 'hpcha_host_disk_bytes',
    help: 'File systems used by the services: kind="size" and kind="used".',
    type: 'gauge',
    labels: ['controller', 'path', 'kind'],
    samples: (now) =>
      hosts(now, ({disks}) =>
        disks.flatMap(({path, sizeBytes, usedBytes}) => [
          {labels: {path, kind: 'size'}, value: sizeBytes},
          {labels: {path, kind: 'used'}, value: usedBytes},
        ]),
      ),
  },
  {
    name: 'hpcha_gluster_heal_pending',
    help: 'Entries pending heal on the brick of each controller.',
    type: 'gauge',
    labels: ['controller'],
    samples: ({snapshot}) =>
      (readingValue(snapshot.shared.glusterVolume)?.volume?.bricks ?? []).flatMap(({host, healPending}) =>
        healPending === null ? [] : [{labels: {controller: host}, value: healPending}],
      ),
  },
  {
    name: 'hpcha_slurm_nodes',
    help: 'Compute nodes by state, as reported by sinfo.',
    type: 'gauge',
    labels: ['state'],
    samples: ({snapshot}) => byState(readingValue(snapshot.shared.slurmCluster)?.nodesByState),
  },
  {
    name: 'hpcha_slurm_jobs',
    help: 'Jobs by state, as reported by slurmctld.',
    type: 'gauge',
    labels: ['state'],
    samples: ({snapshot}) => byState(readingValue(snapshot.shared.slurmCluster)?.jobsByState),
  },
  {
    name: 'hpcha_live_clients',
    help: 'Open WebSockets on this controller. kind="behind" counts clients that read too slowly.',
    type: 'gauge',
    labels: ['kind'],
    samples: ({live}) => [
      {labels: {kind: 'all'}, value: live.clients},
      {labels: {kind: 'behind'}, value: live.behind},
    ],
  },
  {
    name: 'hpcha_live_looks_total',
    help: 'Requests to the local look helper. It does not grow with the number of clients.',
    type: 'counter',
    labels: [],
    samples: ({live}) => [{labels: none, value: live.looks}],
  },
  {
    name: 'hpcha_live_writes_events',
    help: '1 if this controller publishes the events. Exactly one controller does.',
    type: 'gauge',
    labels: [],
    samples: ({live}) => [{labels: none, value: Number(live.writesEvents)}],
  },
];
