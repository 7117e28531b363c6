// The probes of the user checks that are enabled on this controller.

import {daemonProbes} from './daemon-probes.ts';
import {nodeJobProbe} from './node-jobs.ts';
import {portalProbes} from './portal-probes.ts';
import type {Probe, Settings} from './probe.ts';
import {realUsersProbe} from './real-users/watch.ts';
import {type LastSession, sessionProbe} from './sessions.ts';

export function probesOf(settings: Settings): readonly Probe[] {
  const session: LastSession = {hasRun: false, environment: [], canStore: false};
  return [
    sessionProbe(settings, session),
    nodeJobProbe(settings, session),
    ...portalProbes(settings),
    ...daemonProbes(settings),
    realUsersProbe(settings),
  ].filter(({checks}) => checks.some((check) => settings.checks.includes(check)));
}
