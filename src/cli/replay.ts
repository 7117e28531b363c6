// `hpcha-tui replay FILE`: an incident played in the console, on any machine, without a cluster and without rights.

import {readdir, stat} from 'node:fs/promises';
import {join} from 'node:path';
import {readPublicConfig} from '../config/public-config.ts';
import {HpchaError} from '../core/error.ts';
import type {Level} from '../core/finding.ts';
import {alarmsBetween, type Incident, withIncidents} from '../core/incident.ts';
import {formatClock} from '../core/quantity.ts';
import {type Instant, seenValue} from '../core/reading.ts';
import type {RunEvent} from '../core/run-event.ts';
import {type HostName, type ServiceId, services} from '../core/service.ts';
import {readingOf, type Snapshot} from '../core/snapshot.ts';
import type {Judgement} from '../core/verdict.ts';
import {incidentJson, reportLines, type Voice} from '../incidents/story.ts';
import {rejudge} from '../monitor/judge.ts';
import {stateDirectory} from '../runner/record/run-directory.ts';
import type {ConsoleDeps, ReplaySource, Stop} from '../state/console-deps.ts';
import type {ConsoleEvent} from '../state/console-state.ts';
import type {ReplayControl} from '../state/replay.ts';
import {type Recording, ReplayPlayer} from '../state/replay-player.ts';
import {uiText} from '../text/console.ts';
import {incidentText} from '../text/incidents.ts';
import {t} from '../text/phrases.ts';
import {completeLine, readLine} from './console/command-line.ts';
import {runConsole} from './console/run-console.ts';
import {chooseScreen, screenFlags} from './console/terminal.ts';
import type {CliIo} from './io.ts';
import {type CommandOptions, languageOf} from './options.ts';
import {readRecording, summariseRecording} from './read-recording.ts';

// The console's deps over a recording: the same console, with a player where a cluster would be. No network, no rights, no hands.

const frameMs = 250;
const seekMs = 10_000;
const slowest = 0.25;
const fastest = 64;

export type ReplayOptions = {readonly speed: number; readonly playing: boolean};

export function replayDeps(recording: Recording, options: ReplayOptions): ConsoleDeps {
  const session = new ReplaySession(recording, options);
  const nothing = async (): Promise<never> => {
    throw new HpchaError({
      code: 'refused',
      where: 'replay',
      what: t('operations are not available while a recording is replayed'),
    });
  };
  const {summary} = recording.head;
  return {
    summary,
    commandLine: {read: (line) => readLine(line, summary), complete: (line) => completeLine(line, summary)},
    // What is typed over a recording leaves nothing behind.
    memory: {keepLine: async () => undefined, keepAlert: async () => undefined},
    watch: () => () => undefined,
    recall: (probe, host) => session.recall(probe, host),
    refresh: () => undefined,
    planAction: nothing,
    listRuns: async () => session.runs(),
    attachRun: (runId, listener) => session.attachRun(runId, listener),
    operator: null,
    replay: session,
    now: () => session.now(),
  };
}

class ReplaySession implements ReplaySource {
  readonly #player: ReplayPlayer;
  #at: Instant;
  #speed: number;
  #playing: boolean;
  #dispatch: ((event: ConsoleEvent) => void) | undefined;
  #attached: {readonly runId: string; readonly listener: (event: RunEvent) => void; told: number} | undefined;
  #shownAt: Instant | undefined;

  constructor(recording: Recording, {speed, playing}: ReplayOptions) {
    this.#player = new ReplayPlayer(recording);
    this.#at = this.#player.from;
    this.#speed = clamp(speed, slowest, fastest);
    this.#playing = playing;
  }

