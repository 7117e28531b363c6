// The record that holds everything about one finding code, and its builders. The records are in the `*.findings.ts`
// files, beside the judges and actions that raise them (CONTRIBUTING.md#add-a-finding).

import type {Evidence} from './finding.ts';
import type {FindingLevel} from './level.ts';
import type {Language, Message, Params} from './message.ts';
import type {IfSamePlaceholders, Placeholders} from './message-catalogue.ts';
import type {HostName, ServiceId} from './service.ts';
import type {PerHostProbe} from './snapshot.ts';
import type {UserActivity, UserCheckName} from './user-checks.ts';

type Parts = readonly [what: string, advice: string];

export type FindingRecord<Code = string, Input = never> = Message & {
  /**
   * A refusal stops an operation before it changes anything, a notice accompanies a plan or a run, and a drill result
   * appears in a drill report. A record without a kind is a finding of `status`.
   */
  readonly kind?: 'refusal' | 'notice' | 'drill';
  /** Set by the builders below, for a message that also says what to do. */
  readonly parts?: Readonly<Record<Language, Parts>>;
  /** The values of placeholders that a finding lacks if an earlier version has stored it. */
  readonly defaults?: Params;
  /** When it is raised. The reference reads the severities from here: "Warning if …", and before a colon in Korean. */
  readonly rule?: Message;
  /**
   * What to do, in Markdown, unless the message says so. The diagnosis may withhold a repair command, so the sentences
   * that name one are in `remedy`, and those that hold in every state of the cluster in `check`.
   */
  readonly advice?: Message | {readonly check?: Message; readonly remedy: Message};
  /** For a refusal that `--override` accepts. One about a host must be overridden for that host, as `CODE:HOST`. */
  readonly override?: {readonly scope: 'host' | 'cluster'; readonly risk: Message};
  /** The ID of the configuration weakness that it reports (docs/development/services.md#posture-lints). */
  readonly lint?: `L${number}`;
  /** Without relations, the finding is an incident of its own. */
  readonly incident?: Relations<Code>;
  /** Raises the finding, if the judge of its service does not. See src/probes/conditions.ts. */
  readonly when?: Condition<Input>;
};

export type Relations<Code = string> = {
  /** The service itself has failed on a controller. Of several such findings, the lowest rank names the incident. */
  readonly cause?: {readonly of: ServiceId; readonly rank: number};
  /** The service is unavailable everywhere. */
  readonly outageOf?: ServiceId;
  /** A failure of these services causes it on the same controller. */
  readonly follows?: readonly ServiceId[];
  /** A failure of these services causes it on any controller, or for the cluster. */
  readonly followsAnywhere?: readonly ServiceId[];
  /** A probe sees it while one of these user checks fails. */
  readonly followsChecks?: readonly UserCheckName[];
  readonly followsMajorityLoss?: true;
  /** The less specific codes that describe the same fault. */
  readonly symptoms?: readonly Code[];
  /**
   * It appears during an automatic failover, and is at most a warning for this long: about twice what the drills
   * measure (docs/development/measurements.md). After that it gets its own severity back and is reported separately.
   */
  readonly graceSeconds?: number;
  /** Clients may be blocked, as in an outage, so a summary names the service as failing over. */
  readonly interrupts?: true;
  /** A part of a service does not work, so no summary says that all services are available. */
  readonly degrades?: true;
  /** Users cannot do this, although the user checks may pass. */
  readonly blocks?: readonly UserActivity[];
  /** The user checks pass, although one server returns other data than the rest. */
  readonly impairs?: UserActivity;
  /** It compares several readings of this probe, so it is held back until all of them are newer than itself. */
  readonly confirmedBy?: PerHostProbe;
  /** It is `info` after one sample, and more severe if a second sample confirms it. */
  readonly needsSecondSample?: true;
  /** Starting a stopped service repairs it, which is also possible while a controller is down. */
  readonly stopped?: true;
  /** The service confirms that it has lost its quorum. */
  readonly noQuorum?: true;
  /** One controller or its service does not respond. */
  readonly unresponsive?: true;
};

export type Occurrence<Values = Params> = {
  readonly level: FindingLevel;
  readonly params: Values;
  readonly evidence?: Evidence;
  readonly remedy?: string;
};

export type Condition<Input, Values = Params> = {
  readonly service: ServiceId;
  readonly occurrences: (input: Input) => readonly (Occurrence<Values> & {readonly where: HostName | 'cluster'})[];
};

type NoOtherKeys<Given, Known> = Record<Exclude<keyof Given, keyof Known>, never>;

type Checked<Given extends FindingRecord> = IfSamePlaceholders<Given['en'], Given['ko'], Given> &
  NoOtherKeys<Given, FindingRecord> & {
    readonly incident?: NoOtherKeys<Given['incident'], Relations>;
    readonly when?: Condition<never, Record<Exclude<Placeholders<Given['en']>, 'host'>, unknown>>;
  };

/** Returns the records unchanged. The compiler rejects an unknown field, and placeholders that do not match. */
export function defineFindings<const Table extends Readonly<Record<string, FindingRecord>>>(
  table: Table & {readonly [Code in keyof Table]: Checked<Table[Code]>},
): Table {
  return table;
}

/** The program prints the two parts as one text. The reference prints them separately. */
type InParts = Omit<FindingRecord, Language> & Readonly<Record<Language, Parts>>;
type Joined<Given extends Parts> = `${Given[0]} ${Given[1]}`;
/** Keeps the literal types of the texts, from which the compiler reads their placeholders. */
type Advised<Given extends InParts> = Omit<Given, Language> & {
  readonly en: Joined<Given['en']>;
  readonly ko: Joined<Given['ko']>;
  readonly parts: Readonly<Record<Language, Parts>>;
};

export function withAdvice<const Given extends InParts>({en, ko, ...rest}: Given): Advised<Given> {
  return {...rest, en: join<Given['en']>(en), ko: join<Given['ko']>(ko), parts: {en, ko}};
}

export function refusal<const Given extends InParts>(given: Given): Advised<Given> & {readonly kind: 'refusal'} {
  return {...withAdvice(given), kind: 'refusal'};
}

export function notice<const Given extends InParts>(given: Given): Advised<Given> & {readonly kind: 'notice'} {
  return {...withAdvice(given), kind: 'notice'};
}

function join<Given extends Parts>(parts: Given): Joined<Given> {
  return `${parts[0]} ${parts[1]}`;
}
