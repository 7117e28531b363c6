// Steps that give the VIP an SSH host key of its own (docs/configure/login.md#ssh-through-the-vip).
//
// sshd cannot choose its host key by the IP address that a client connects to, and the site's sshd already listens on
// all of them. So nftables hands the VIP's connections to a socket of ours, which starts sshd with the shared key.

import type {Argv} from '../../base/core/argv.ts';
import type {Check} from '../../base/core/check.ts';
import {vipHostKeyPath, vipSshRulesPath} from '../../base/core/deployed-choices.ts';
import type {Step} from '../../base/core/plan.ts';
import type {Content} from '../../base/core/secret.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {allVips} from '../../engine/config/networks.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {exitsZero, idempotentProgram, shellProgram} from '../command-operations.ts';
import {filesStep, type RootFile} from '../file-steps.ts';
import {render} from '../render.ts';
import {vipHostKey} from '../secret-refs.ts';
import {check, step} from '../step.ts';
import {systemdDirectory} from '../web/paths.ts';

const socketUnit = 'hpcha-vip-ssh.socket';
const rulesUnit = 'hpcha-vip-ssh-rules.service';
const mark = 'hpcha-vip-ssh';
const listenerPort = 7922;
const listener = `127.0.0.1:${listenerPort}`;
const listRules: Argv = ['nft', 'list', 'table', 'ip', 'hpcha_vip_ssh'];

const paths = {
  key: vipHostKeyPath,
  rules: vipSshRulesPath,
  rulesUnit: `${systemdDirectory}/${rulesUnit}`,
  socket: `${systemdDirectory}/${socketUnit}`,
  session: `${systemdDirectory}/hpcha-vip-ssh@.service`,
  afterFlush: `${systemdDirectory}/nftables.service.d/hpcha-vip-ssh.conf`,
} as const;

export const vipHostKeyFile: RootFile = {path: paths.key, content: [vipHostKey, '\n'], mode: '0600', marks: []};

/** `config` comes from `withVipSshPort`. The key file tells a later run that the cluster has the shared key. */
export function vipSshSteps(stage: string, on: HostName, config: ClusterConfig): readonly Step[] {
  const port = config.network.vip_ssh_port;
  if (typeof port !== 'number') return [disableStep(stage, on)];
  const file = (path: string, content: Content, more: Partial<RootFile> = {}): RootFile => ({
    ...{path, content, mode: '0644', marks: []},
    ...more,
  });
  return [
    filesStep(stage, on, t('write the SSH host key and units of the VIP'), [
      vipHostKeyFile,
      file(paths.rules, render('keepalived/vip-ssh.nft', {vips: allVips(config), port, listener}), {marks: [mark]}),
      file(paths.rulesUnit, render('keepalived/vip-ssh-rules.service', {rules: paths.rules})),
      file(paths.socket, render('keepalived/vip-ssh.socket', {listener})),
      file(paths.session, render('keepalived/vip-ssh.service', {key: paths.key})),
      file(paths.afterFlush, render('prepare/nftables-unit.conf', {unit: rulesUnit})),
    ]),
    step({
      stage,
      on,
      title: t('start {unit}', {unit: socketUnit}),
      operation: {kind: 'unit', unit: socketUnit, state: 'started', enabled: true},
      // No connection is forwarded before sshd has proved that it works here.
      after: [presentsVipHostKey()],
    }),
    step({
      stage,
      on,
      title: t('start {unit}', {unit: rulesUnit}),
      operation: {kind: 'unit', unit: rulesUnit, state: 'started', enabled: true, clears: [mark]},
    }),
    step({
      stage,
      on,
      title: t('reload the nftables rules if they were flushed'),
      operation: {kind: 'exec', argv: ['systemctl', 'reload', rulesUnit], unless: exitsZero(listRules)},
    }),
    step({
      stage,
      on,
      title: t('reload the nftables rules if they changed'),
      operation: {kind: 'restart', unit: rulesUnit, mark, how: 'reload'},
      after: [check('command-succeeds', {argv: listRules})],
    }),
  ];
}

export function presentsVipHostKey(): Check {
  return check('command-succeeds', {argv: shellProgram('keepalived/presents-key', paths.key, String(listenerPort))});
}

function disableStep(stage: string, on: HostName): Step {
  const operation = idempotentProgram('keepalived/disable-vip-ssh', 'disable', ...Object.values(paths));
  return step({stage, on, title: t('remove the SSH host key of the VIP, if it has one'), operation});
}
