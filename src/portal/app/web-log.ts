// The log of a web service: one JSON object per line on stdout, which goes to the systemd journal. Secrets print as
// •••.

export type LogLevel = 'info' | 'warning' | 'error';
export type LogFields = Readonly<Record<string, unknown>>;
export type WebLog = (level: LogLevel, event: string, fields?: LogFields) => void;

/** Longer lines are truncated, because a backend's error may contain its whole input. */
const maxLineLength = 8192;

export function makeWebLog(
  write: (line: string) => void,
  about: {readonly service: string; readonly node: string; readonly now: () => number},
): WebLog {
  return (level, event, fields = {}) => {
    const at = new Date(about.now()).toISOString();
    const line = JSON.stringify({at, level, service: about.service, node: about.node, event, ...fields});
    write(line.length <= maxLineLength ? `${line}\n` : `${shortened(line, {at, level, event})}\n`);
  };
}

function shortened(line: string, head: LogFields): string {
  return JSON.stringify({...head, shortened: line.slice(0, maxLineLength / 2)});
}

/** The loggable parts of an error: its message and its stack, but never the objects attached to it. */
export function errorFields(thrown: unknown): LogFields {
  if (!(thrown instanceof Error)) return {error: String(thrown)};
  const cause = thrown.cause instanceof Error ? {cause: thrown.cause.message} : {};
  return {error: thrown.message, ...cause, stack: thrown.stack?.split('\n').slice(1, 8).join('\n')};
}
