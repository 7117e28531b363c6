// `replay`: plays a recording in the console, or lists the recordings. It needs neither a cluster nor privileges.

import {readdir, stat} from 'node:fs/promises';
import {join} from 'node:path';
import {systemCode} from '../../base/core/system-code.ts';
import {t} from '../../base/text/phrases.ts';
import {stateDirectory} from '../../engine/runner/record/run-directory.ts';
import {runConsole} from './console/run-console.ts';
import {chooseScreen, screenFlags} from './console/terminal.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {readRecording} from './read-recording.ts';
import {judgeRecording, rejudgedText} from './replay/rejudge.ts';
import {replayDeps} from './replay/replay-session.ts';
import {summariseRecording} from './replay/summary.ts';

/** Without a terminal, prints the events as text instead of playing them. Resolves to the exit code. */
export async function runReplay(io: CliIo, options: CommandOptions, path: string): Promise<number> {
  const recording = await readRecording(path);
  const speed = typeof options['speed'] === 'number' ? options['speed'] : 1;
  const choice = chooseScreen(io.env, screenFlags(options));
  if (options['judge'] === true) {
    const voice = {language: choice.language, zoneOffsetMinutes: recording.head.zoneOffsetMinutes};
    io.stdout(rejudgedText(judgeRecording(recording, path), options.json, voice));
    return 0;
  }
  if (!io.stdoutIsTty || !io.stdinIsTty || options.json) {
    io.stdout(summariseRecording(recording, {json: options.json, language: choice.language}));
    return 0;
  }
  return runConsole({
    sites: [{deps: replayDeps(recording, {speed, playing: true})}],
    mode: 'watch-only',
    bell: false,
    choice,
    terminal: {stdin: process.stdin, stdout: process.stdout, stderr: process.stderr},
  });
}

/** Lists the recordings on this host, newest first. The exit code is 0 even if there are none. */
export async function listRecordings(io: CliIo, options: CommandOptions): Promise<number> {
  const root = join(stateDirectory(io.env), 'recordings');
  const entries = await readdir(root, {recursive: true, withFileTypes: true}).catch((thrown: unknown) => {
    if (systemCode(thrown) === 'ENOENT') return [];
    throw thrown;
  });
  const files = entries.filter((entry) => entry.isFile() && entry.name.endsWith('.hpcha'));
  const found = await Promise.all(
    files.map(async ({parentPath, name}) => {
      const path = join(parentPath, name);
      const {size, mtimeMs} = await stat(path);
      return {path, bytes: size, until: mtimeMs};
    }),
  );
  found.sort((a, b) => b.until - a.until);
  if (options.json) {
    const recordings = found.map((one) => ({...one, until: new Date(one.until).toISOString()}));
    io.stdout(`${JSON.stringify({schema: 1, recordings})}\n`);
    return 0;
  }
  if (found.length === 0)
    io.stderr(`${t('no recordings found in {path}', {path: root})[languageOf(options, io.env)]}\n`);
  for (const {path, bytes} of found) io.stdout(`${String(Math.ceil(bytes / 1024)).padStart(6)} KiB  ${path}\n`);
  return 0;
}
