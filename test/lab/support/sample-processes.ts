// Reads every process's arguments and environment 20 times a second and keeps each distinct text: node sample-processes.ts OUT

import {readdirSync, readFileSync, writeFileSync} from 'node:fs';

const [, , outPath] = process.argv;
if (outPath === undefined) throw new Error('usage: sample-processes.ts OUT');

const seen = new Set<string>();
/** For how many samples in a row each process had nothing new. */
const quiet = new Map<string, number>();
const samplesPerSecond = 20;
const gaps: number[] = [];
let last = performance.now();
const limit = 200_000;

function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // The process ended between the listing and the reading; there is nothing of it left to see.
    return '';
  }
}

const timer = setInterval(() => {
  const now = performance.now();
  gaps.push(now - last);
  last = now;
  const pids = new Set(readdirSync('/proc'));
  // Numbers are used again.
  for (const pid of quiet.keys()) if (!pids.has(pid)) quiet.delete(pid);
  for (const pid of pids) {
    if (!/^\d+$/.test(pid) || seen.size > limit) continue;
    const known = quiet.get(pid) ?? 0;
    // Secrets would be handed to a process when it starts: one that has been the same for a second is read once a second.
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
