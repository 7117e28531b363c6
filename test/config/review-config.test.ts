// Configuration errors are reported with their line and key.

import {describe, expect, it} from 'vitest';
import {templateText} from '../../src/assets.ts';
import {reviewConfig} from '../../src/engine/config/load.ts';
import {secretValues} from '../../src/engine/config/public-config.ts';
import {referenceEnvironment, referenceSample} from './reference-sample.ts';

const template = templateText('config/my_multihead_cluster.yaml');
/** With its own secrets, as `config init` writes it. */
const example = template.replaceAll('change-me', 'p-own');

function errorsOf(text: string, env: Record<string, string> = {}) {
  return reviewConfig('c.yaml', text, env).messages.filter((message) => message.level === 'error');
}

function find(text: string, key: string) {
  return errorsOf(text).find((message) => message.key === key);
}

describe('the example that `config init` writes', () => {
  it('is valid without any change and warns of nothing', () => {
    const {messages, config} = reviewConfig('c.yaml', example, {});
    expect(messages).toEqual([]);
    expect(config?.nodes.controllers.map((controller) => controller.priority)).toEqual([100, 90, 80]);
  });

  it('gets a warning that names the keys whose secrets are still public', () => {
    const {messages} = reviewConfig('c.yaml', template, {
      DB_ROOT_PASSWORD: 'mine',
      REDIS_PASSWORD: 'your_redis_password',
    });
    expect(messages).toMatchObject([{level: 'warning', key: 'environment'}]);
    expect(messages[0]?.what?.toString()).toMatch(
      /: database.auth_password, .*redis.password, web.session_secret, web.jwt_secret/,
    );
  });

  it('yields its secrets as secrets that print as •••', () => {
    const {config} = reviewConfig('c.yaml', example, {});
    if (config === undefined) throw new Error('the example must be valid');
    const values = secretValues(config);
    expect([...values.keys()]).toContain('slurm.db_password');
    expect(values.get('redis.password')?.reveal()).toBe('p-own');
    expect(JSON.stringify(config)).not.toContain('p-own');
  });

  it('lets the real environment win over the environment section', () => {
    const {config} = reviewConfig('c.yaml', example, {REDIS_PASSWORD: 'from-outside', DB_SLURM_PASSWORD: 'also'});
    expect(config?.redis.password?.reveal()).toBe('from-outside');
    expect(config?.slurm.db_password?.reveal()).toBe('also');
  });
});

describe('a controller without web services beside others that have them', () => {
  const off = (more: string) =>
    example.replace('ip_address: 192.168.1.103\n', `ip_address: 192.168.1.103\n      services: {web: false${more}}\n`);

  it('gets a warning if it can hold the VIP', () => {
    const [warning, ...rest] = reviewConfig('c.yaml', off(''), {}).messages;
    expect(rest).toEqual([]);
    expect(warning).toMatchObject({
      level: 'warning',
      what: expect.stringMatching(/^server3 can hold the VIP/),
    });
  });

  it('is reported at its position in the file, whatever its priority', () => {
    const [warning] = reviewConfig('c.yaml', off('').replace('priority: 80', 'priority: 120'), {}).messages;
    expect(warning?.key).toBe('nodes.controllers[2].services.web');
  });

  it('gets no warning if it cannot hold the VIP, or if no controller has web services', () => {
    expect(reviewConfig('c.yaml', off(', keepalived: false'), {}).messages).toEqual([]);
    const none = example
      .replace('web: true', 'web: false')
      .replaceAll(/(ip_address: 192\.168\.1\.10[23]\n)/g, '$1      services: {web: false}\n');
    expect(reviewConfig('c.yaml', none, {}).messages).toEqual([]);
  });
});

describe('the reference README', () => {
  it('has a sample that is rejected for undefined variables and three replicas on two controllers', () => {
    const errors = errorsOf(referenceSample);
    for (const name of ['DB_ROOT_PASSWORD', 'REDIS_PASSWORD', 'SESSION_SECRET', 'JWT_SECRET']) {
      expect(
        errors.some((message) => message.what.toString().includes(`variable ${name}`)),
        name,
      ).toBe(true);
    }
    expect(
      errors.some(
        (message) => message.what.toString().includes('DB_SLURM') || message.hint?.toString()?.includes('DB_SLURM'),
      ),
    ).toBe(true);
    const replicas = errors.find((message) => message.key === 'storage.gluster.replica_count');
    expect(replicas).toMatchObject({
      line: 54,
      what: '3 bricks require 3 controllers with glusterfs, but the configuration has 2',
    });
  });

  it('names the nearest defined variable when its environment section is added', () => {
    const errors = errorsOf(`${referenceEnvironment}\n${referenceSample}`);
    const jwt = errors.find((message) => message.key === 'web.jwt_secret');
    expect(jwt?.hint?.toString()).toContain('JWT_SECRET_KEY');
    expect(errors.some((message) => message.what.toString().includes('variable REDIS_PASSWORD'))).toBe(false);
  });

  it('only warns about a variable of a service that is switched off', () => {
    const text = `${referenceEnvironment}\n${referenceSample}`.replaceAll('web: true', 'web: false');
    const {messages} = reviewConfig('c.yaml', text, {DB_ROOT_PASSWORD: 'x'});
    expect(messages.find((message) => message.key === 'web.jwt_secret')?.level).toBe('warning');
  });
});

