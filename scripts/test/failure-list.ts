// Lists the failures at the end of a run, because CI shows only the end of a long output.

export type Failure = {readonly place: string; readonly message: string};

const maxFailures = 12;
const maxExcerpts = 3;
const firstLines = 3;
const lastLines = 12;
const maxLineLength = 240;

const isFrameOfLibrary = (line: string): boolean => /^\s*at .*(node_modules\/|node:|<anonymous>)/.test(line);

/** A message often quotes the output of a run, in which only the lines about the failed step matter. */
const isProgressOfRun = (line: string): boolean => /^(✔|──) /.test(line);

/** An assertion states its cause at the start, and a command at the end. */
function excerpt(message: string): string {
  const lines = message
    .split('\n')
    .filter((line) => line.trim() !== '' && !isFrameOfLibrary(line) && !isProgressOfRun(line));
  const isShort = lines.length <= firstLines + lastLines;
  return (isShort ? lines : [...lines.slice(0, firstLines), '…', ...lines.slice(-lastLines)])
    .map((line) => `    ${line.trim().slice(0, maxLineLength)}\n`)
    .join('');
}

/** Returns an empty string if nothing failed. Later failures often follow from the first, so they get only a title. */
export function failureList(label: string, failures: readonly Failure[]): string {
  const listed = failures
    .slice(0, maxFailures)
    .map(({place, message}, index) => `\n${label}: ${place}\n${index < maxExcerpts ? excerpt(message) : ''}`);
  const unlisted = failures.length - listed.length;
  return listed.join('') + (unlisted > 0 ? `\n${label}: ${unlisted} more, see above\n` : '');
}
