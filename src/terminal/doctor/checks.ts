// The checks of `doctor`, in the order in which it prints them.

import {minimumFindings} from '../../actions/host/minimum-requirements.ts';
import {hostMismatchFindings} from '../../actions/host/preflight.ts';
import {platformNotes, platformRefusals} from '../../actions/platform-findings.ts';
import {amendFinding, type Finding} from '../../base/core/finding.ts';
import {type Level, worstLevel} from '../../base/core/level.ts';
import type {Text} from '../../base/core/message.ts';
import {services} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {Examination} from './inspect-hosts.ts';
import {linkFindings, nameFindings, portFindings, vipFindings} from './judge-network.ts';
import {peerFindings} from './judge-peers.ts';
import * as system from './judge-system.ts';

type Check = {readonly id: string; readonly title: Text; readonly judge: (given: Examination) => readonly Finding[]};

export type CheckResult = Omit<Check, 'judge'> & {readonly level: Level; readonly findings: readonly Finding[]};

/** The plan of `setup` reports these itself. */
function surveyChecks(): readonly Check[] {
  return [
    {
      id: 'hosts',
      title: t('reachable hosts with a supported system'),
      judge: ({snapshot, config, failures}) => [
        ...platformRefusals(snapshot, config, services),
        ...platformNotes(snapshot, config).map((each) => amendFinding(each, {level: 'unknown'})),
        ...failures,
      ],
    },
    {
      id: 'size',
      title: t('CPUs, memory and disk size'),
      judge: ({snapshot, config}) => minimumFindings(snapshot, config),
    },
    {
      id: 'identity',
      title: t('addresses, host names and firewalls'),
      judge: ({snapshot, config, hosts}) =>
        hostMismatchFindings(snapshot, config).filter(({where}) => hosts.some(({host}) => host === where)),
    },
  ];
}

function inspectionChecks(): readonly Check[] {
  return [
    {id: 'platform', title: t('tested platform'), judge: system.untestedPlatformFindings},
    {id: 'brick', title: t('file system of the brick'), judge: system.brickFindings},
    {id: 'fsync', title: t('fsync latency'), judge: system.fsyncFindings},
    {id: 'names', title: t('name resolution and /etc/hosts'), judge: nameFindings},
    {id: 'time', title: t('time synchronization'), judge: system.timeFindings},
    {id: 'links', title: t('latency and path MTU between controllers'), judge: linkFindings},
    {id: 'vip', title: t('no other host uses the VIP'), judge: vipFindings},
    {id: 'ports', title: t('ports of the services'), judge: portFindings},
    {id: 'updates', title: t('automatic updates'), judge: system.automaticUpdateFindings},
    {id: 'munge', title: t('munge has the fix for CVE-2026-25506'), judge: system.mungeFindings},
    {id: 'apparmor', title: t("MariaDB's AppArmor profile"), judge: system.appArmorFindings},
    {id: 'peers', title: t('same kernel, driver and packages on nodes of one kind'), judge: peerFindings},
  ];
}

/** A check is ok only if every controller was inspected. */
export function runChecks(examination: Examination): readonly CheckResult[] {
  const {config, hosts} = examination;
  const isComplete = config.nodes.controllers.every(({hostname}) => hosts.some(({host}) => host === hostname));
  return [...surveyChecks(), ...inspectionChecks()].map(({id, title, judge}) => {
    const findings = judge(examination);
    const level = worstLevel(findings.map((each) => each.level));
    return {id, title, findings, level: level === 'ok' && !isComplete ? 'unknown' : level};
  });
}

/** The problems that `setup` prints before its plan. */
export function problemsBeforeSetup(examination: Examination): readonly Finding[] {
  const findings = inspectionChecks().flatMap(({judge}) => judge(examination));
  return [...examination.failures, ...findings.filter(({level}) => level === 'warning' || level === 'critical')];
}
