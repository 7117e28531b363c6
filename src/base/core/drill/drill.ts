// The specification of a drill: the fault, its target, the canary streams that measure it and the expected results. A
// canary is a small client that writes to a service many times a second, and a stream is the series of its attempts.

import type {Text} from '../message.ts';
import type {HostName} from '../service.ts';

/**
 * P is safe in production during a maintenance window. W causes a brief outage and needs explicit confirmation. L is
 * for labs only.
 */
export type DrillClass = 'P' | 'W' | 'L';

/** The services that canaries can measure. */
export const canaryServices = ['keepalived', 'mariadb', 'redis', 'glusterfs', 'slurm', 'web', 'ssh'] as const;
export type CanaryService = (typeof canaryServices)[number];

/**
 * How a canary reaches its service. The console's streams use its connections to the controllers. The streams of the
 * observer on a controller connect directly.
 */
export type CanaryRoute =
  /** Connects to a closed port on the VIP. The owner's kernel refuses immediately, which proves that the VIP is up. */
  | {readonly kind: 'knock'}
  /** Sends HTTPS requests to the web services through the VIP and nginx. */
  | {readonly kind: 'web'}
  /** Exchanges keys with sshd through the VIP, without logging in. Only the console does this. */
  | {readonly kind: 'ssh'; readonly port: number}
  /** Runs INSERTs on one node's own server, through its Unix socket. */
  | {readonly kind: 'sql'; readonly host: HostName}
  /** Runs INSERTs through the VIP, as an application does. */
  | {readonly kind: 'sql-vip'}
  /** Runs SETs on the current master. */
  | {readonly kind: 'redis'}
  /** Creates one file per write through one controller's mount, and fsyncs the file and its directory. */
  | {readonly kind: 'file'; readonly host: HostName}
  /** Submits held jobs with one controller's sbatch. */
  | {readonly kind: 'job'; readonly host: HostName};

export type StreamSpec = {
  /** Unique within the drill, for example `console mariadb@server2`. */
  readonly id: string;
  readonly service: CanaryService;
  readonly vantage: 'console' | 'controller';
  readonly way: CanaryRoute;
  /** The interval between the starts of two attempts. */
  readonly periodMs: number;
  /** An attempt that takes longer has an indeterminate result. */
  readonly timeoutMs: number;
};

/**
 * A fault on one host. A script prints `injecting` immediately before the fault takes effect, and that moment is t = 0.
 */
export type Injection =
  | {readonly via: 'script'; readonly on: HostName; readonly script: string}
  | {readonly via: 'power'; readonly on: HostName};

/** Recovery times in milliseconds. null means that no prediction is possible or needed. */
export type Predictions = Readonly<Partial<Record<CanaryService, number | null>>>;

export type DrillSpec = {
  readonly drill: string;
  readonly class: DrillClass;
  readonly title: Text;
  readonly target: HostName;
  /** The controller that runs the second observer. It is never the target. */
  readonly vantage: HostName | null;
  readonly injections: readonly Injection[];
  /**
   * An idempotent shell script that undoes the fault, or '' if there is nothing to undo. The Runner or the dead-man
   * timer runs it on every host that has a scripted injection.
   */
  readonly restore: string;
  readonly streams: readonly StreamSpec[];
  /** The services that no canary measures, each with the reason for the report. */
  readonly unwatched?: Readonly<Partial<Record<CanaryService, Text>>>;
  /**
   * The cluster must be healthy for `preflightMs` first. The fault is observed for at least `observeMs` and at most
   * `mostMs`. Recovery may take up to `healMs`.
   */
  readonly waits: {
    readonly preflightMs: number;
    readonly baselineMs: number;
    readonly observeMs: number;
    readonly mostMs: number;
    readonly healMs: number;
  };
  /** The dead-man timer undoes the fault after this many seconds. */
  readonly ttlSeconds: number;
  readonly predicted: Predictions;
  /** The recovery time targets. */
  readonly aims: Predictions;
  /** The services that must not lose an acknowledged write. */
  readonly lossless: readonly CanaryService[];
  /**
   * Actions that recover the cluster where a script on one host cannot. They are planned and run under the drill's
   * lock.
   */
  readonly recover: readonly string[];
  /** The finding codes that must appear while the fault is active. */
  readonly mustSee: readonly string[];
  /** The actions that must be refused while the fault is active, as `action:host`. */
  readonly mustRefuse: readonly string[];
};

/** The states of a drill, in order. */
export const drillStates = [
  'preflight',
  'baseline',
  'armed',
  'inject',
  'observe',
  'restore',
  'heal',
  'verify',
  'reported',
] as const;
export type DrillState = (typeof drillStates)[number];

/** The drills of src/actions/drills/catalogue.ts. */
export const drillIds = [
  'D01',
  'D02',
  'D03',
  'D04',
  'D05',
  'D06',
  'D07',
  'D08',
  'D09',
  'D10',
  'D11',
  'D12',
  'D14',
  'D16',
  'D19',
  'D20',
  'D21',
  'D23',
] as const;
