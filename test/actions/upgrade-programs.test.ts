// The programs of `upgrade` with stand-ins for sacctmgr and apt, and their place in the plans.

import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import {programText} from '../../src/assets.ts';
import type {Plan} from '../../src/base/core/plan.ts';
import {scratchHost} from '../support/scratch-host.ts';
import {planOf} from './support/cluster.ts';
import {lifecyclePlans} from './support/sample-plans.ts';
import {configWith, servingCluster} from './support/serving-cluster.ts';

describe('the accounting of --empty-queue', () => {
  /** It knows one QOS, whose fields are files. It rejects a limit on GPUs until the file `tres` lists them. */
  const sacctmgr = `
case $* in
  dump*) touch var/export/accounts.cfg ;;
  *'show tres'*) cat tres ;;
  *'show qos'*)
    format=\${!#}
    for field in $(tr , ' ' <<<"\${format#format=}"); do
      value=
      [ ! -e "qos/$field" ] || read -r value <"qos/$field"
      echo "$value"
    done | paste -sd '|' ;;
  *'modify qos'*)
    if [[ $* == *gres/gpu* ]] && ! grep -q gpu tres; then echo 'no TRES id found for gres/gpu'; exit 1; fi
    printf '%s\\n' "$@" >>modified ;;
esac`;

  function exported(settings: Readonly<Record<string, string>>) {
    const fields = Object.entries({Name: 'high', name: 'high', ...settings});
    const host = scratchHost(
      // slurmctld registers the GPUs while the program waits.
      {sacctmgr, sacct: 'echo JobID', date: 'echo 0', sleep: "echo 'gres|gpu' >>tres"},
      {'/tres': 'cpu|\n', ...Object.fromEntries(fields.map(([field, value]) => [`/qos/${field}`, `${value}\n`]))},
    );
    const accounting = (verb: string) =>
      host.run(programText('upgrade/accounting.sh'), verb, `${host.root}/var/export`, 'test', 'none');
    expect(accounting('export')).toMatchObject({status: 0, stderr: ''});
    return {...host, accounting};
  }

  it('imports a limit on GPUs only after slurmctld has registered them', () => {
    const {accounting, read} = exported({GrpTRES: 'gres/gpu=4'});
    expect(accounting('import')).toMatchObject({status: 0, stderr: ''});
    expect(read('/modified')).toContain('GrpTRES=gres/gpu=4\n');
  });

  it.each([
    ['GraceTime', '1-01:01:01', '90061'],
    ['PreemptExemptTime', '00:10:00', '00:10:00'],
    ['MaxJobsAccruePU', '2', '2'],
    ['UsageThreshold', '0.250000', '0.250000'],
  ])('imports the %s %s as %s', (field, printed, imported) => {
    const {accounting, read} = exported({Priority: '10', [field]: printed});
    accounting('import');
    expect(read('/modified')).toContain(`${field}=${imported}\n`);
  });

  it('drops the database only after it has been dumped', () => {
    const {accounting, read, write} = exported({});
    write('/statements', '');
    write('/bin/mariadb', `#!/bin/sh\necho "$2" >>../../statements\n`, 0o755);
    write('/bin/mariadb-dump', '#!/bin/sh\necho No space left on device >&2; exit 5\n', 0o755);
    expect([accounting('empty').status, read('/statements')]).toEqual([5, '']);
    write('/bin/mariadb-dump', '#!/bin/sh\necho rows\n', 0o755);
    expect([accounting('empty').status, read('/var/export/slurm_acct_db.sql')]).toEqual([0, 'rows\n']);
    expect(read('/statements')).toContain('DROP DATABASE');
  });

  it('reports a setting that differs from the export', () => {
    const {accounting, write} = exported({GraceTime: '00:02:00'});
    expect(accounting('compare').status).toBe(0);
    write('/qos/GraceTime', '00:00:00\n');
    expect(accounting('compare')).toMatchObject({status: 1, stderr: expect.stringContaining('high|GraceTime=120')});
  });
});

