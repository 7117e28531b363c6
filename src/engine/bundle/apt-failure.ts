// Finds the root cause in the output of a failed apt or dpkg command, and suggests a fix.

import type {Text} from '../../base/core/message.ts';
import {t} from '../../base/text/phrases.ts';

/** The first match wins, so causes precede their effects: an unreadable repository explains an unknown package. */
const causes: readonly (readonly [RegExp, Text])[] = [
  [/No space left|enough free space/i, t('free disk space (df -h /, apt-get clean), then run the command again')],
  [
    /^E: (Could not get lock|Unable to acquire the dpkg)/,
    t('another package manager is running; wait for it to finish, then run the command again'),
  ],
  [/^[EW]: .*is not valid yet/, t('correct the clock of the host, then run the command again')],
  [
    /NO_PUBKEY|EXPKEYSIG|Missing key|is not signed/,
    t("install the current signing key of that repository, such as the distribution's archive keyring"),
  ],
  [
    /(Could not resolve|Temporary failure resolving) '|^[EW]: Failed to fetch|does not have a Release file/,
    t(
      'check the package repositories (/etc/apt/sources.list.d) and the network; for offline hosts, use hpcha-tui bundle',
    ),
  ],
  [
    /^E: (Unable to locate package|Package .* has no installation candidate)/,
    t(
      'add a repository that provides the package (on Ubuntu: add-apt-repository universe); for offline hosts, use hpcha-tui bundle',
    ),
  ],
  [
    / (Depends|PreDepends|Breaks|Conflicts): |^E: it would remove/,
    t('installed packages conflict with the repository: check apt-mark showhold, or create the bundle again'),
  ],
  [/^dpkg: error|subprocess returned error/, t('see /var/log/apt/term.log on that host')],
];

/** `what` has at most three lines, and is identical on hosts that fail for the same reason. */
export function aptFailure(output: string): {readonly what: Text; readonly hint: Text} {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  const [pattern, hint] = causes.find(([each]) => lines.some((line) => each.test(line))) ?? [
    /^E: /,
    t('see /var/log/apt/term.log on that host'),
  ];
  const relevantLines = [
    ...new Set(
      lines
        .filter((line) => pattern.test(line))
        .map((line) => line.trim().replace(/ \[IP: .*|\. It is held by process.*/, '')),
    ),
  ];
  const unknown = relevantLines.flatMap(
    (line) => /^E: (?:Unable to locate package |Package ')([^\s']+)/.exec(line)?.[1] ?? [],
  );
  if (unknown.length > 0)
    return {what: t('the package repositories do not provide {names}', {names: unknown.join(', ')}), hint};
  return {what: (relevantLines.length > 0 ? relevantLines.slice(0, 3) : lines.slice(-3)).join('\n'), hint};
}
