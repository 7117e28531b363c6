// The checks of disks, clocks and installed software.

import type {Finding} from '../../base/core/finding.ts';
import {isAtLeast} from '../../base/core/package-version.ts';
import {t} from '../../base/text/phrases.ts';
import {controllerNamed} from '../../engine/config/hosts.ts';
import {hostFinding, notChecked} from './finding.ts';
import type {Examination} from './inspect-hosts.ts';
import {inspectedControllers} from './judge-network.ts';

/** etcd's documentation gives this limit for a sync of its log. Galera and the Slurm state store sync as often. */
const slowFsyncMs = 10;

export function brickFindings({config, hosts}: Examination): readonly Finding[] {
  if (config.accept?.brick_on_system_disk) return [];
  const path = config.storage.gluster.brick_path;
  return hosts
    .filter(({host}) => controllerNamed(config, host)?.services.glusterfs && host !== config.nodes.witness?.hostname)
    .flatMap(({host, brickMount}) => {
      if (brickMount === null) return notChecked(host, t('findmnt failed for {path}', {path}));
      return brickMount === '/' ? hostFinding('BrickOnRootFileSystem', 'warning', host, {path}) : [];
    });
}

export function fsyncFindings(examination: Examination): readonly Finding[] {
  // The hosts of a lab share one disk and its CPUs.
  const level = examination.config.lab ? 'info' : 'warning';
  return inspectedControllers(examination).flatMap(({host, fsyncMs: ms}) => {
    if (ms === null) return notChecked(host, t('no temporary file could be synced under /var/lib'));
    return ms > slowFsyncMs ? hostFinding('FsyncSlow', level, host, {ms, limit: slowFsyncMs}) : [];
  });
}

export function timeFindings({config, hosts}: Examination): readonly Finding[] {
  const sorted = hosts.toSorted((a, b) => a.clock.offsetMs - b.clock.offsetMs);
  const reference = sorted[Math.floor(sorted.length / 2)];
  if (reference === undefined) return [];
  return hosts.flatMap(({host, clock, isClockSynchronized, isDeployed}) => {
    const ms = Math.round(Math.abs(clock.offsetMs - reference.clock.offsetMs));
    const differs = ms - clock.errorMs - reference.clock.errorMs >= config.thresholds.clock_skew_warning_ms;
    // A lab's hosts cannot set the clock, and `setup` installs chrony.
    const level = isDeployed && !config.lab ? 'warning' : 'info';
    return [
      ...(differs ? [hostFinding('ClockDiffers', 'warning', host, {ms, other: reference.host})] : []),
      ...(isClockSynchronized === true ? [] : [hostFinding('ClockSyncUnconfirmed', level, host)]),
    ];
  });
}

export function automaticUpdateFindings({hosts}: Examination): readonly Finding[] {
  return hosts
    .filter(({restarters}) => restarters.length > 0)
    .map(({host, restarters, isDeployed}) =>
      hostFinding('AutomaticRestarts', isDeployed ? 'warning' : 'info', host, {programs: restarters.join(', ')}),
    );
}

/** The updates of Debian 12 and 13 that fixed it. Minimal images have no changelog to show that. */
const fixedMungePackages = /^0\.5\.(15-2\+deb12u|16-1\.1)/;

export function mungeFindings({hosts}: Examination): readonly Finding[] {
  return hosts.flatMap(({host, survey, mungeChangelog}) => {
    const version = survey.packages['munge'];
    if (version === undefined || mungeChangelog === 'fixed') return [];
    if (isAtLeast(version, '0.5.18') || fixedMungePackages.test(version)) return [];
    return mungeChangelog === 'unfixed'
      ? hostFinding('MungeVulnerable', 'critical', host, {version})
      : notChecked(host, t('munge {version} has no changelog that would show the fix', {version}));
  });
}

export function appArmorFindings({hosts}: Examination): readonly Finding[] {
  return hosts.flatMap(({host, deniesStateTransfer}) =>
    deniesStateTransfer ? hostFinding('AppArmorDeniesSst', 'critical', host) : [],
  );
}

export function untestedPlatformFindings({hosts}: Examination): readonly Finding[] {
  return hosts
    .filter(({survey: {os}}) => os.id !== 'debian' || !['11', '12', '13'].includes(os.version))
    .map(({host, survey: {os}}) =>
      hostFinding('PlatformUntested', 'info', host, {found: `${os.id} ${os.version || os.codename}`}),
    );
}
