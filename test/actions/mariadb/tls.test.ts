// Phase 2 turns TLS on so that any two members can talk at every moment, also if the run is interrupted.

import {spawnSync} from 'node:child_process';
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {basename, join} from 'node:path';
import {describe, expect, it, onTestFinished} from 'vitest';
import {shellProgram} from '../../../src/actions/command-operations.ts';
import {planPhases} from '../../../src/actions/setup.ts';
import {maskContent} from '../../../src/base/core/secret.ts';
import {replicationSettingsFile} from '../../../src/base/core/written-files.ts';
import {lacksOptionalTls, tlsModeOf} from '../../../src/engine/cluster/galera-tls.ts';
import {bareSnapshot, codesOf, configOf, planOf, running, seen, withReadings} from '../support/cluster.ts';

const options = {
  off: 'socket.checksum = 2',
  optional: 'socket.dynamic = YES; socket.ssl = YES',
  required: 'socket.ssl = YES',
};
const withArbitrator = configOf(3, {}, [{}, {}, {mariadb: false}]);

function plan(config, modes: Record<string, string>, status = {}) {
  const readings = Object.entries(modes).map(([host, mode]) => {
    const facts = running(status);
    return [host, seen({...facts, variables: {...facts.variables, wsrep_provider_options: options[mode]}})];
  });
  const snapshot = withReadings(bareSnapshot(config), 'mariadb', Object.fromEntries(readings));
  return planPhases({snapshot, config, input: {from: 2, to: 2}, overrides: []});
}

type Member = {file: string; running: string; isMarked: boolean};

/** Applies the writes and restarts of a plan, and returns the members after each one. */
function statesDuring(config, start: Record<string, Member>): Record<string, Member>[] {
  const servers = config.nodes.controllers.filter(({services}) => services.mariadb).map(({hostname}) => hostname);
  const {stages, steps} = planOf(plan(config, Object.fromEntries(servers.map((host) => [host, start[host].running]))));
  const states = [start];
  for (const {on, operation} of stages.flatMap(({id}) => steps.filter(({stage}) => stage === id))) {
    const member = {...states.at(-1)[on]};
    if ([replicationSettingsFile, '/etc/default/garb'].includes(operation.path)) {
      const file = tlsModeOf(/"([^"]*socket[^"]*)"/.exec(maskContent(operation.content))[1]);
      member.isMarked ||= file !== member.file && operation.marks.length > 0;
      member.file = file;
    } else if (operation.kind === 'restart' && /^(mariadb|garb)/.test(operation.unit) && member.isMarked) {
      Object.assign(member, {running: member.file, isMarked: false});
    } else continue;
    states.push({...states.at(-1), [on]: member});
  }
  return states;
}

const allIn = (config, mode: string) =>
  Object.fromEntries(
    config.nodes.controllers.map(({hostname}) => [hostname, {file: mode, running: mode, isMarked: false}]),
  );

describe.each([
  ['three servers', configOf()],
  ['five servers', configOf(5)],
  ['two servers and an arbitrator', withArbitrator],
])('%s without TLS', (_name, config) => {
  it('never require TLS on one member while another lacks it, wherever the run is interrupted and repeated', () => {
    for (const interrupted of statesDuring(config, allIn(config, 'off'))) {
      const states = statesDuring(config, interrupted);
      for (const state of states) {
        // A crash makes a member run with its file.
        const modes = Object.values(state).flatMap((member) => [member.file, member.running]);
        expect(modes.includes('off') && modes.includes('required')).toBe(false);
      }
      expect(states.at(-1)).toEqual(allIn(config, 'required'));
    }
  });

  it('are not restarted again once they require TLS', () => {
    const done = allIn(config, 'required');
    for (const state of statesDuring(config, done)) expect(state).toEqual(done);
  });
});

it('a new cluster requires TLS from the start, with keys for the database accounts only', () => {
  const {steps} = planOf(plan(withArbitrator, {}));
  const issued = steps.filter(({title}) => String(title) === 'issue the certificate for Galera');
  expect(issued.map(({on, operation}) => `${on} ${operation.argv.at(-2)}`)).toEqual([
    'server1 mysql',
    'server2 mysql',
    'server3 hpcha-garb',
  ]);
  const settings = steps.filter(({operation}) => operation.path === replicationSettingsFile);
  expect(settings).toHaveLength(2);
  for (const {operation} of settings) expect(maskContent(operation.content)).toMatch(/socket\.ssl=YES.*VERIFY_CA/s);
  expect(JSON.stringify(steps)).not.toContain('socket.dynamic');
});

it.each([
  ['99-site.cnf', 'wsrep_provider_options = "gcache.size=4G"', 1],
  ['99-site.cnf', '# wsrep_provider_options = "gcache.size=4G"', 0],
  ['60-galera.cnf', 'wsrep_provider_options = "gcache.size=4G"', 0],
])('%s with the line %s makes the check of later option files exit with %i', (name, line, status) => {
  const directory = mkdtempSync(join(tmpdir(), 'hpcha-options-'));
  onTestFinished(() => rmSync(directory, {recursive: true}));
  writeFileSync(join(directory, name), `[mariadb]\n${line}\n`);
  const [shell, ...args] = shellProgram('mariadb/later-options', join(directory, basename(replicationSettingsFile)));
  expect(spawnSync(shell, args).status).toBe(status);
});

it('the only server is restarted once, by a bootstrap', () => {
  const {steps} = planOf(plan(configOf(3, {}, [{}, {mariadb: false}, {mariadb: false}]), {server1: 'off'}));
  const restarts = steps.filter(({stage}) => stage.startsWith('mariadb') && stage.endsWith('restart'));
  expect(restarts.map(({operation}) => operation.argv.at(-1))).toEqual(['galera_new_cluster']);
});

it('a running Galera that lacks socket.dynamic is refused before any change', () => {
  const refused = plan(configOf(), {server1: 'off'}, {wsrep_provider_version: '26.4.7(r6a7c4ab)'});
  expect(codesOf(refused)).toEqual(['GaleraTooOldForTls@server1']);
  expect(['4.7(r1)', '4.9(r1)', '26.4.8(r1)', '26.4.23(r1)'].map(lacksOptionalTls)).toEqual([
    true,
    false,
    false,
    false,
  ]);
});
