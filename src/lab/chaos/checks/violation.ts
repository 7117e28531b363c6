// A promise of the cluster that a campaign saw broken.

export type Violation = {
  readonly check:
    | 'lost-write'
    | 'damaged-read'
    | 'hosts-differ'
    | 'lost-job'
    | 'job-cannot-run'
    | 'running-job-killed'
    | 'job-id-reused'
    | 'job-ran-twice'
    | 'two-active'
    | 'false-ok'
    | 'no-recovery'
    | 'service-down'
    | 'not-verified';
  readonly what: string;
};

const EXAMPLES = 3;

/** One violation for all cases of a kind, or none if there is no case. */
export function violationOf(check: Violation['check'], what: string, cases: readonly string[]): readonly Violation[] {
  if (cases.length === 0) return [];
  const more = cases.length > EXAMPLES ? `; and ${cases.length - EXAMPLES} more` : '';
  return [{check, what: `${what}: ${cases.slice(0, EXAMPLES).join('; ')}${more}`}];
}

/** Data that could not be read proves nothing, so it fails the campaign under a name of its own. */
export function unreadable(what: string, {host, error}: {readonly host: string; readonly error: string}): Violation {
  return {check: 'not-verified', what: `${what} could not be read on ${host}: ${error}`};
}
