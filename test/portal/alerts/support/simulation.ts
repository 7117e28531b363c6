// Three controllers with a notifier each and one mail server, on a simulated clock that advances in seconds.

import type {Finding} from '../../../../src/base/core/finding.ts';
import type {Incident} from '../../../../src/base/core/incident.ts';
import {IncidentTracker} from '../../../../src/engine/incidents/tracker.ts';
import type {Alert, Delivery} from '../../../../src/portal/alerts/alert.ts';
import {Notifier} from '../../../../src/portal/alerts/notifier.ts';
import {configOf} from '../../../actions/support/cluster.ts';
import {recordedCluster, withoutAnswer} from '../../../support/recorded-cluster.ts';

const well = await recordedCluster();
const outage = withoutAnswer(well, 'server3', 20_000);
const judgement = new IncidentTracker(well.config).follow(outage.judgement, outage.snapshot);

export const hosts = ['server1', 'server2', 'server3'];

/** From the first second up to, but not including, the last. */
export type Period = readonly [from: number, until: number];

export function during(second: number, ...periods: readonly Period[]): boolean {
  return periods.some(([from, until]) => second >= from && second < until);
}

/** A failed controller, or with `cause` another fault on it. */
export function incident(where: string, since: number, level: 'warning' | 'critical', cause?: Finding): Incident {
  const model = judgement.incidents?.[0];
  if (model === undefined) throw new Error('the recorded cluster has no incident');
  const kind = cause === undefined ? 'controller' : 'finding';
  return {
    ...model,
    id: where,
    kind,
    cause: cause ?? {...model.cause, where},
    since: since * 1000,
    level,
    confirmed: true,
  };
}

export type Scene = {
  readonly seconds: number;
  readonly alerts?: object;
  /** What a controller sees. It also sees each peer that it cannot reach as failed. */
  readonly incidents?: (second: number) => readonly Incident[];
  readonly findings?: (second: number) => readonly Finding[];
  readonly off?: Readonly<Record<string, readonly Period[]>>;
  /** A controller that is cut off reaches neither its peers nor the mail server. */
  readonly cut?: Readonly<Record<string, readonly Period[]>>;
  readonly mailDown?: readonly Period[];
  readonly confirmsAfterSeconds?: number;
  readonly silenced?: readonly Period[];
  /** Replaces the response of a mail server that is up. */
  readonly respond?: (channel: number, second: number, recipients?: readonly string[]) => Delivery;
  readonly eachSecond?: (second: number, running: ReadonlyMap<string, Notifier>) => void;
};

export type Arrival = Alert & {readonly second: number; readonly channel: number};

export async function simulate(scene: Scene): Promise<{arrived: Arrival[]; attempts: (Alert & {second: number})[]}> {
  const config = configOf(3, {alerts: {channels: [{type: 'email'}], ...scene.alerts}});
  const arrived: Arrival[] = [];
  const attempts: (Alert & {second: number})[] = [];
  const running = new Map<string, Notifier>();
  const disks = new Map<string, string>();
  const confirmations = new Map<number, (() => void)[]>();
  let second = 0;
  const isCut = (host: string): boolean => during(second, ...(scene.cut?.[host] ?? []));
  const boot = (node: string): Notifier =>
    new Notifier({
      config,
      node,
      now: () => second * 1000,
      zoneOffsetMinutes: () => 0,
      isSilenced: () => during(second, ...(scene.silenced ?? [])),
      failed: () => undefined,
      destinations: (config.alerts?.channels ?? []).map((_, index) => String(index)),
      stored: JSON.parse(disks.get(node) ?? '[]'),
      store: (entries) => void disks.set(node, JSON.stringify(entries)),
      send: async (channel, alert, recipients) => {
        attempts.push({...alert, second});
        if (isCut(node) || during(second, ...(scene.mailDown ?? []))) throw new Error('connection refused');
        const delivery = scene.respond?.(channel, second, recipients) ?? {};
        arrived.push({...alert, second, channel});
        const at = second + (scene.confirmsAfterSeconds ?? 0);
        await new Promise<void>((resolve) => confirmations.set(at, [...(confirmations.get(at) ?? []), resolve]));
        return delivery;
      },
    });
  for (; second < scene.seconds; second += 1) {
    for (const host of hosts)
      if (during(second, ...(scene.off?.[host] ?? []))) running.delete(host);
      else if (!running.has(host)) running.set(host, boot(host));
    // A peer fetches what was offered a second ago, as the real polls do at worst.
    const offers = new Map([...running].map(([host, each]) => [host, JSON.stringify(each.offer())]));
    for (const [node, notifier] of running) {
      const reached = hosts.filter((host) => host === node || (running.has(host) && !isCut(host) && !isCut(node)));
      for (const host of reached) if (host !== node) notifier.hear(host, JSON.parse(offers.get(host) ?? '{}'));
      const failed = hosts
        .filter((host) => !reached.includes(host))
        .map((host) => {
          const periods = [scene.off?.[host], scene.cut?.[host], scene.cut?.[node]].flatMap((each) => each ?? []);
          return incident(host, periods.find((period) => during(second, period))?.[0] ?? second, 'warning');
        });
      const incidents = [...failed, ...(scene.incidents?.(second) ?? [])];
      notifier.follow({...well.judgement, incidents, findings: scene.findings?.(second) ?? []}, reached);
    }
    for (const confirm of confirmations.get(second) ?? []) confirm();
    await new Promise(setImmediate);
    scene.eachSecond?.(second, running);
  }
  return {arrived, attempts};
}