describe('an NVIDIA driver that is in use', () => {
  it('is held with its kernel if the upgrade would replace it, and is released afterwards', () => {
    const {run, read} = scratchHost(
      {
        'apt-get': "echo 'Inst nvidia-driver-libs [1] (2)'",
        'dpkg-query': "printf 'ii  %s\\n' linux-image-amd64 nvidia-driver-libs site-tool",
        'apt-mark': 'echo "$*" >>marks',
      },
      {'/dev/nvidiactl': '', '/marks': ''},
    );
    for (const verb of ['hold', 'release']) expect(run(programText('upgrade/gpu-driver.sh'), verb).status).toBe(0);
    expect(read('/marks')).toBe(
      'hold linux-image-amd64 nvidia-driver-libs\nunhold linux-image-amd64 nvidia-driver-libs\n',
    );
  });

  const upgradeStepsOn = (host: string, {steps}: Plan) =>
    steps.flatMap(({on, operation}) => {
      if (on !== host) return [];
      if (operation.kind === 'package' && operation.upgrade) return ['upgrade'];
      return operation.kind === 'exec' && operation.argv.includes('hpcha-upgrade-gpu-driver')
        ? [operation.argv.at(-1)]
        : [];
    });

  it('is held while a controller is upgraded', () => {
    const plan = lifecyclePlans['upgrade, the first controller']();
    const host = plan.steps.find(({stage}) => stage === 'upgrade-packages')?.on ?? '';
    expect(upgradeStepsOn(host, plan)).toEqual(['hold', 'upgrade', 'release']);
  });

  it('is held while a compute node is upgraded', () => {
    const snapshot = servingCluster({underWay: ['returned']});
    const plan = planOf(plannerOf('upgrade').plan({config: configWith(3), snapshot, input: {}, overrides: []}));
    expect(upgradeStepsOn('node001', plan)).toEqual(['hold', 'upgrade', 'release']);
  });
});

describe('a release upgrade', () => {
  it('installs new recommendations, unlike an upgrade within a release', () => {
    const recommends = ({steps}: Plan) =>
      new Set(
        steps.flatMap(({operation}) =>
          operation.kind === 'package' && operation.upgrade ? [operation.recommends === true] : [],
        ),
      );
    expect(recommends(lifecyclePlans['upgrade --to, installation']())).toEqual(new Set([true]));
    expect(recommends(lifecyclePlans['upgrade, the first controller']())).toEqual(new Set([false]));
  });

  it('to Debian 12 adds non-free-firmware where non-free is used', () => {
    const {run, read} = scratchHost(
      {'apt-get': ''},
      {
        '/etc/os-release': 'ID=debian\nVERSION_CODENAME=bullseye\n',
        '/etc/apt/sources.list': 'deb file:/a bullseye main non-free\ndeb file:/b bullseye main\n',
      },
    );
    expect(run(programText('upgrade/sources.sh'), 'switch', 'bullseye', 'bookworm').status).toBe(0);
    expect(read('/etc/apt/sources.list')).toBe(
      'deb file:/a bookworm main non-free non-free-firmware\ndeb file:/b bookworm main\n',
    );
  });
});

describe('the partitions that a failed release upgrade has closed', () => {
  const reopens = ({title}: Plan['steps'][number]) => String(title).includes('reopen the partitions');

  it('are reopened by the next start on the same host, also after a second attempt, and only once', () => {
    const closing = lifecyclePlans['upgrade --to, installation']().steps.findLast(
      ({stage}) => stage === 'upgrade-queue',
    );
    const input = {from: 4, to: 4};
    const start = plannerOf('phases').plan({config: configWith(3), snapshot: servingCluster(), input, overrides: []});
    const {on, operation} = planOf(start).steps.find(reopens);
    const host = scratchHost(
      {sinfo: 'cat open', squeue: '', scontrol: 'echo "$2 $3" >>calls; echo "cpu down" >open'},
      {open: 'cpu up\nold down\n', 'var/lib/hpcha/.keep': ''},
    );
    const run = ([, , program, , ...args]: readonly string[]) => host.run(program, ...args).status;
    expect([run(operation.unless.argv), run(closing.operation.argv), run(closing.operation.argv)]).toEqual([0, 0, 0]);
    expect([run(operation.unless.argv), run(operation.argv), run(operation.unless.argv)]).toEqual([1, 0, 0]);
    expect(host.read('calls')).toMatch(/^PartitionName=cpu State=\w+\nPartitionName=cpu State=UP\n$/);
    expect(on).toBe(closing.on);
  });
});
