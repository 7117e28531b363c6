// Samples the arguments and environment of every process 20 times a second, and records each distinct text. Usage: node
// sample-processes.ts OUT

import {readdirSync, readFileSync, writeFileSync} from 'node:fs';

const [, , outPath] = process.argv;
if (outPath === undefined) throw new Error('usage: sample-processes.ts OUT');

const seen = new Set<string>();
/** The number of consecutive samples in which each process was unchanged. */
const quiet = new Map<string, number>();
const samplesPerSecond = 20;
const gaps: number[] = [];
let last = performance.now();
const limit = 200_000;

function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // The process exited after it was listed.
    return '';
  }
}

const timer = setInterval(() => {
  const now = performance.now();
  gaps.push(now - last);
  last = now;
  const pids = new Set(readdirSync('/proc'));
  // The kernel reuses process IDs.
  for (const pid of quiet.keys()) if (!pids.has(pid)) quiet.delete(pid);
  for (const pid of pids) {
    if (!/^\d+$/.test(pid) || seen.size > limit) continue;
    const known = quiet.get(pid) ?? 0;
    // A process gets secrets when it starts, so one that has been unchanged for a second is read only once a second.
    if (known >= samplesPerSecond && gaps.length % samplesPerSecond !== 0) continue;
    const texts = ['cmdline', 'environ'].map((what) => readText(`/proc/${pid}/${what}`));
    quiet.set(pid, texts.every((text) => seen.has(text)) ? known + 1 : 0);
    for (const text of texts) seen.add(text);
  }
}, 50);

function finish(): void {
  clearInterval(timer);
  gaps.sort((a, b) => a - b);
  writeFileSync(
    outPath ?? '',
    JSON.stringify({
      samples: gaps.length,
      medianGapMs: gaps[Math.floor(gaps.length / 2)] ?? 0,
      overflow: seen.size > limit,
      texts: [...seen],
    }),
    {mode: 0o600},
  );
  process.exit(0);
}
process.on('SIGTERM', finish);
process.on('SIGINT', finish);
process.stdout.write('ready\n');