  start(dispatch: (event: ConsoleEvent) => void): Stop {
    this.#dispatch = dispatch;
    let before = performance.now();
    const timer = setInterval(() => {
      const now = performance.now();
      const passed = now - before;
      before = now;
      if (this.#playing) this.#goTo(this.#at + passed * this.#speed);
    }, frameMs);
    // The first answers of a recording come a moment after its head: it opens with something to see.
    this.#goTo(this.#player.recording.events.find(({event}) => event.type === 'judged')?.at ?? this.#at);
    return () => {
      clearInterval(timer);
      this.#dispatch = undefined;
    };
  }

  control(control: ReplayControl): void {
    if (control === 'pause') {
      this.#playing = !this.#playing;
      // At the end there is nothing to go on with but the beginning.
      if (this.#playing && this.#at >= this.#player.until) this.#at = this.#player.from;
    }
    if (control === 'faster') this.#speed = clamp(this.#speed * 2, slowest, fastest);
    if (control === 'slower') this.#speed = clamp(this.#speed / 2, slowest, fastest);
    this.#shownAt = undefined;
    this.#goTo(this.#target(control));
  }

  now(): ReturnType<ConsoleDeps['now']> {
    return {at: this.#at, zoneOffsetMinutes: this.#player.recording.head.zoneOffsetMinutes};
  }

  runs(): Awaited<ReturnType<ConsoleDeps['listRuns']>> {
    return this.#player.world().runs ?? [];
  }

  /** What an operator opened then is kept; nothing else was ever recorded of a conversation. */
  recall(...[probe, host]: Parameters<ConsoleDeps['recall']>): ReturnType<ConsoleDeps['recall']> {
    const found = this.#player.recording.events.findLast(
      ({at, event}) =>
        at <= this.#at && event.type === 'recalled' && event.about.probe === probe && event.about.host === host,
    );
    return found?.event.type === 'recalled' ? found.event.exchanges : [];
  }

  attachRun(runId: string, listener: (event: RunEvent) => void): Stop {
    const attached = {runId, listener, told: 0};
    this.#attached = attached;
    this.#tellRun();
    return () => {
      if (this.#attached === attached) this.#attached = undefined;
    };
  }

  #target(control: ReplayControl): Instant {
    if (control === 'back') return this.#at - seekMs;
    if (control === 'forward') return this.#at + seekMs;
    if (control === 'earlier') return this.#player.neighbour(this.#at, -1) ?? this.#player.from;
    if (control === 'later') return this.#player.neighbour(this.#at, 1) ?? this.#player.until;
    return this.#at;
  }

  #goTo(at: Instant): void {
    const target = clamp(at, this.#player.from, this.#player.until);
    const rewound = target < this.#at;
    this.#at = target;
    if (target >= this.#player.until) this.#playing = false;
    const moved = this.#player.seek(target);
    const second = Math.floor(target / 1000) * 1000;
    if (!moved && second === this.#shownAt) return;
    this.#shownAt = second;
    this.#dispatch?.({
      type: 'replayed',
      view: {
        from: this.#player.from,
        until: this.#player.until,
        at: second,
        speed: this.#speed,
        playing: this.#playing,
        marks: this.#player.marks(),
      },
      world: {...this.#player.world(), now: target},
      rewound,
    });
    if (rewound && this.#attached !== undefined) this.#attached.told = 0;
    this.#tellRun();
  }

  #tellRun(): void {
    const attached = this.#attached;
    if (attached === undefined) return;
    const events = this.#player.runEvents(attached.runId);
    const unreported = events.slice(attached.told);
    attached.told = events.length;
    for (const event of unreported) attached.listener(event);
  }
}

function clamp(value: number, low: number, high: number): number {
  return Math.min(high, Math.max(low, value));
}

/** Without a terminal it tells in lines what happened. Resolves to the exit code. */
export async function runReplay(io: CliIo, options: CommandOptions, path: string): Promise<number> {
  const recording = await readRecording(path);
  const speed = typeof options['speed'] === 'number' ? options['speed'] : 1;
  const choice = chooseScreen(io.env, screenFlags(options));
  if (options['judge'] === true) {
    const voice = {language: choice.language, zoneOffsetMinutes: recording.head.zoneOffsetMinutes};
    io.stdout(rejudgedText(judgeRecording(recording, path), options.json, voice));
    return 0;
  }
  if (!io.stdoutIsTty || !io.stdinIsTty || options.json) {
    io.stdout(summariseRecording(recording, {json: options.json, language: choice.language}));
    return 0;
  }
  return runConsole({
    sites: [{deps: replayDeps(recording, {speed, playing: true})}],
    mode: 'watch-only',
    bell: false,
    choice,
    terminal: {stdin: process.stdin, stdout: process.stdout, stderr: process.stderr},
  });
}

/** The recordings that consoles left on this machine, newest first. Exit code 0, also when there is none. */
export async function listRecordings(io: CliIo, options: CommandOptions): Promise<number> {
  const root = join(stateDirectory(io.env), 'recordings');
  const entries = await readdir(root, {recursive: true, withFileTypes: true}).catch((thrown: unknown) => {
    if (thrown instanceof Error && 'code' in thrown && thrown.code === 'ENOENT') return [];
    throw thrown;
  });
  const files = entries.filter((entry) => entry.isFile() && entry.name.endsWith('.hpcha'));
  const found = await Promise.all(
    files.map(async ({parentPath, name}) => {
      const path = join(parentPath, name);
      const {size, mtimeMs} = await stat(path);
      return {path, bytes: size, until: mtimeMs};
    }),
  );
  found.sort((a, b) => b.until - a.until);
  if (options.json) {
    const recordings = found.map((one) => ({...one, until: new Date(one.until).toISOString()}));
    io.stdout(`${JSON.stringify({schema: 1, recordings})}\n`);
    return 0;
  }
  if (found.length === 0)
    io.stderr(`${t('no recordings found in {path}', {path: root})[languageOf(options, io.env)]}\n`);
  for (const {path, bytes} of found) io.stdout(`${String(Math.ceil(bytes / 1024)).padStart(6)} KiB  ${path}\n`);
  return 0;
}

// `replay FILE --judge`: the recorded readings by today's rules, and where the verdict differs from the one then.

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
  const config = readPublicConfig(head.config ?? JSON.stringify(configBehind(first.recorded, first.snapshot)), path);
  const today = rejudge(
    judged.map(({snapshot}) => snapshot),
    config,
  );
  const byMoment = today.map(({incidents = []}) => incidents);
  return {
    moments: judged.map(({recorded}, index) => ({recorded, today: today[index] ?? recorded})),
    incidents: byMoment.reduce(withIncidents, []).toReversed(),
    alarms: byMoment.flatMap((incidents, index) => alarmsBetween(byMoment[index - 1] ?? incidents, incidents)).length,
  };
}

/** Older recordings have no configuration: what their first moment shows of it, and defaults for the rest. */
function configBehind({cluster, vip, controllers}: Judgement, snapshot: Snapshot): object {
  const isOn = (service: ServiceId, host: HostName): boolean => {
    const reading = readingOf(snapshot, service, host);
    return reading.kind !== 'none' || reading.why === 'not-deployed';
  };
  const volume = seenValue(snapshot.shared.glusterVolume)?.volume ?? null;
  const mount = Object.values(snapshot.hosts.glusterfs).flatMap((each) => seenValue(each)?.mount?.path ?? [])[0];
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
      mode: Object.values(snapshot.hosts.redis).some((each) => seenValue(each)?.sentinel === null)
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

/** The verdicts one after another, each once for as long as it stood. */
export function verdictsOf({moments}: Rejudged, side: 'recorded' | 'today'): readonly Level[] {
  return moments.map((moment) => moment[side].level).filter((level, index, all) => level !== all[index - 1]);
}

function rejudgedText(result: Rejudged, json: boolean, voice: Voice): string {
  const turns = result.moments
    .map(({recorded, today}) => ({at: today.at, recorded: recorded.level, today: today.level}))
    .filter((turn, index, all) => turn.recorded !== all[index - 1]?.recorded || turn.today !== all[index - 1]?.today);
  const changes = {recorded: verdictsOf(result, 'recorded').length - 1, today: verdictsOf(result, 'today').length - 1};
  if (json) {
    const verdicts = turns.map((turn) => ({...turn, at: new Date(turn.at).toISOString()}));
    return `${JSON.stringify({schema: 1, changes, alarms: result.alarms, verdicts, incidents: result.incidents.map(incidentJson)})}\n`;
  }
  const level = (name: Level): string => uiText(voice.language, `level.${name}`);
  const lines = turns.map(({at, recorded, today}) => {
    const verdict =
      recorded === today
        ? level(today)
        : incidentText(voice.language, 'differs', {today: level(today), recorded: level(recorded)});
    return `${formatClock(at, voice.zoneOffsetMinutes)}  ${verdict}`;
  });
  const reports = result.incidents.flatMap((incident) => ['', ...reportLines(incident, voice)]);
  return `${[...lines, ...reports, '', incidentText(voice.language, 'changes', {...changes, alarms: result.alarms})].join('\n')}\n`;
}
