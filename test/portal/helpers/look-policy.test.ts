// The look helper is root: it answers the words of the catalogue and nothing that resembles them.

import {describe, expect, it} from 'vitest';
import {publicConfigText, readPublicConfig} from '../../../src/engine/config/public-config.ts';
import {resolveConfig} from '../../../src/engine/config/resolve.ts';
import {clusterSchema} from '../../../src/engine/config/schema.ts';
import {readPolicy} from '../../../src/portal/helpers/probes/read-policy.ts';
import {allReadCommands} from '../../../src/probes/catalogue.ts';
import {galeraStatusQuery} from '../../../src/probes/mariadb/commands.ts';
import {grepTargets} from '../../../src/probes/option-files.ts';
import {slurmConfCommand} from '../../../src/probes/slurm/commands.ts';
import {unitShowCommand} from '../../../src/probes/units.ts';

const config = readPublicConfig(
  publicConfigText(
    resolveConfig(
      clusterSchema.parse({
        cluster: {name: 'c1'},
        nodes: {controllers: [{hostname: 'server1', ip_address: '10.0.0.1'}]},
        network: {vip: '10.0.0.100'},
      }),
      {},
    ),
  ),
);
const policy = readPolicy(config);

describe('the look helper', () => {
  it('answers every look of the catalogue but the password of the monitoring account', () => {
    const looks = allReadCommands(config);
    const refused = looks.filter(({argv}) => {
      try {
        policy.look([...argv]);
        return false;
      } catch {
        return true;
      }
    });
    expect(refused.map(({name}) => name)).toEqual(['monitor-secret']);
  });

  it('takes units of the catalogue together, and no other unit with them', () => {
    expect(policy.look([...unitShowCommand('units', ['mariadb.service', 'redis-server.service']).argv]).name).toBe(
      'units',
    );
    const foreign = unitShowCommand('units', ['mariadb.service', '--all']).argv;
    expect(() => policy.look([...foreign])).toThrow(/not an allowed read command/);
  });

  it.each([
    [['cat', '/etc/shadow']],
    [['sh', '-c', 'id']],
    [['cat', '/etc/hpcha/secrets/monitor']],
    [['journalctl', '--vacuum-size=1']],
    [['ip', '-o', 'monitor', 'address', 'link', 'x']],
  ] as const)('refuses %j', (argv) => {
    expect(() => policy.look([...argv])).toThrow(/not an allowed read command/);
  });

  it('refuses a word more than the catalogue has', () => {
    const [first] = allReadCommands(config);
    expect(first).toBeDefined();
    expect(() => policy.look([...(first?.argv ?? ['x']), 'more'])).toThrow(/not an allowed read command/);
  });

  it('lets only the queries of the probes through, as root of the database would read everything', () => {
    expect(() => policy.query(galeraStatusQuery)).not.toThrow();
    expect(() => policy.query('SELECT * FROM auth_db.users')).toThrow(/not an allowed read command/);
    expect(() => policy.redis(6379, ['INFO'])).not.toThrow();
    expect(() => policy.redis(6379, ['GET', 'hpcha:web:session:x'])).toThrow(/not an allowed read command/);
    expect(() => policy.redis(6379, ['CONFIG', 'GET', 'requirepass'])).toThrow(/not an allowed read command/);
    expect(() => policy.redis(3306, ['INFO'])).toThrow(/not an allowed read command/);
  });
});

it('lets the live view read what slurm.conf includes, and no other file', () => {
  const slurm = {
    ...config.slurm,
    include: ['/home/a/our qos.conf'],
    cluster_name: 'Old',
    lines: ['Include nodes.conf', 'Include %c.conf'],
  };
  const read = (path: string) => readPolicy({...config, slurm}).look(slurmConfCommand(slurm, grepTargets(path)).argv);
  for (const name of ['site-our_qos.conf', 'nodes.conf', 'old.conf'])
    expect(read(`/etc/slurm/${name}`).argv).toContain(`/etc/slurm/${name}`);
  expect(() => read('/etc/slurm/slurmdbd.conf')).toThrow();
});

it('lets the live view follow nested includes, but only those that Slurm’s own files name', () => {
  const policy = readPolicy(config);
  const read = (path: string) => policy.look(slurmConfCommand(config.slurm, grepTargets(path)).argv);
  policy.followIncludes(read('/etc/slurm/slurm.conf'), '/etc/slurm/slurm.conf:Include site/first.conf\n');
  expect(() => read('/etc/slurm/site/second.conf')).toThrow('not an allowed read command');
  policy.followIncludes(read('/etc/slurm/site/first.conf'), '/etc/slurm/site/first.conf:include second.conf\n');
  expect(read('/etc/slurm/site/second.conf').argv).toContain('/etc/slurm/site/second.conf');
  // Users can put text into the output of other commands, such as the name of a job.
  policy.followIncludes({...read('/etc/slurm/slurm.conf'), name: 'slurm-queue'}, '/job:Include /etc/shadow\n');
  expect(() => read('/etc/shadow')).toThrow('not an allowed read command');
});
