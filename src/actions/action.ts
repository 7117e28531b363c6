// What an action and a phase are: pure functions from a snapshot and the configuration to a plan, or to a refusal that may be overridden.

import {hostOf, hostsOf} from '../config/order.ts';
import type {ClusterConfig} from '../config/schema.ts';
import {HpchaError} from '../core/error.ts';
import type {Finding, FindingArgs, FindingCode, FindingLevel} from '../core/finding.ts';
import type {Text} from '../core/message.ts';
import type {PlanResult, Stage, Step} from '../core/plan.ts';
import type {Reading} from '../core/reading.ts';
import type {PastOperation, RunProgress} from '../core/run-event.ts';
import type {HostName, ServiceId} from '../core/service.ts';
import {expandHosts, foldHosts} from '../core/slurm-conf.ts';
import type {ProbeId, Snapshot} from '../core/snapshot.ts';
import {t} from '../text/phrases.ts';

export type ActionContext<Input> = {
  readonly snapshot: Snapshot;
  readonly config: ClusterConfig;
  readonly input: Input;
  /** `CODE` or `CODE:HOST`, as given by --override. */
  readonly overrides: readonly string[];
  /** The run that the input names, as its journal tells it; only for an action that is about one. */
  readonly run?: RunProgress;
  /** Its Runner has ended or is gone: a journal without an end will never have one. */
  readonly runIsOver?: boolean;
  /** What was done to this cluster lately, by anybody, oldest first; absent: nobody asked. */
  readonly past?: readonly PastOperation[];
};

export type Action<Input> = {
  readonly id: string;
  /** Readings that must be fresh (at most 10 s old) before it is asked. */
  readonly needs: readonly ProbeId[];
  plan(context: ActionContext<Input>): PlanResult;
};

// What a phase is: its number and name, and a pure function that adds its stages and steps to the plan of a setup.

/** The part of a plan that one phase contributes. A refusal stops the whole plan before anything is touched. */
export type PhasePart =
  | {
      readonly kind: 'part';
      readonly stages: readonly Stage[];
      readonly steps: readonly Step[];
      readonly notes: readonly Finding[];
      readonly decidedBy: Readonly<Record<string, string | number | boolean>>;
    }
  | {readonly kind: 'refusal'; readonly findings: readonly Finding[]};

export type Phase = {
  readonly number: 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7;
  /** `glusterfs`; the log on the controllers is `phase1_glusterfs.log`. */
  readonly name: string;
  readonly title: {readonly en: string; readonly ko: string};
  plan(snapshot: Snapshot, config: ClusterConfig): PhasePart;
};

/** Controllers on which that service could not be read. While there is one, no refusal may say that "nobody" has or does something. */
export function unasked(snapshot: Snapshot, service: ServiceId): readonly Finding[] {
  return Object.entries<Reading<unknown>>(snapshot.hosts[service]).flatMap(([where, reading]): readonly Finding[] =>
    reading.kind === 'lost'
      ? [{code: 'ReadingLost', level: 'unknown', where, service, params: {service, error: reading.error.what}}]
      : [],
  );
}

export function wrongInput(action: string, what: Text, hint?: Text): HpchaError {
  return new HpchaError({code: 'usage', where: action, what, ...(hint === undefined ? {} : {hint})});
}

export function textOf(action: string, field: string, value: unknown): string {
  if (typeof value === 'string' && value.trim() !== '') return value.trim();
  throw wrongInput(action, t('--{flag} is required', {flag: field}));
}

/** The names of a list such as `node[01-08],gpu1`. HpchaError `usage` where the file lacks one. */
export function knownHosts(config: ClusterConfig, list: string, action: string): readonly HostName[] {
  const names = expandHosts(list);
  const unknown = names.length === 0 ? list : names.find((name) => hostOf(config, name) === undefined);
  if (unknown === undefined) return names;
  throw wrongInput(
    action,
    t('the configuration has no host "{host}"', {host: unknown}),
    t('one of: {names}', {names: foldHosts(hostsOf(config).map(({hostname}) => hostname))}),
  );
}

export type Make = <Code extends FindingCode>(
  service: ServiceId,
  code: Code,
  level: FindingLevel,
  ...params: FindingArgs<Code>
) => Finding;

/** `abrupt`: it fails; `orderly`: it is taken out step by step, so that its masters are moved while a majority still decides. */
export type DrainKind = 'abrupt' | 'orderly';

/** How one controller leaves a service for a while, and comes back. */
export type Drain = {
  /** What its parting would do to the service. */
  effects(snapshot: Snapshot, config: ClusterConfig, host: HostName, make: Make, drain: DrainKind): readonly Finding[];
  readonly out?: DrainWay;
  readonly back?: DrainWay;
};

type DrainWay = {
  readonly stages: readonly Stage[];
  steps(on: HostName, config: ClusterConfig, snapshot: Snapshot): readonly Step[];
  /** Said before anybody confirms. */
  notes?(on: HostName, config: ClusterConfig, snapshot: Snapshot): readonly Finding[];
};
