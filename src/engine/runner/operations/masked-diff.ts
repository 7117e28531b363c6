// Builds a unified diff of a managed file that reveals neither a new secret nor the one that it replaces.

import {createTwoFilesPatch} from 'diff';
import {type Content, maskContent, secretsIn} from '../../../base/core/secret.ts';

/** The maximum number of lines in one diff. Further lines are only counted. */
const maxDiffLines = 400;

/**
 * Matches `key = value` and `key value` if the key suggests a secret. The value is then masked, whoever wrote the file.
 */
const secretSettingPattern =
  /^(\s*[#;]?\s*[\w.-]*(?:pass(?:word|wd|phrase)?|secret|token|auth|credential|api_?key|private_?key)[\w.-]*\s*[:=\s]\s*)(\S.*)$/i;

/**
 * The unified diff from the existing content, which is null for a new file, to the desired content. If the new content
 * has secrets, old lines that it does not contain are hidden completely. An old password is as sensitive as the new
 * one, and its value is unknown here.
 */
export function maskedDiff(path: string, before: string | null, after: Content): string {
  const next = maskContent(after);
  const previous = before === null ? '' : maskOld(before, after, next);
  if (before !== null && previous === next) return `${path}: only a secret value changes (•••)\n`;
  const patch = createTwoFilesPatch(before === null ? '/dev/null' : path, path, previous, next, '', '', {context: 2});
  return truncatePatch(patch);
}

/** The same diff for content without secret references. */
export function plainDiff(path: string, before: string | null, after: string): string {
  return maskedDiff(path, before, [after]);
}

function maskOld(before: string, after: Content, next: string): string {
  const wanted = next.split('\n');
  const wantedLines = new Set(wanted);
  const secretLines = wanted.filter((line) => line.includes('•••')).map(secretLinePattern);
  const hasSecrets = secretsIn(after).length > 0;
  return before
    .split('\n')
    .map((line) => {
      if (wantedLines.has(line)) return line;
      const same = secretLines.find((secretLine) => secretLine.pattern.test(line));
      if (same !== undefined) return same.line;
      return hasSecrets ? '••• (hidden: this file contains secrets)' : maskValue(line);
    })
    .join('\n');
}

function secretLinePattern(line: string): {readonly line: string; readonly pattern: RegExp} {
  const literal = line.split('•••').map((part) => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return {line, pattern: new RegExp(`^${literal.join('.*')}$`)};
}

function maskValue(line: string): string {
  return line.replace(secretSettingPattern, (_all, name: string) => `${name}•••`);
}

function truncatePatch(patch: string): string {
  const lines = patch.split('\n').filter((line) => !/^(=+$|Index: )/.test(line));
  if (lines.length <= maxDiffLines) return lines.join('\n');
  return [...lines.slice(0, maxDiffLines), `… ${lines.length - maxDiffLines} more lines`].join('\n');
}
