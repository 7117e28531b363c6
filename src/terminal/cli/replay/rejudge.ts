// `replay --judge`: evaluates the recorded readings with the current rules, and shows where the status differs.

import {HpchaError} from '../../../base/core/error.ts';
import type {Incident} from '../../../base/core/incident.ts';
import {alarmsBetween, mergeIncidents} from '../../../base/core/incident.ts';
import type {Level} from '../../../base/core/level.ts';
import {formatClock} from '../../../base/core/quantity.ts';
import {readingValue} from '../../../base/core/reading.ts';
import type {HostName, ServiceId} from '../../../base/core/service.ts';
import {services} from '../../../base/core/service.ts';
import type {Snapshot} from '../../../base/core/snapshot.ts';
import {readingOf} from '../../../base/core/snapshot.ts';
import type {Judgement} from '../../../base/core/verdict.ts';
import {uiText} from '../../../base/text/console.ts';
import {incidentText} from '../../../base/text/incidents.ts';
import {t} from '../../../base/text/phrases.ts';
import {readPublicConfig} from '../../../engine/config/public-config.ts';
import type {ClusterConfig} from '../../../engine/config/schema.ts';
import {incidentJson, reportLines} from '../../../engine/incidents/report.ts';
import type {ReportLocale} from '../../../engine/incidents/summary.ts';
import {rejudge} from '../../../engine/monitor/rejudge.ts';
import type {Recording} from '../../state/replay-player.ts';

export type Rejudged = {
  readonly moments: readonly {readonly recorded: Judgement; readonly today: Judgement}[];
  /** Oldest first. */
  readonly incidents: readonly Incident[];
  readonly alarms: number;
};

/** Throws HpchaError `bad-data` for a recording without readings. */
export function judgeRecording({head, events}: Recording, path: string): Rejudged {
  const judged = events.flatMap(({event}) =>
    event.type === 'judged' && event.snapshot !== undefined
      ? [{recorded: event.judgement, snapshot: event.snapshot}]
      : [],
  );
  const [first] = judged;
  if (first === undefined)
    throw new HpchaError({code: 'bad-data', where: path, what: t('the recording contains no readings to evaluate')});
  const config = readPublicConfig(head.config ?? JSON.stringify(inferConfig(first.recorded, first.snapshot)), path);
  const today = rejudge(
    judged.map(({snapshot}) => snapshot),
    {...config, accept: acceptedIn(judged.map(({recorded}) => recorded))},
  );
  const byMoment = today.map(({incidents = []}) => incidents);
  return {
    moments: judged.map(({recorded}, index) => ({recorded, today: today[index] ?? recorded})),
    incidents: byMoment.reduce(mergeIncidents, []).toReversed(),
    alarms: byMoment.flatMap((incidents, index) => alarmsBetween(byMoment[index - 1] ?? incidents, incidents)).length,
  };
}

/** These warnings come from the file and not from readings. An older recording cannot say what the site accepts. */
function acceptedIn(judgements: readonly Judgement[]): NonNullable<ClusterConfig['accept']> {
  const codes = new Set(judgements.flatMap(({findings}) => findings.map(({code}) => code)));
  return {
    no_home_backup: !codes.has('HomesNotBackedUp') && !codes.has('HomesNotInSnapshots'),
    no_alerts: !codes.has('NoAlertChannel'),
  };
}

/** Older recordings contain no configuration. This infers one from the first snapshot, with defaults for the rest. */
function inferConfig({cluster, vip, controllers}: Judgement, snapshot: Snapshot): object {
  const isOn = (service: ServiceId, host: HostName): boolean => {
    const reading = readingOf(snapshot, service, host);
    return reading.kind !== 'none' || reading.why === 'not-deployed';
  };
  const volume = readingValue(snapshot.shared.glusterVolume)?.volume ?? null;
  const mount = Object.values(snapshot.hosts.glusterfs).flatMap((each) => readingValue(each)?.mount?.path ?? [])[0];
  const managed = services.filter((service) => service !== 'host');
  return {
    cluster: {name: cluster},
    network: {vip: vip.address},
    nodes: {
      controllers: Object.entries(controllers).map(([hostname, {address}]) => ({
        hostname,
        ip_address: address,
        services: Object.fromEntries(managed.map((service) => [service, isOn(service, hostname)])),
      })),
    },
    redis: {
      mode: Object.values(snapshot.hosts.redis).some((each) => readingValue(each)?.sentinel === null)
        ? 'cluster'
        : 'sentinel',
    },
    storage: {
      gluster:
        volume === null
          ? {}
          : {
              volume_name: volume.name,
              replica_count: Math.max(1, volume.replicaCount - volume.arbiterCount),
              arbiter: volume.arbiterCount > 0,
              brick_path: volume.bricks[0]?.path,
              mount_point: mount,
            },
    },
  };
}

/** The sequence of overall statuses, without consecutive duplicates. */
export function verdictsOf({moments}: Rejudged, side: 'recorded' | 'today'): readonly Level[] {
  return moments.map((moment) => moment[side].level).filter((level, index, all) => level !== all[index - 1]);
}

export function rejudgedText(result: Rejudged, json: boolean, voice: ReportLocale): string {
  const transitions = result.moments
    .map(({recorded, today}) => ({at: today.at, recorded: recorded.level, today: today.level}))
    .filter(
      (transition, index, all) =>
        transition.recorded !== all[index - 1]?.recorded || transition.today !== all[index - 1]?.today,
    );
  const changes = {recorded: verdictsOf(result, 'recorded').length - 1, today: verdictsOf(result, 'today').length - 1};
  if (json) {
    const verdicts = transitions.map((transition) => ({...transition, at: new Date(transition.at).toISOString()}));
    return `${JSON.stringify({schema: 1, changes, alarms: result.alarms, verdicts, incidents: result.incidents.map(incidentJson)})}\n`;
  }
  const level = (name: Level): string => uiText(voice.language, `level.${name}`);
  const lines = transitions.map(({at, recorded, today}) => {
    const verdict =
      recorded === today
        ? level(today)
        : incidentText(voice.language, 'differs', {today: level(today), recorded: level(recorded)});
    return `${formatClock(at, voice.zoneOffsetMinutes)}  ${verdict}`;
  });
  const reports = result.incidents.flatMap((incident) => ['', ...reportLines(incident, voice)]);
  return `${[...lines, ...reports, '', incidentText(voice.language, 'changes', {...changes, alarms: result.alarms})].join('\n')}\n`;
}
