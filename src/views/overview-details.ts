// The service details on a large overview: bricks, Galera rejoin, Sentinels, VIP changes, nodes, jobs and disks.

import type {ConsoleState} from '../terminal/state/console-state.ts';
import type {Row, Size} from './kit/row.ts';
import {type Section, sectionRows} from './kit/sections.ts';
import type {Style} from './kit/style.ts';
import type {SectionContext} from './services/figures.ts';
import {glusterSections} from './services/glusterfs.ts';
import {hostSections} from './services/host.ts';
import {transitionLines} from './services/keepalived.ts';
import {galeraSections} from './services/mariadb.ts';
import {redisSections} from './services/redis.ts';
import {slurmSections} from './services/slurm.ts';

/**
 * The service details that a large screen shows below the findings, in at most `size.height` rows. They do not change
 * while the cluster is idle.
 */
export function serviceDetailRows(state: ConsoleState, style: Style, size: Size): readonly Row[] {
  if (state.calm === null) return [];
  // A sparkline changes with time, so this block is drawn without history.
  const still: ConsoleState = {...state, snapshot: state.calm, series: {series: {}, counts: {}}};
  const context: SectionContext = {state: still, style, hosts: state.summary.controllers, column: 0};
  return sectionRows(detailSections(context), size, null, style);
}

function detailSections(context: SectionContext): readonly Section[] {
  const {style} = context;
  const title = (
    service: 'mariadb' | 'redis' | 'slurm' | 'glusterfs' | 'keepalived' | 'host',
    section: Section,
  ): Section => ({
    ...section,
    title: `${service} ${style.glyphs.dot} ${section.title}`,
    lines: section.lines.map((line) => ({...line, key: null})),
  });
  const [, bricks] = glusterSections(context);
  const [, rejoin] = galeraSections(context);
  const [, sentinels] = redisSections(context);
  const [, , accounting, nodes, badNodes, jobs] = slurmSections(context);
  const [, disks] = hostSections(context);
  const transitions: Section = {title: style.text('vip.transitions'), lines: transitionLines(context, false)};
  return [
    ...(bricks === undefined ? [] : [title('glusterfs', bricks)]),
    ...(rejoin === undefined ? [] : [title('mariadb', rejoin)]),
    ...(sentinels === undefined ? [] : [title('redis', sentinels)]),
    title('keepalived', transitions),
    ...[nodes, badNodes, jobs, accounting].flatMap((one) => (one === undefined ? [] : [title('slurm', one)])),
    ...(disks === undefined ? [] : [title('host', disks)]),
  ];
}
