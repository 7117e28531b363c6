// Steps that change the data directory of a stopped server: back up or edit grastate.dat, or move the data aside.

import {programText} from '../../assets.ts';
import type {Operation} from '../../base/core/operation.ts';
import type {Step} from '../../base/core/plan.ts';
import type {HostName} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import {shortUuid} from '../../engine/cluster/galera-bootstrap/evidence.ts';
import {zeroUuid} from '../../engine/cluster/mariadb.ts';
import {check, step} from '../step.ts';

/** The backups document the recovery and allow a manual rollback. The ten newest are kept. */
export function backUpStateFilesStep(stage: string, on: HostName): Step {
  const script = programText('mariadb/save-state-files.sh');
  return step({
    stage,
    on,
    title: t('back up grastate.dat and gvwstate.dat'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['sh', '-c', script, 'hpcha-galera-keep']}},
  });
}

/**
 * Changes only that line, never the UUID or the seqno: the server recovers its position when it starts
 * (docs/development/services.md#galera-facts).
 */
export function setSafeToBootstrapStep(stage: string, on: HostName): Step {
  return step({
    stage,
    on,
    title: t('set safe_to_bootstrap in grastate.dat'),
    operation: {
      kind: 'line',
      path: '/var/lib/mysql/grastate.dat',
      match: '^safe_to_bootstrap:',
      line: 'safe_to_bootstrap: 1',
      append: false,
    },
    before: [check('galera-at-rest')],
    after: [check('galera-safe-flag')],
    undo: {
      kind: 'line',
      path: '/var/lib/mysql/grastate.dat',
      match: '^safe_to_bootstrap:',
      line: 'safe_to_bootstrap: 0',
      append: false,
    },
  });
}

/**
 * Galera gives a bootstrap node without a state UUID a new one and keeps its data (observed with 26.4.23: "Starting new
 * group from scratch"). The other nodes, which will receive an SST, are reset too, so that they can still join if the
 * run is interrupted. Nothing is lost if no node ever starts: the old UUID is also stored in the data, where
 * galera_recovery finds it.
 */
export function resetStateUuidStep(stage: string, on: HostName, isBootstrapNode: boolean): Step {
  return step({
    stage,
    on,
    title: t('reset the state UUID in grastate.dat'),
    operation: writeGrastate(zeroUuid, isBootstrapNode),
    before: [check('galera-at-rest')],
  });
}

/** Writes grastate.dat in Galera's own format. With seqno -1, the server uses the position that it recovers. */
export function writeGrastate(uuid: string, isBootstrapNode: boolean): Operation {
  const content = `# GALERA saved state\nversion: 2.1\nuuid:    ${uuid}\nseqno:   -1\nsafe_to_bootstrap: ${isBootstrapNode ? 1 : 0}\n`;
  return {
    kind: 'file',
    path: '/var/lib/mysql/grastate.dat',
    content: [content],
    mode: '0660',
    owner: 'mysql',
    group: 'mysql',
  };
}

/**
 * The data is moved, not deleted, so the operator can start a server on it by hand to retrieve rows. The empty data
 * directory forces an SST when the node joins.
 */
export function moveDataAsideStep(stage: string, on: HostName, uuid: string | undefined): Step {
  const script = programText('mariadb/data-aside.sh');
  return step({
    stage,
    on,
    title: t('move the data to /var/lib/hpcha-aside'),
    operation: {
      kind: 'exec',
      argv: ['sh', '-c', script, 'hpcha-aside', shortUuid(uuid)],
      unless: {argv: ['sh', '-c', '[ -z "$(ls -A /var/lib/mysql)" ]'], expect: {kind: 'exit', codes: [0]}},
    },
    before: [check('galera-at-rest')],
    timeoutMs: 900_000,
  });
}
