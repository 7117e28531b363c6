// Chooses between Redis and Valkey, and installs it. Valkey runs under the units, account and paths of Redis
// (docs/decisions/0029).

import {programText} from '../../assets.ts';
import {script} from '../../base/core/argv.ts';
import type {SurveyFacts} from '../../base/core/facts/survey.ts';
import type {Finding} from '../../base/core/finding.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {controllersWith} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {exitsZero} from '../command-operations.ts';
import {writeStep} from '../file-steps.ts';
import {packageStep} from '../package-step.ts';
import {distributionOn, surveyOf} from '../platform.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';
import {firstInstance, sentinelFile, sentinelUnit} from './instances.ts';

type RedisProgram = NonNullable<ClusterConfig['redis']['program']>;

function programAmong(packages: SurveyFacts['offered']): RedisProgram | undefined {
  return (['redis', 'valkey'] as const).find((name) => packages?.[`${name}-server`] !== undefined);
}

/**
 * All controllers get the same program. Valkey cannot read the data of Redis 7.4 or later, from a file or as a replica.
 */
function redisProgram(snapshot: Snapshot, config: ClusterConfig): RedisProgram {
  const surveys = controllersWith(config, 'redis').flatMap(({hostname}) => surveyOf(snapshot, hostname) ?? []);
  const found = [
    ...surveys.map(({packages}) => programAmong(packages)),
    ...surveys.map(({offered}) => programAmong(offered)),
  ];
  return config.redis.program ?? found.find(Boolean) ?? 'redis';
}

export function programRefusals(snapshot: Snapshot, config: ClusterConfig): readonly Finding[] {
  const wanted = redisProgram(snapshot, config);
  return controllersWith(config, 'redis').flatMap(({hostname}): readonly Finding[] => {
    const survey = surveyOf(snapshot, hostname);
    const found =
      programAmong(survey?.packages) ??
      (survey?.offered?.[`${wanted}-server`] ? wanted : programAmong(survey?.offered)) ??
      wanted;
    return found === wanted
      ? []
      : [{code: 'RedisOtherProgram', level: 'critical', where: hostname, service: 'redis', params: {found, wanted}}];
  });
}

/**
 * Installs the packages. For Valkey, it also creates the account, units and commands that the Redis packages provide.
 */
export function packageSteps(stage: string, on: HostName, snapshot: Snapshot, config: ClusterConfig): readonly Step[] {
  const program = redisProgram(snapshot, config);
  const install = packageStep(stage, on, distributionOn(snapshot, on)?.packages[program] ?? []);
  if (program === 'redis') return [install];
  const unit = (name: string, data: object): Step =>
    writeStep(stage, on, `/usr/local/lib/systemd/system/${name}`, render('redis/valkey.service', data));
  return [
    install,
    step({
      stage,
      on,
      title: t('create the account {account}', {account: 'redis'}),
      operation: {
        kind: 'user',
        name: 'redis',
        group: 'redis',
        home: firstInstance.dataDir,
        shell: '/usr/sbin/nologin',
        system: true,
      },
    }),
    step({
      stage,
      on,
      title: t('create the directory {path}', {path: '/etc/redis'}),
      operation: {kind: 'directory', path: '/etc/redis', mode: '0770', owner: 'redis', group: 'redis'},
    }),
    unit(firstInstance.unit, {role: 'server', file: firstInstance.file, runtime: 'redis'}),
    unit('redis-server@.service', {role: 'server', file: '/etc/redis/redis-%i.conf', runtime: 'redis-%i'}),
    unit(sentinelUnit, {role: 'sentinel', file: sentinelFile, runtime: 'sentinel'}),
    step({
      stage,
      on,
      title: t('link the Redis commands to Valkey'),
      operation: {
        kind: 'exec',
        argv: script('hpcha-valkey', programText('redis/link-valkey.sh')),
        unless: exitsZero(['ls', '-L', '/usr/bin/redis-server', '/usr/bin/redis-sentinel', '/usr/bin/redis-cli']),
      },
    }),
  ];
}
