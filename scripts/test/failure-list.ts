// Lists the failures at the end of a run, because CI shows only the end of a long output.

export type Failure = {readonly place: string; readonly message: string};

const maxFailures = 12;
const maxLinesPerFailure = 5;
const maxLineLength = 240;

const isFrameOfLibrary = (line: string): boolean => /^\s*at .*(node_modules\/|node:|<anonymous>)/.test(line);

function excerpt(message: string): string {
  return message
    .split('\n')
    .filter((line) => line.trim() !== '' && !isFrameOfLibrary(line))
    .slice(0, maxLinesPerFailure)
    .map((line) => `    ${line.trim().slice(0, maxLineLength)}\n`)
    .join('');
}

/** Returns an empty string if nothing failed. */
export function failureList(label: string, failures: readonly Failure[]): string {
  const listed = failures.slice(0, maxFailures).map(({place, message}) => `\n${label}: ${place}\n${excerpt(message)}`);
  const unlisted = failures.length - listed.length;
  return listed.join('') + (unlisted > 0 ? `\n${label}: ${unlisted} more, see above\n` : '');
}