describe('variables', () => {
  const written = 'DB_ROOT_PASSWORD: "p-own"';
  const valuesOf = (line: string, env: Record<string, string> = {}) => {
    const text = example
      .replace(written, () => `DB_ROOT_PASSWORD: ${line}`)
      .replace('DB_SLURM_PASSWORD: "p-own"', () => `DB_SLURM_PASSWORD: ${line}`);
    const {config, messages} = reviewConfig('c.yaml', text, env);
    expect(messages.filter(({level}) => level === 'error')).toEqual([]);
    // One variable is referenced explicitly, and the other is used as a default.
    return [config?.database.password?.reveal(), config?.slurm.db_password?.reveal()];
  };

  it.each([
    ['${VAULT_PASSWORD}', 'from-the-vault'],
    ['"a-${VAULT_PASSWORD}-b"', 'a-from-the-vault-b'],
    ['${NOT_SET:-else}', 'else'],
    ['"pa$$word"', 'pa$word'],
    ['"$$word"', '$word'],
    ['"$${X}"', '${X}'],
    ['"a$b"', 'a$b'],
    ['0123456', '0123456'],
    ['12345678901234567890', '12345678901234567890'],
    ['1.10', '1.10'],
    ['1e5', '1e5'],
    ['True', 'True'],
  ])('%s in the environment section is %s for every service', (line, value) => {
    expect(valuesOf(line, {VAULT_PASSWORD: 'from-the-vault'})).toEqual([value, value]);
  });

  it('are taken verbatim from the shell, unless they are empty', () => {
    expect(valuesOf('"mine"', {DB_ROOT_PASSWORD: 'a$$b', DB_SLURM_PASSWORD: 'a$$b'})).toEqual(['a$$b', 'a$$b']);
    expect(valuesOf('"mine"', {DB_ROOT_PASSWORD: '', DB_SLURM_PASSWORD: ''})).toEqual(['mine', 'mine']);
  });

  it.each(['$REDIS_PASSWORD', '${REDIS-PASSWORD}', '"${REDIS_PASSWORD:?not set}"', '"${A:-${B}}"', '"x${REDIS"'])(
    'such as %s are reported as malformed without being shown',
    (value) => {
      const errors = errorsOf(example.replace('password: ${REDIS_PASSWORD}', `password: ${value}`));
      expect(errors).toMatchObject([{key: 'redis.password', what: 'invalid variable reference'}]);
      expect(JSON.stringify(errors)).not.toMatch(/REDIS/);
      const inSection = errorsOf(example.replace(written, `DB_ROOT_PASSWORD: ${value}`));
      expect(inSection.map(({key}) => key)).toEqual(['environment.DB_ROOT_PASSWORD']);
      const byName = errorsOf(example.replace('DB_SLURM_PASSWORD: "p-own"', `DB_SLURM_PASSWORD: ${value}`));
      expect(byName.map(({key}) => key)).toEqual(['environment.DB_SLURM_PASSWORD']);
    },
  );

  it('that are undefined in the environment section are reported once, at their own line', () => {
    const errors = errorsOf(example.replace(written, 'DB_ROOT_PASSWORD: ${REDIS_PASSWORD}'));
    expect(errors).toMatchObject([
      {
        key: 'environment.DB_ROOT_PASSWORD',
        what: 'the variable REDIS_PASSWORD is not defined',
        hint: expect.stringContaining('export REDIS_PASSWORD'),
      },
    ]);
  });
});

