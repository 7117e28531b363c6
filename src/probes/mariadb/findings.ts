// Builds Galera findings with the command output that supports them.

import type {Finding, FindingCode, FindingParams, FindingStatement} from '../../base/core/finding.ts';
import {asFinding} from '../../base/core/finding.ts';
import type {FindingLevel} from '../../base/core/level.ts';
import type {RespondingMember} from '../../engine/cluster/mariadb.ts';

export const statusQuery = "SHOW GLOBAL STATUS LIKE 'wsrep_%'";

/** Returns a function that builds findings whose evidence is the output of `command`. */
export function findingBuilder(command: string) {
  return <Code extends FindingCode>(
    code: Code,
    level: FindingLevel,
    where: Finding['where'],
    params: FindingParams<Code>,
    raw: string,
    remedy?: string,
  ): Finding =>
    asFinding({
      code,
      level,
      where,
      service: 'mariadb',
      params,
      evidence: {command, raw},
      ...(remedy === undefined ? {} : {remedy}),
    });
}

export function nodeFinding(speaker: RespondingMember, level: FindingLevel, {code, params}: FindingStatement): Finding {
  const raw = Object.entries(speaker.status)
    .filter(([name]) => /local_state|ready|connected|cluster_s|queue|evs_|desync/.test(name))
    .map(([name, value]) => `${name} ${value}`)
    .join('\n');
  const evidence = {command: statusQuery, raw, at: speaker.at};
  return asFinding({code, level, where: speaker.host, service: 'mariadb', params, evidence});
}
