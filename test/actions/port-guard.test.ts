// The rules of the port guard, and the order in which `setup` loads them. A lab test shows their effect.

import {expect, it} from 'vitest';
import {tlsRefusals} from '../../src/actions/glusterfs/deploy-tls.ts';
import {permittedSource} from '../../src/actions/host/service-ports.ts';
import {allPhases, planSetup} from '../../src/actions/setup.ts';
import {maskContent} from '../../src/base/core/secret.ts';
import {judge} from '../../src/engine/monitor/judge.ts';
import {recordedCluster} from '../support/recorded-cluster.ts';
import {bareSnapshot, configOf} from './support/cluster.ts';
import {filesOf} from './support/parts.ts';

const network = (more) => ({network: {vip: '10.0.0.100', ...more}});

function planFor(file) {
  const config = configOf(3, file);
  return planSetup({config, snapshot: bareSnapshot(config), input: allPhases, overrides: []}).plan;
}

function written(plan, name) {
  const steps = plan.steps.flatMap((step) => filesOf(step).map((file) => ({...step, file})));
  return steps.filter(({file}) => file.path === `/etc/hpcha-${name}.nft`);
}

it('every host stamps its connections before any controller requires the stamp, also with the firewall off', () => {
  const plan = planFor(network({firewall: 'off'}));
  const places = (name) => written(plan, name).map(({stage, on}) => `${stage} ${on}`);
  expect(places('stamp')).toEqual(['server1', 'server2', 'server3', 'node001'].map((host) => `prepare ${host}`));
  expect(places('guard')).toEqual(['server1', 'server2', 'server3'].map((host) => `port-guard ${host}`));
  expect(plan.stages.slice(0, 3).map(({id}) => id)).toEqual(['preflight', 'prepare', 'port-guard']);
});

it("a compute node stamps only root's connections to Gluster", () => {
  const rules = maskContent(written(planFor({}), 'stamp').at(-1).file.content);
  expect(rules.match(/dport .* urgptr/g)).toEqual(
    ['24007', '49152-60999'].map((ports) => `dport { ${ports} } meta skuid 0 tcp urgptr`),
  );
});

it.each([
  [{}, [24007, 4568, 5003, 16379, 3306, 6818, 22], 'cluster controllers controllers - trusted cluster -'],
  [{redis: {mode: 'cluster'}}, [16379, 16380], 'controllers controllers'],
  [network({firewall: 'off'}), [24007, 4444, 3306, 6818], 'cluster controllers - -'],
])('with %j, the ports %j admit: %s', (file, ports, sources) => {
  expect(ports.map((port) => permittedSource(configOf(3, file), port) ?? '-').join(' ')).toBe(sources);
});

it('status is critical for each controller without the guard', async () => {
  const snapshot = structuredClone((await recordedCluster()).snapshot);
  snapshot.hosts.host.server2.value.portGuardMissing = true;
  const {findings} = judge({snapshot, config: configOf(), history: []});
  expect(findings.filter(({code}) => code === 'PortGuardMissing')).toMatchObject([
    {level: 'critical', where: 'server2'},
  ]);
});

it("with Gluster's TLS, each host gets a certificate, and Gluster's ports need no stamp", () => {
  const plan = planFor({storage: {gluster: {tls: true}}});
  const hosts = plan.steps.filter(({title}) => String(title) === "turn Gluster's TLS on").map(({on}) => on);
  expect(hosts).toEqual(['server1', 'server2', 'server3', 'node001']);
  expect(written(plan, 'stamp').map(({on}) => on)).not.toContain('node001');
  expect(maskContent(written(plan, 'guard')[0].file.content)).not.toMatch(/24007|49152/);
});

it.each([
  [true, ['GlusterTlsNeedsStop']],
  [false, []],
  [undefined, []],
])('tls: %s on a running volume without TLS is refused with %j', async (tls, codes) => {
  const refusals = tlsRefusals((await recordedCluster()).snapshot, configOf(3, {storage: {gluster: {tls}}}));
  expect(refusals.map(({code}) => code)).toEqual(codes);
});
