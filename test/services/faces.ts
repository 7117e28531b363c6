// Prints the status, console, plans and sudoers file for controllers on which only `lmstat` responds.

import {allPhases, planSetup} from '../../src/actions/setup.ts';
import {planStop} from '../../src/actions/stop.ts';
import type {ReadCommand} from '../../src/base/core/read-command.ts';
import {collect} from '../../src/engine/monitor/collect.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {statusJson} from '../../src/engine/monitor/status-json.ts';
import {sudoersFor} from '../../src/probes/catalogue.ts';
import {statusProbes} from '../../src/probes/services.ts';
import {planText} from '../../src/terminal/cli/run/plan-text.ts';
import {statusOutput} from '../../src/terminal/cli/status.ts';
import {makeStyle} from '../../src/views/kit/style.ts';
import {screenText} from '../../src/views/screen-text.ts';
import {bareSnapshot, configOf, planOf} from '../actions/support/cluster.ts';
import {buildState} from '../state/builders/state.ts';

const config = configOf();
const read = async ({argv}: ReadCommand) =>
  argv[0] === 'lmstat' ? {stdout: '42'} : Promise.reject(new Error('silent'));
const transport = {connection: (host: string) => ({reader: {host, read, readAll: async () => []}})} as never;
const probes = statusProbes.filter((id) => id !== 'reach');
const snapshot = await collect(probes, {config, transport, now: Date.now}, new AbortController().signal);
const judgement = judge({snapshot, config, history: []});
const context = {snapshot: bareSnapshot(config), config, overrides: []};

process.stdout.write(
  JSON.stringify({
    status: statusOutput({judgement, snapshot}, {config, env: {}} as never, {}),
    json: JSON.parse(statusJson(judgement)),
    console: screenText(
      {...buildState(), judgement, now: judgement.at},
      makeStyle({theme: 'mono', glyphs: 'ascii', language: 'en'}),
    ),
    setup: planText(planOf(planSetup({...context, input: allPhases})), 'en'),
    stop: planText(planOf(planStop({...context, input: {}})), 'en'),
    sudoers: sudoersFor(config, 'watcher'),
  }),
);
