// The stages that switch hosts. Each request is followed by a separate stage that waits, so that hundreds of hosts boot
// or shut down at the same time although only a few requests are sent concurrently.

import type {Check} from '../../base/core/check.ts';
import type {Text} from '../../base/core/message.ts';
import type {PowerState} from '../../base/core/power.ts';
import type {HostName} from '../../base/core/service.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {t} from '../../base/text/phrases.ts';
import {exitsZero, shellProgram} from '../command-operations.ts';
import {type HostStep, inSequence, type PlanFragment, stageFragment} from '../plan-fragment.ts';
import {check} from '../step.ts';
import {timeouts} from '../timeouts.ts';
import {hasUsableBmc, powerOf} from './host-power.ts';

/** A server with much memory spends ten minutes in its firmware. */
export const bootTimeoutMs = 900_000;
const shutdownTimeoutMs = 600_000;
const shutdownUnit = 'hpcha-poweroff';
/** The step must be verified before ssh closes. On this program's own host, the whole run must finish first. */
const shutdownDelaySeconds = {other: 10, own: 60};

export const hasBooted = check('command-succeeds', {argv: shellProgram('host/has-booted')});

export function switchPower(state: PowerState, hosts: readonly HostName[]): PlanFragment {
  const title = state === 'on' ? t('power on') : t('cut the power');
  const after = [check('power-is', {state})];
  const operation = {kind: 'power', state} as const;
  return stageFragment(
    `power-${state}`,
    title,
    hosts.map((on) => ({on, title, operation, after, timeoutMs: timeouts.unit})),
  );
}

export function awaitBoot(hosts: readonly HostName[], runsSlurmd: ReadonlySet<HostName>): PlanFragment {
  const title = t('wait for the boot');
  const booted = (host: HostName): Check =>
    runsSlurmd.has(host) ? check('unit-active', {unit: 'slurmd.service'}) : hasBooted;
  return stageFragment(
    'power-boot',
    title,
    hosts.map((on) => waitStep(on, title, booted(on), bootTimeoutMs)),
  );
}

export function shutDown(snapshot: Snapshot, hosts: readonly HostName[]): PlanFragment {
  const others = hosts.filter((host) => host !== snapshot.power?.ownHost);
  const own = hosts.filter((host) => host === snapshot.power?.ownHost);
  const waitTitle = t('wait for the shutdown');
  const isOff = (host: HostName): Check =>
    hasUsableBmc(powerOf(snapshot, host)) ? check('power-is', {state: 'off'}) : check('ssh-closed');
  return inSequence(
    stageFragment(
      'power-shutdown',
      t('shut down'),
      others.map((on) => shutdownStep(on, shutdownDelaySeconds.other)),
    ),
    stageFragment(
      'power-halt',
      waitTitle,
      others.map((on) => waitStep(on, waitTitle, isOff(on), shutdownTimeoutMs)),
    ),
    stageFragment(
      'power-own-host',
      t('shut down this host'),
      own.map((on) => shutdownStep(on, shutdownDelaySeconds.own)),
    ),
  );
}

function shutdownStep(on: HostName, seconds: number): HostStep {
  const timer = [`--unit=${shutdownUnit}`, `--on-active=${seconds}`, '--timer-property=AccuracySec=100ms'];
  return {
    on,
    title: t('shut down in {seconds} s', {seconds}),
    operation: {
      kind: 'exec',
      argv: ['systemd-run', '--collect', ...timer, 'systemctl', 'poweroff'],
      unless: exitsZero(['systemctl', 'is-active', '--quiet', `${shutdownUnit}.timer`]),
    },
  };
}

/** Unlike `waitOnly`, its operation needs no connection to the host. */
export function waitStep(on: HostName, title: Text, until: Check, timeoutMs: number): HostStep {
  return {on, title, operation: {kind: 'power', state: 'unchanged'}, after: [until], timeoutMs};
}
