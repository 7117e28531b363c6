// The command that status names for a Galera without a Primary component makes progress, and no refusal rests on unread data.

import {describe, expect, it} from 'vitest';
import {drainEffects} from '../../../src/actions/drain-effects.ts';
import {planBootstrap} from '../../../src/actions/mariadb/bootstrap-galera.ts';
import {decideGalera} from '../../../src/actions/mariadb/deploy-decide.ts';
import {planResolveSplitBrain} from '../../../src/actions/mariadb/resolve-split-brain.ts';
import {remedyCommand} from '../../../src/base/core/remedy.ts';
import type {Snapshot} from '../../../src/base/core/snapshot.ts';
import {galeraEvidence} from '../../../src/engine/cluster/galera-bootstrap/evidence.ts';
import {judgeGalera} from '../../../src/probes/mariadb/judge.ts';
import {codesOf, configOf, lost, seen, stopped, withReadings} from '../support/cluster.ts';
import {crashed, failed, type Node, sceneOf, unseen, waiting} from './recovery-scene.ts';

const config = configOf();
const contextOf = (nodes: readonly Node[], overrides: readonly string[] = []) => ({
  snapshot: sceneOf(nodes, config),
  config,
  input: {},
  overrides,
});

/** The reachable controllers ping the others, with that result. */
function withPings(nodes: readonly Node[], answers: boolean): Snapshot {
  const snapshot = sceneOf(nodes, config);
  const hears = Object.fromEntries(
    nodes.flatMap((node, index) => (node === unseen ? [[`server${index + 1}`, answers]] : [])),
  );
  const reach = nodes.map((node, index) => [`server${index + 1}`, node === unseen ? lost('no answer') : seen({hears})]);
  return withReadings(snapshot, 'reach', Object.fromEntries(reach));
}

const judged = (snapshot: Snapshot) => judgeGalera({snapshot, config, history: []});

describe('status', () => {
  it.each<[string, readonly Node[], string, string]>([
    [
      'all wait with different views',
      [waiting('abc', 50), waiting('bc', 25), waiting('bc', 1)],
      'GaleraWaitsForPrimary',
      '',
    ],
    [
      'all wait with one view for too long',
      [waiting('abc', 90), waiting('abc', 90), waiting('abc', 90)],
      'GaleraWaitsForPrimary',
      '',
    ],
    [
      'all have just started without a view',
      [waiting('', 5), waiting('', 5), waiting('', 5)],
      'GaleraWaitsForPrimary',
      '',
    ],
    [
      'two wait for the third',
      [waiting('abc', 90), waiting('abc', 90), unseen],
      'GaleraMembersMissing',
      ' --override GaleraUnseen:server3',
    ],
    [
      'one waits with a torn saved view',
      [failed(8n), waiting('', 120), waiting('abc', 70)],
      'GaleraWaitsForPrimary',
      '',
    ],
    ['two have given up', [failed(8n), failed(9n), unseen], 'GaleraMembersMissing', ' --override GaleraUnseen:server3'],
    [
      'one is left',
      [waiting('abc', 90), unseen, unseen],
      'GaleraMembersMissing',
      ' --override GaleraUnseen:server2 --override GaleraUnseen:server3 --override GaleraBelowMajority',
    ],
  ])('is critical and names a command that is not refused when %s', (_name, nodes, code, flags) => {
    const {findings, verdict} = judged(withPings(nodes, false));
    const {level, remedy = ''} = findings.find((finding) => finding.code === code) ?? {};
    expect([level, remedyCommand(remedy)]).toEqual(['critical', `hpcha-tui bootstrap-galera${flags}`]);
    expect(verdict.controllers['server1']?.level).toBe('critical');
    expect(planBootstrap(contextOf(nodes, remedy.split(' --override ').slice(1))).kind).not.toBe('refusal');
  });

  it('offers no override for a controller that answers its peers, and does not show a waiting server as ok', () => {
    const {findings, verdict} = judged(withPings([waiting('abc', 90), waiting('abc', 90), unseen], true));
    expect(findings.filter(({where}) => where === 'cluster').map(({code}) => code)).toEqual(['GaleraUnobservable']);
    expect(verdict.controllers['server1']?.level).toBe('unknown');
  });
});

it('start sends the operator to bootstrap-galera while servers wait', () => {
  const snapshot = sceneOf([waiting('abc', 50), waiting('bc', 25), waiting('bc', 1)], config);
  expect(decideGalera(galeraEvidence(snapshot, config), 'test')).toMatchObject({
    findings: [{code: 'GaleraWaitsForPrimary', remedy: 'bootstrap-galera'}],
  });
});

describe('with no controller reachable', () => {
  const context = contextOf([unseen, unseen, unseen]);
  const onAll = (code: string) => [1, 2, 3].map((number) => `${code}@server${number}`);

  it('bootstrap-galera does not say that no node holds data', () => {
    expect(codesOf(planBootstrap(context))).toEqual(onAll('GaleraDataNotRead'));
  });

  it('resolve-split-brain does not say that there is no split', () => {
    expect(codesOf(planResolveSplitBrain(context))).toEqual(onAll('GaleraSplitUnseen'));
  });

  it('can-stop does not count unread sentinels as none', () => {
    const unread = {server1: lost('no answer'), server2: lost('no answer'), server3: lost('no answer')};
    const effects = drainEffects(withReadings(context.snapshot, 'redis', unread), config, 'server1');
    expect(effects.filter(({service}) => service === 'redis').map(({code}) => code)).toEqual(['PartServiceUnknown']);
  });
});

describe('bootstrap-galera does not suggest a new cluster', () => {
  it('when the reachable nodes are empty and another one was not read', () => {
    const empty = {facts: stopped()};
    expect(codesOf(planBootstrap(contextOf([empty, empty, unseen], ['GaleraUnseen:server3'])))).toEqual([
      'GaleraDataNotRead@server3',
    ]);
  });

  it('when no position could be recovered', () => {
    const broken: Node = {...crashed(), recovery: {recovered: {kind: 'error', why: 'disk full'}}};
    const overrides = [1, 2, 3].map((number) => `GaleraRecoveryFailed:server${number}`);
    expect(codesOf(planBootstrap(contextOf([broken, broken, broken], overrides)))).toEqual([
      'GaleraNoPosition@cluster',
    ]);
  });
});
