// The console's bell: BEL for the terminal, and OSC 9 for desktop notifications. Neither moves the cursor.

/** The text may contain output from a controller, so control characters that could end the sequence are removed. */
export function ringOn(stdout: NodeJS.WriteStream, isStalled: () => boolean): (text: string) => void {
  return (text) => {
    if (isStalled()) return;
    const safe = text.replace(/[\x00-\x1f\x7f-\x9f]/g, ' ').slice(0, 200);
    stdout.write(`\x07\x1b]9;${safe}\x07`);
  };
}

/** The bell is disabled by --no-bell, or by HPCHA_BELL set to off, 0 or no. */
export function mayRing(flag: boolean, env: Readonly<Record<string, string | undefined>>): boolean {
  return flag && !/^(off|0|no)$/i.test(env['HPCHA_BELL'] ?? '');
}
