// Installs what keeps the bricks' contents equal: the gate before glusterd, the comparison after a power failure, and
// the weekly comparison (docs/development/volume.md#a-power-failure).

import {programText} from '../../assets.ts';
import {flushedFile, heldBrickFile, unsettledFile} from '../../base/core/brick-comparison.ts';
import {executablePath} from '../../base/core/executable-path.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {filesStep, type RootFile} from '../file-steps.ts';
import {programStep} from '../program-step.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';
import {scriptsDirectory, systemdDirectory} from '../web/paths.ts';
import {writeCheckUnit} from './deploy-write-check.ts';
import {restoreHandlesCommand, restoreStoreCommand, scriptFile} from './repair-program.ts';
import {brickOwners} from './volume-shape.ts';

const gateScript = `${scriptsDirectory}/gluster-brick-gate`;
const gateUnit = 'hpcha-gluster-gate.service';
const markUnit = 'hpcha-gluster-mark.service';
export const settleUnit = 'hpcha-gluster-settle.service';
const compareUnit = 'hpcha-gluster-compare.service';
const compareTimer = 'hpcha-gluster-compare.timer';

export function hasReplicatedBrick(on: HostName, config: ClusterConfig): boolean {
  return config.storage.gluster.replica_count > 1 && brickOwners(config).some(({hostname}) => hostname === on);
}

export function gateCommand(verb: 'open' | 'mark' | 'flush' | 'close', config: ClusterConfig): readonly string[] {
  return [gateScript, verb, config.storage.gluster.brick_path, flushedFile, unsettledFile, heldBrickFile];
}

/** These come before glusterd is started. The gate does nothing to a brick that already runs. */
export function comparisonSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const comparesHere = hasReplicatedBrick(on, config) && brickOwners(config)[0]?.hostname === on;
  const timer = unitStep(stage, on, compareTimer, comparesHere);
  if (config.storage.gluster.replica_count === 1) return [timer];
  // The repair service needs the executable on a controller without a brick too.
  if (!hasReplicatedBrick(on, config)) return [programStep(stage, on, config), timer];
  return [
    programStep(stage, on, config),
    filesStep(stage, on, t('install the comparison of the bricks'), files(config)),
    unitStep(stage, on, gateUnit, true),
    step({
      stage,
      on,
      title: t('enable the comparison after a power failure'),
      operation: {
        kind: 'exec',
        argv: ['systemctl', 'enable', settleUnit],
        unless: {argv: ['systemctl', 'is-enabled', '--quiet', settleUnit], expect: {kind: 'exit', codes: [0]}},
      },
    }),
    timer,
  ];
}

function unitStep(stage: string, on: HostName, unit: string, enabled: boolean): Step {
  return step({
    stage,
    on,
    title: enabled ? t('start {unit}', {unit}) : t('stop {unit}', {unit}),
    operation: {kind: 'unit', unit, state: enabled ? 'started' : 'stopped', enabled},
  });
}

function files(config: ClusterConfig): readonly RootFile[] {
  const {volume_name, mount_point, brick_path} = config.storage.gluster;
  const helper = (name: string): string => `${executablePath} helper ${name}`;
  const shared = {
    // Each thread waits for one response of a brick.
    environment: `NODE_ENV=production UV_THREADPOOL_SIZE=8 HPCHA_VOLUME=${volume_name} HPCHA_MOUNT=${mount_point}`,
    partOf: writeCheckUnit,
    heldFile: heldBrickFile,
    gateUnit,
    markUnit,
  };
  const unit = (name: string, template: string, data: object): RootFile => ({
    path: `${systemdDirectory}/${name}`,
    content: render(`glusterfs/${template}`, {...shared, ...data}),
    mode: '0644',
    marks: [],
  });
  return [
    {path: gateScript, content: [scriptFile('sh', programText('glusterfs/brick-gate.sh'))], mode: '0755', marks: []},
    unit(gateUnit, 'brick-gate.service', {
      brick: brick_path,
      restoreStore: restoreStoreCommand.join(' '),
      open: gateCommand('open', config).join(' '),
      close: gateCommand('close', config).join(' '),
    }),
    unit(markUnit, 'mark.service', {mark: [...gateCommand('mark', config), helper('hold-brick')].join(' ')}),
    unit('glusterd.service.d/hpcha-gate.conf', 'glusterd-gate.conf', {}),
    unit(settleUnit, 'settle.service', {
      unsettledFile,
      restoreHandles: [...restoreHandlesCommand(config), 'all'].join(' '),
      command: helper('settle-bricks'),
    }),
    unit(compareUnit, 'compare.service', {command: helper('compare-bricks')}),
    unit(compareTimer, 'compare.timer', {}),
  ];
}
