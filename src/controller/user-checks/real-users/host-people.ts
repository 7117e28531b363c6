// Parses what programs/health/people.sh prints on one host.

export type HostAccount = {
  readonly name: string;
  /** UID:GID. */
  readonly ids: string;
  readonly home: string;
  readonly shell: string;
  readonly isShellMissing: boolean;
  readonly isExpired: boolean;
};

export type SshdLine = {readonly pid: string; readonly text: string};

export type HostPeople = {
  readonly accounts: ReadonlyMap<string, HostAccount>;
  /** The accounts are incomplete then. */
  readonly hasTimedOut: boolean;
  readonly sshd: readonly SshdLine[];
};

/** Returns undefined if the output is incomplete, because a missing line would count as an unknown user. */
export function parseHostPeople(text: string): HostPeople | undefined {
  if (!text.endsWith('\nend\n') && text !== 'end\n') return undefined;
  const rows = text.split('\n').map((line) => line.split('\t'));
  const valuesOf = (kind: string) => rows.filter(([first]) => first === kind).map((row) => row.slice(1));
  const [expired, missingShells] = ['expired', 'no-shell'].map((kind) => new Set(valuesOf(kind).flat()));
  const accounts = valuesOf('account').map(([name = '', ids = '', home = '', shell = '']) => {
    const flags = {isShellMissing: missingShells?.has(shell) === true, isExpired: expired?.has(name) === true};
    return [name, {name, ids, home, shell, ...flags}] as const;
  });
  const sshd = valuesOf('sshd').flatMap(([line = '']) => {
    const [, pid, message] = /^\S+ [\w-]+\[(\d+)\]: (.*)/.exec(line) ?? [];
    return pid === undefined || message === undefined ? [] : {pid, text: message};
  });
  return {accounts: new Map(accounts), hasTimedOut: valuesOf('timeout').length > 0, sshd};
}

export function refusesLogins({shell}: HostAccount): boolean {
  return /\/(nologin|false)$/.test(shell);
}
