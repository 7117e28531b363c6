// The table of licences, and the settings and services that phase 4 makes of the keys for licences and mail.

import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {slurmPhase} from '../../src/actions/slurm/deploy.ts';
import {qosSettings} from '../../src/actions/slurm/job-policy.ts';
import {seatsIn} from '../../src/base/core/slurm/licenses.ts';
import {tableRecords} from '../../src/base/text/table-cells.ts';
import {checkLicenses} from '../../src/engine/config/check-licenses.ts';
import {readWorkload} from '../../src/engine/workload/read-workload.ts';
import {bareSnapshot, configOf} from '../actions/support/cluster.ts';
import {fileOn, filesOf, partOf} from '../actions/support/parts.ts';
import {fakeControllers, formatted} from './fake-controllers.ts';

const licenses = {lsdyna: {count: 8, command: ['/opt/seats']}, matlab: {count: 2}};
const configWith = (slurm: object, more = {}) => configOf(3, {slurm: {db_password: 'p', ...slurm}, ...more});

it('shows who holds and who waits for a licence, the seats outside Slurm, and a failing command', async () => {
  const jobs = [
    {JobArrayID: '1', UserName: 'kim', State: 'RUNNING', Licenses: 'lsdyna:2,lsdyna_x:5'},
    {JobArrayID: '2', UserName: 'kim', State: 'RUNNING', Licenses: 'lsdyna'},
    {JobArrayID: '3_[1-3]', UserName: 'lee', State: 'PENDING', Licenses: 'lsdyna:4'},
    {JobArrayID: '4', UserName: 'park', State: 'RUNNING', Licenses: '(null)'},
  ];
  const {source} = fakeControllers(
    (host, line) => {
      if (line.endsWith('licenses')) return 'LicenseName=lsdyna Total=8 Used=3 Free=5 Reserved=4 Remote=no\n';
      if (line.endsWith('reservation')) return 'ReservationName=hpcha-outside-lsdyna Licenses=lsdyna:4 State=ACTIVE\n';
      if (line.startsWith('grep')) return host === 'server2' ? '/run/hpcha-licenses/lsdyna:no server\n' : '';
      return formatted(line, jobs);
    },
    {down: ['server1']},
  );
  const query = {kind: 'table', topic: 'licenses'} as const;
  const {table} = await readWorkload({...source, config: configWith({licenses})}, query, new AbortController().signal);
  expect(tableRecords(table)).toEqual([
    {name: 'lsdyna', total: 8, used: 3, outside: 4, free: 1, users: ['kim:3'], waiting: ['lee:12']},
  ]);
  expect(table.problems.map(String)).toEqual([expect.stringMatching(/lsdyna .*server2.*no server/)]);
});

it('counts the seats of exactly one licence in any request', () => {
  const item = fc.tuple(fc.constantFrom('a', 'ab', 'a@db', 'ba'), fc.nat(99));
  fc.assert(
    fc.property(fc.array(item), (items) => {
      const expected = items.reduce((sum, [name, count]) => sum + (name === 'a' ? count : 0), 0);
      expect(seatsIn(items.map((each) => each.join(':')).join(), 'a')).toBe(expected);
    }),
    {seed: 40},
  );
});

describe('phase 4', () => {
  const stepsOf = (config) => partOf(slurmPhase.plan(bareSnapshot(config), config)).steps;
  const settings = (config, pattern: RegExp) =>
    fileOn(stepsOf(config), 'server1', '/etc/slurm/slurm.conf').match(pattern);
  const channel = {type: 'email', to: 'admin@example.org', smtp_host: 'mail', user: 'hpc', password: 'smtp-secret'};
  const alerts = {channels: [{type: 'command', command: ['/bin/true']}, channel]};

  it("defines the licences, and adds them to the site's own list of recorded resources", () => {
    const config = configWith({licenses, options: {accountingstoragetres: 'gres/fpga'}});
    expect(settings(config, /^(Licenses|AccountingStorageTRES)=.*/gim)).toEqual([
      'Licenses=lsdyna:8,matlab:2',
      'AccountingStorageTRES=gres/fpga,license/lsdyna,license/matlab',
    ]);
  });

  it.each([
    [{}, ['EnforcePartLimits=ANY']],
    [{lines: ['EnforcePartLimits=NO']}, ['EnforcePartLimits=NO']],
    [{options: {EnforcePartLimits: ''}}, null],
  ])('with %j has %j', (slurm, expected) => expect(settings(configWith(slurm), /^EnforcePart.*/gm)).toEqual(expected));

  it('lets a QOS with limits refuse jobs, unless the site has set its flags', () => {
    const qos = {short: {MaxWall: 10}, high: {Priority: 1}, own: {MaxWall: 10, Flags: 'NoDecay'}};
    const denying = (slurm: object) =>
      [...qosSettings(configWith(slurm).slurm)].filter(([, each]) => 'Flags+' in each).map(([name]) => name);
    expect(denying({qos})).toEqual(['short']);
    expect(denying({accounts: {physics: {limits: {MaxWall: 10}}}})).toEqual(['normal']);
  });

  it('gives the SMTP password only to a file that root alone can read', () => {
    const config = configWith({}, {alerts});
    const holders = stepsOf(config)
      .flatMap(filesOf)
      .filter(({content}) => /alerts\.1|smtp-secret/.test(JSON.stringify(content)));
    expect(holders).toMatchObject(Array(3).fill({path: '/etc/hpcha-job-mail/password', mode: '0600', owner: 'root'}));
    expect(settings(config, /^MailProg.*/gm)).toEqual(['MailProg=/usr/local/lib/hpcha/job-mail']);
  });

  it("leaves the mail to the site's own MailProg", () => {
    const config = configWith({options: {MailProg: '/opt/mail'}}, {alerts});
    expect(settings(config, /^MailProg.*/gm)).toEqual(['MailProg=/opt/mail']);
    expect(JSON.stringify(stepsOf(config))).not.toContain('alerts.1');
  });
});

it.each([
  [{licenses, options: {licenses: 'ansys:1'}}, ['slurm.licenses']],
  [{licenses, prices: {license_hour: {lsdnya: 1}}}, ['slurm.prices.license_hour.lsdnya']],
  [{options: {AccountingStorageTRES: 'license/ansys@db'}, prices: {license_hour: {'ansys@db': 1}}}, []],
  [{accounting: false, prices: {cpu_hour: 1}}, ['slurm.prices']],
])('the keys %j have errors at %j', (slurm, expected) => {
  const paths: string[] = [];
  checkLicenses(configWith(slurm), (_level, path) => paths.push(path.join('.')));
  expect(paths).toEqual(expected);
});
