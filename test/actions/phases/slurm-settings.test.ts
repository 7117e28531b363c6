// Phase 4: the default memory of a job, the validation of a site's settings, and the order of limits on GPUs.

import {describe, expect, it} from 'vitest';
import {slurmPhase} from '../../../src/actions/slurm/deploy.ts';
import {bareSnapshot, configOf, seen, withReadings} from '../support/cluster.ts';
import {controller} from '../support/healthy.ts';
import {fileOn, partOf} from '../support/parts.ts';

const {controllers} = configOf().nodes;
const node = (number: number, more: object) => ({hostname: `n${number}`, ip_address: `10.0.0.20${number}`, ...more});

function plan(slurm: object, nodes = [node(1, {cpus: 16, memory: 64000})], files = {}, readings = {}) {
  const config = configOf(3, {slurm: {db_password: 'p', ...slurm}, nodes: {controllers, compute_nodes: nodes}});
  const siteFiles = Object.fromEntries(Object.entries(files).map(([path, text]) => [path, {text}]));
  return partOf(slurmPhase.plan({...withReadings(bareSnapshot(config), 'slurm', readings), siteFiles}, config));
}

describe('DefMemPerCPU', () => {
  const setting = (...given: Parameters<typeof plan>) =>
    fileOn(plan(...given).steps, 'server1', '/etc/slurm/slurm.conf').match(/^DefMemPerCPU=.*/gm);

  it('lets a job use all CPUs of the node that has the least memory per CPU', () => {
    const nodes = [
      node(1, {cpus: 16, memory: 64000}),
      node(2, {cpus: 64, memory: 130001, options: {MemSpecLimit: 2000}}),
    ];
    expect(setting({}, nodes)).toEqual(['DefMemPerCPU=2000']);
  });

  it.each([
    [['NodeName=small[1-2] CPUs=8 RealMemory=800']],
    [
      [
        'NodeName=DEFAULT RealMemory=1700 MemSpecLimit=100',
        'NodeName=small Sockets=2 CoresPerSocket=4 ThreadsPerCore=2',
      ],
    ],
    [['NodeName=small Boards=2 SocketsPerBoard=2 CoresPerSocket=2 RealMemory=800']],
  ])('also fits the nodes of slurm.lines: %j', (lines) => {
    expect(setting({lines})).toEqual(['DefMemPerCPU=100']);
  });

  it("is the site's own value if there is one", () => {
    expect(setting({options: {DefMemPerCPU: 100}})).toEqual(['DefMemPerCPU=100']);
  });

  it.each([
    {options: {DefMemPerCPU: ''}},
    {options: {defmempernode: 500}},
    {options: {MaxMemPerCPU: 500}},
    {options: {SelectTypeParameters: 'CR_Core'}},
    {lines: ['NodeName=unsized CPUs=8']},
    {lines: ['Include /etc/slurm/own.conf']},
    {include: ['/site/memory.conf']},
  ])('is not written with %j', (slurm) => {
    expect(setting(slurm, undefined, {'/site/memory.conf': 'DefMemPerNode=900'})).toBeNull();
  });

  it('is announced only to a cluster that runs without a default', () => {
    const codes = (readings: object) => plan({}, undefined, {}, readings).notes.map(({code}) => code);
    const running = controller();
    expect(codes({server1: seen(running)})).toContain('SlurmDefaultMemoryAdded');
    expect(codes({server1: seen({...running, conf: {...running.conf, hasDefaultMemory: true}})})).toEqual([]);
    expect(codes({})).toEqual([]);
  });
});

it.each([
  ['job_submit.lua', {job_submit: '/site/job_submit.lua'}, '-- mine'],
  ['cgroup.conf', {cgroup: {ConstrainCore: 'yes'}, process_tracking: 'cgroup'}, 'ConstrainCore=yes'],
])('validates %s before any host gets it, also if the site has no other setting', (name, slurm, text) => {
  const {stages, steps} = plan(slurm, undefined, {'/site/job_submit.lua': '-- mine'});
  expect(fileOn(steps, 'server1', `/etc/slurm/${name}`)).toContain(text);
  const uses = stages
    .flatMap(({id}) => steps.filter(({stage}) => stage === id))
    .filter(({operation}) => JSON.stringify(operation).includes(text));
  expect(uses[0].operation.kind).toBe('verify');
});

it('gives the scratch slurmctld the new files, but no accounting and no program of the site', () => {
  const slurm = {
    job_submit: '/site/job_submit.lua',
    options: {SuspendProgram: '/bin/off', AccountingStorageEnforce: 'qos'},
    partitions: [{name: 'long', nodes: ['n1'], qos: 'high'}],
  };
  const {stages, steps} = plan(slurm, undefined, {'/site/job_submit.lua': '-- mine'});
  const {stage, operation} = steps.filter(({stage}) => stage === 'slurm-try').at(-1);
  expect(stages[0].id).toBe(stage);
  expect(operation.act.stdin).toMatch(/\nPartitionName=long Nodes=n1\n.*#hpcha-file cgroup.conf\n.*\.lua\n-- mine\n$/s);
  expect(operation.act.stdin).not.toMatch(/Suspend|Accounting|QOS|server1/);
});

it('creates a QOS before slurmctld starts, but limits its GPUs only after slurmctld has registered them', () => {
  const {stages, steps} = plan({qos: {gpu: {GrpTRES: 'gres/gpu=2'}, low: {Priority: 1}}});
  const changes = steps.flatMap(({stage, operation: {argv = []}}) =>
    argv.includes('qos')
      ? `${stage} ${argv
          .slice(argv.indexOf('qos') + 1)
          .join(' ')
          .trim()}`
      : [],
  );
  expect(changes).toEqual([
    'slurm-cluster gpu',
    'slurm-cluster low  Priority=1',
    'slurm-limits gpu  GrpTRES=gres/gpu=2 Flags+=DenyOnLimit',
  ]);
  const order = stages.map(({id}) => id);
  expect(order.indexOf('slurm-limits')).toBeGreaterThan(order.indexOf('slurm-restart'));
});
