// Steps that write keepalived's configuration and scripts on one controller.

import type {Step} from '../../base/core/plan.ts';
import type {Content} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig, ControllerConfig} from '../../engine/config/schema.ts';
import {surveyOf} from '../platform.ts';
import {render} from '../render.ts';
import {step} from '../step.ts';
import {inServiceMarker} from '../web/paths.ts';
import {quorumCheck} from './quorum.ts';
import {additionalVipsOn, healthChecksOf, instanceData, scriptDirectory, vrrpPeers} from './settings.ts';
import {witnessPort} from './witness.ts';

/** The write check, which phase 1 installs on every controller that mounts the volume, updates this file. */
const lastWriteFile = '/run/hpcha/checks/gluster-write';

export function keepalivedFileSteps(
  stage: string,
  snapshot: Snapshot,
  config: ClusterConfig,
  controller: ControllerConfig,
  device: string,
): readonly Step[] {
  const on = controller.hostname;
  const file = (path: string, mode: string, content: Content, marks: readonly string[] = []): Step =>
    step({
      stage,
      on,
      title: t('write {path}', {path}),
      operation: {kind: 'file', path, content, mode, owner: 'root', group: 'root', marks},
    });
  const checks = healthChecksOf(config, controller);
  const scripts = scriptDirectory(snapshot, on);
  const mountPoint = config.storage.gluster.mount_point;
  const otherDevices = additionalVipsOn(snapshot, config, on).flatMap((vip) => vip.device ?? []);
  const devices = [...new Set([device, ...otherDevices])];
  const peers = vrrpPeers(config, on);
  const network = checks.includes('network') && {
    devices: otherDevices,
    management: peers.map(({ip_address}) => ip_address),
    storage: peers.flatMap(({storage_address}) => storage_address ?? []),
  };
  const system = '/etc/systemd/system';
  return [
    ...devices
      .flatMap((each) => networkdDropIns(snapshot, on, each))
      .map(({path, keep}) => file(path, '0644', render('keepalived/network.conf', {keep}))),
    file('/etc/tmpfiles.d/hpcha-vrrp.conf', '0644', render('keepalived/tmpfiles.conf', {})),
    file(`${scripts}/vrrp-notify`, '0755', render('keepalived/vrrp-notify.sh', {})),
    file(
      `${scripts}/vrrp-check`,
      '0755',
      render('keepalived/vrrp-check.sh', {
        mountPoint,
        writeMark: lastWriteFile,
        port: witnessPort,
        webMark: inServiceMarker,
        network,
        quorum: quorumCheck(config, controller, devices),
      }),
    ),
    file(`${system}/keepalived.service.d/hpcha.conf`, '0644', render('keepalived/unit.conf', {})),
    file(
      '/etc/keepalived/keepalived.conf',
      '0644',
      render('keepalived/keepalived.conf', instanceData(snapshot, config, controller, device)),
      ['keepalived'],
    ),
  ];
}

/**
 * systemd-networkd removes addresses that it did not set, for example when a package upgrade restarts it. The VIP would
 * then disappear from a healthy owner. networkd reads the drop-in during that restart, so no reload is needed now
 * (systemd.network(5), KeepConfiguration=).
 */
function networkdDropIns(
  snapshot: Snapshot,
  on: HostName,
  device: string,
): readonly {readonly path: string; readonly keep: 'static' | 'yes'}[] {
  const link = surveyOf(snapshot, on)?.interfaces.find(({name}) => name === device);
  const name = link?.networkFile?.split('/').at(-1);
  if (name === undefined) return [];
  return [{path: `/etc/systemd/network/${name}.d/hpcha.conf`, keep: link?.leased === true ? 'yes' : 'static'}];
}