describe('faults', () => {
  it('names an unknown key with line, column and the nearest known one', () => {
    expect(find(example.replace('vip_prefix: 24', 'vip_prefx: 24'), 'network.vip_prefx')).toMatchObject({
      what: 'unknown key "vip_prefx"',
      hint: expect.stringMatching(/^did you mean "vip_prefix"\? \(valid keys here: vip, /),
      column: 3,
    });
  });

  it('says what was expected of a wrong type and what was there', () => {
    const message = find(example.replace('cpus: 16', 'cpus: many'), 'nodes.compute_nodes[0].cpus');
    expect(message?.what?.toString()).toBe('expected a number, got "many"');
  });

  it('never prints the value of a password key', () => {
    const errors = errorsOf(example.replace('password: ${REDIS_PASSWORD}', 'password: [hunter2]'));
    expect(errors.length).toBeGreaterThan(0);
    expect(JSON.stringify(errors)).not.toContain('hunter2');
  });

  it('refuses two vip_owners', () => {
    const text = example.replace('ip_address: 192.168.1.102', 'ip_address: 192.168.1.102\n      vip_owner: true');
    expect(find(text, 'nodes.controllers[1].vip_owner')?.what?.toString()).toBe(
      'vip_owner is set on more than one controller: server1 and server2',
    );
  });

  it('refuses duplicate addresses and names the holder', () => {
    const text = example.replace('192.168.1.103', '192.168.1.102');
    expect(find(text, 'nodes.controllers[2].ip_address')?.what?.toString()).toBe(
      '192.168.1.102 is also the IP address of server2',
    );
  });

  it('refuses equal priorities', () => {
    expect(
      find(example.replace('priority: 80', 'priority: 90'), 'nodes.controllers[2].priority')?.what?.toString(),
    ).toContain('both have priority 90');
  });

  it('refuses a VIP that is inside no controller network', () => {
    expect(find(example.replace('vip: 192.168.1.100', 'vip: 10.0.0.1'), 'network.vip')?.what?.toString()).toBe(
      '10.0.0.1 is not in the subnet of any controller (192.168.1.0/24)',
    );
  });

  it('refuses a VIP that is the address of a host', () => {
    expect(
      find(example.replace('vip: 192.168.1.100', 'vip: 192.168.1.201'), 'network.vip')?.what?.toString(),
    ).toContain('address of node001');
  });

  it.each([
    ['# replica_count: 3', 'replica_count: 2', 'storage.gluster.replica_count'],
    ['mode: sentinel # or cluster', 'mode: ring', 'redis.mode'],
    ['nodes: ALL', 'nodes: [node01]', 'slurm.partitions[0].nodes[0]'],
  ])('refuses %s written as %s', (from, to, key) => {
    expect(find(example.replace(from, to), key)).toBeDefined();
  });

  it('removes trailing and repeated slashes from a path, and rejects /', () => {
    const mounted = (path: string) => example.replace('mount_point: /mnt/glusterfs', `mount_point: ${path}`);
    const {config} = reviewConfig('c.yaml', mounted('/mnt//shared/'), {});
    expect(config?.storage.gluster.mount_point).toBe('/mnt/shared');
    for (const path of ['/', '//', 'mnt/shared'])
      expect(find(mounted(path), 'storage.gluster.mount_point')?.what?.toString()).toContain(
        'an absolute path other than /',
      );
  });

  it('refuses a mount point that overlaps the brick path', () => {
    const mounted = (path: string) => find(example.replace('mount_point: /mnt/glusterfs', `mount_point: ${path}`), key);
    const key = 'storage.gluster.mount_point';
    for (const path of [
      '/data',
      '/data/gluster',
      '/data/gluster/data_volume/brick/',
      '/data/gluster/data_volume/brick/x',
    ])
      expect(mounted(path)?.what?.toString(), path).toContain('overlap');
    expect(mounted('/data/gluster/data')).toBeUndefined();
  });

  it('accepts replica 2 with an arbiter, and without one only with accept_replica_2', () => {
    expect(errorsOf(example.replace('# replica_count: 3', 'replica_count: 2\n    arbiter: true'))).toEqual([]);
    const accepted = example.replace('# replica_count: 3', 'replica_count: 2\n    accept_replica_2: true');
    expect(errorsOf(accepted)).toEqual([]);
    expect(reviewConfig('c.yaml', accepted, {}).messages.map((message) => message.level)).toEqual(['warning']);
  });

  it('warns about Slurm without a compute node', () => {
    const text = example.replace(/ {2}compute_nodes:[\s\S]*?\nnetwork:/, '  compute_nodes: []\nnetwork:');
    const message = reviewConfig('c.yaml', text, {}).messages.find(({key}) => key === 'nodes.compute_nodes');
    expect(message).toMatchObject({level: 'warning', what: expect.stringContaining('without a compute node')});
  });

  it('names the line of a syntax error', () => {
    expect(errorsOf('cluster:\n  name: [a\nnodes: {}\n')[0]).toMatchObject({level: 'error', file: 'c.yaml'});
  });

  it.each(['', '- a\n- b\n', 'just text'])('says that %j is no configuration', (text) => {
    expect(errorsOf(text).length).toBe(1);
  });
});
