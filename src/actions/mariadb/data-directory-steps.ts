// Steps that change the data directory of a stopped server: back up or edit grastate.dat, or move the data aside.

import {programText} from '../../assets.ts';
import {shortUuid} from '../../cluster/galera-bootstrap/evidence.ts';
import {zeroUuid} from '../../cluster/mariadb.ts';
import type {Operation} from '../../core/operation.ts';
import type {Step} from '../../core/plan.ts';
import type {HostName} from '../../core/service.ts';
import {t} from '../../text/phrases.ts';
import {check, step} from '../step.ts';

/** Evidence and a way back; the ten newest are kept. */
export function keepStep(stage: string, on: HostName): Step {
  const script = programText('mariadb/save-state-files.sh');
  return step({
    stage,
    on,
    title: t('back up grastate.dat and gvwstate.dat'),
    operation: {kind: 'verify', act: {via: 'exec', argv: ['sh', '-c', script, 'hpcha-galera-keep']}},
  });
}

/** Only that line, never uuid or seqno: the start recovers its position itself (docs/services.md#galera-facts). */
export function flagStep(stage: string, on: HostName): Step {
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
 * Galera gives a first node without a uuid a new one and lets it keep its data (seen with 26.4.23: "Starting new group from scratch").
 * The others, which take a full copy, forget theirs too: should the run end between, they may still join. Nothing is lost if no node
 * ever starts: the data themselves remember the old history, and a recovery tells it.
 */
export function forgetHistoryStep(stage: string, on: HostName, leads: boolean): Step {
  return step({
    stage,
    on,
    title: t('reset the state UUID in grastate.dat'),
    operation: stateFile(zeroUuid, leads),
    before: [check('galera-at-rest')],
  });
}

/** As Galera writes it. With seqno -1 the start takes the position that it recovers. */
export function stateFile(uuid: string, leads: boolean): Operation {
  const content = `# GALERA saved state\nversion: 2.1\nuuid:    ${uuid}\nseqno:   -1\nsafe_to_bootstrap: ${leads ? 1 : 0}\n`;
  return {
    kind: 'file',
    path: '/var/lib/mysql/grastate.dat',
    content: [content],
    mode: '0660',
    owner: 'mysql',
    group: 'mysql',
  };
}

/** Moved, not deleted: whoever wants a row of it back can start a server on it by hand. An empty directory makes the join a full copy. */
export function asideStep(stage: string, on: HostName, uuid: string | undefined): Step {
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
