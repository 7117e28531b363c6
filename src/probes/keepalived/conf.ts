// Parses keepalived.conf as keepalived does (keepalived.conf(5)): includes, `@host` lines, `$NAME`, comments, quotes
// and blocks.

import {posix} from 'node:path';
import {withoutComment} from '../../base/core/config-syntax.ts';
import type {KeepalivedSetup} from '../../base/core/facts/keepalived.ts';
import type {HostName} from '../../base/core/service.ts';
import {shortName} from '../../base/core/short-name.ts';
import type {OptionFiles, OptionLine} from '../option-files.ts';
import {inReadingOrder} from '../option-files.ts';

export const keepalivedConfPath = '/etc/keepalived/keepalived.conf';
export const daemonSettings = ['/etc/default/keepalived', '/etc/sysconfig/keepalived'] as const;

/** The words of a line, and the statements of the block that it opens. */
type Statement = {readonly words: readonly string[]; readonly body: Statement[]};

export type VrrpInstance = Omit<Required<KeepalivedSetup>, 'shallow'> & {
  /** The addresses as written, including prefix lengths. */
  readonly addresses: readonly string[];
  readonly device: string | undefined;
  /** By address as written, if any address has a `dev` that differs from `device`. */
  readonly otherDevices?: Readonly<Record<string, string>>;
  readonly routerId: number;
  readonly advertSeconds: number;
};

export function keepalivedInclude({file, text}: OptionLine): string | undefined {
  const [keyword = '', path] = splitWords(text).filter((word) => !word.startsWith('@'));
  return /^include[amrwb]?$/.test(keyword) && path !== undefined ? posix.resolve(posix.dirname(file), path) : undefined;
}

/** A quote may begin within a word. */
function splitWords(line: string): readonly string[] {
  const words = withoutComment(line, '#!').match(/(?:"[^"]*"|'[^']*'|\$\{\w+\}|[^\s{}])+|[{}]/g) ?? [];
  return words.map((word) => word.replaceAll(/"([^"]*)"|'([^']*)'/g, '$1$2'));
}

/** Returns the lines that apply to the host, with simple `$NAME` parameters substituted. */
function linesFor(files: OptionFiles, host: HostName): readonly string[] {
  const args = daemonSettings.flatMap((path) => files.get(path) ?? []).join(' ');
  const id = /[\s"'](?:-i ?|--config-id[= ])([\w.-]+)/.exec(args)?.[1] ?? shortName(host);
  const applyHostCondition = (line: string): string => {
    const [, not, name, rest = ''] = /^@(\^?)(\S+)(.*)/.exec(line.trim()) ?? [];
    return name === undefined ? line.trim() : (name === id) === (not === '') ? rest.trim() : '';
  };
  const own = new Map([...files].map(([file, lines]) => [file, lines.map(applyHostCondition)]));
  const values = new Map([['_INSTANCE', id]]);
  return inReadingOrder(own, keepalivedConfPath, keepalivedInclude).flatMap(({text}) => {
    const [, name, value] = /^\$(\w+)=(.*)/.exec(text) ?? [];
    const filled = (value ?? text).replaceAll(
      /\$\{(\w+)\}|\$(\w+)/g,
      (all, a?: string, b?: string) => values.get(a ?? b ?? '') ?? all,
    );
    if (name === undefined) return [filled];
    values.set(name, withoutComment(filled, '#!').trim().slice(0, 1024));
    return [];
  });
}

/** These keywords always start a top-level block. A closing brace may have been filtered out with a password line. */
const topLevel = /^(vrrp_(instance|script|sync_group)|virtual_server|global_defs)$/;

function parseStatements(lines: readonly string[]): readonly Statement[] {
  const top: Statement[] = [];
  let open: Statement[] = [];
  const add = (words: readonly string[]): void => {
    const [keyword] = words;
    if (keyword === undefined) return;
    if (topLevel.test(keyword)) open = [];
    if (open.at(-1)?.words[0] === 'authentication' && !keyword.startsWith('auth_')) open.pop();
    (open.at(-1)?.body ?? top).push({words, body: []});
  };
  for (const line of lines) {
    const words: string[] = [];
    for (const word of splitWords(line)) {
      if (word === '{' || word === '}') add(words.splice(0));
      else words.push(word);
      if (word === '{') open.push(...(open.at(-1)?.body ?? top).slice(-1));
      if (word === '}') open.pop();
    }
    add(words);
  }
  return top;
}

function named(statements: readonly Statement[], ...keywords: readonly string[]): readonly Statement[] {
  return statements.filter(({words}) => keywords.includes(words[0] ?? ''));
}

function entries(statements: readonly Statement[], ...blocks: readonly string[]): readonly (readonly string[])[] {
  return named(statements, ...blocks).flatMap(({body}) => body.map(({words}) => words));
}

function lastSetting(statements: readonly Statement[], keyword: string): string | undefined {
  return named(statements, keyword).at(-1)?.words.slice(1).join(' ');
}

export function vrrpInstances(files: OptionFiles, host: HostName): readonly VrrpInstance[] {
  const top = parseStatements(linesFor(files, host));
  return named(top, 'vrrp_instance').map(({words: [, instance = ''], body}) => {
    const state = lastSetting(body, 'state')?.toUpperCase() ?? 'BACKUP';
    const priority = Number(lastSetting(body, 'priority')) || 100;
    const addresses = entries(body, 'virtual_ipaddress', 'virtual_ipaddress_excluded');
    const device = lastSetting(body, 'interface');
    const otherDevices = addresses.flatMap((words) => {
      const own = words.includes('dev') ? words[words.indexOf('dev') + 1] : undefined;
      return own === undefined || own === device ? [] : [[words[0], own]];
    });
    return {
      instance,
      state,
      priority,
      // keepalived ignores nopreempt if the initial state is MASTER or the priority is 255 (the address owner).
      nopreempt: named(body, 'nopreempt').length > 0 && state !== 'MASTER' && priority !== 255,
      ...trackedChecks(top, instance),
      unicastPeers: entries(body, 'unicast_peer')
        .flat()
        .filter((word) => /[.:]/.test(word)),
      virtualMac: named(body, 'use_vmac').length > 0,
      addresses: addresses.flatMap(([address]) => address ?? []),
      device,
      ...(otherDevices.length > 0 && {otherDevices: Object.fromEntries(otherDevices)}),
      routerId: Number(lastSetting(body, 'virtual_router_id')) || 0,
      advertSeconds: Number(lastSetting(body, 'advert_int')) || 1,
    };
  });
}

/** Members of a sync group change state together, so a check of any member or of the group moves the VIP. */
function trackedChecks(top: readonly Statement[], instance: string): Pick<KeepalivedSetup, 'scripts' | 'weighted'> {
  const group = named(top, 'vrrp_sync_group').find(({body}) => entries(body, 'group').flat().includes(instance));
  const members = [instance, ...entries(group?.body ?? [], 'group').flat()];
  const bodies = [
    ...(group?.body ?? []),
    ...named(top, 'vrrp_instance').flatMap(({words, body}) => (members.includes(words[1] ?? '') ? body : [])),
  ];
  const weightsCount = group === undefined || named(group.body, 'sync_group_tracking_weight').length > 0;
  const tracked = entries(bodies, 'track_script', 'track_process').flatMap(([name = '', keyword, given]) => {
    const body = named(top, 'vrrp_script', 'vrrp_track_process').find(({words}) => words[1] === name)?.body ?? [];
    const weight = Number.parseInt((keyword === 'weight' ? given : lastSetting(body, 'weight')) ?? '0', 10) || 0;
    const process = lastSetting(body, 'process');
    const script = process === undefined ? lastSetting(body, 'script') : `pidof ${process}`;
    return script === undefined || (weight !== 0 && !weightsCount) ? [] : [{name, script, weight}];
  });
  return {
    scripts: [...new Set(tracked.map(({script}) => script))],
    weighted: tracked.flatMap(({name, weight}) => (weight === 0 ? [] : [`${name} ${weight}`])),
  };
}

/**
 * Returns the failover settings of the instance that has `vip`. `scripts` contains the relevant keywords found in the
 * check scripts. Returns null if no instance lists the VIP, or if lines are generated (`~SEQ`).
 */
export function parseSetup(
  files: OptionFiles,
  {vip, host}: {readonly vip: string; readonly host: HostName},
  scripts: OptionFiles,
): KeepalivedSetup | null {
  if ([...files.values()].some((lines) => lines.some((line) => /~(SEQ|LST)/.test(line)))) return null;
  const found = vrrpInstances(files, host).find(({addresses}) => addresses.some((each) => each.split('/')[0] === vip));
  if (found === undefined) return null;
  const {
    addresses: _addresses,
    device: _device,
    otherDevices: _others,
    routerId: _id,
    advertSeconds: _advert,
    ...setup
  } = found;
  return {...setup, shallow: setup.scripts.filter((command) => isShallow(command, scripts))};
}

/**
 * Whether the command, or the script that it runs, only tests for a process and never queries a service (L08,
 * docs/development/services.md#posture-lints).
 */
function isShallow(command: string, files: OptionFiles): boolean {
  const path = command.split(/\s+/).find((word) => files.has(word));
  const words = [command, ...(path === undefined ? [] : (files.get(path) ?? []))];
  const queriesService = words.some((word) =>
    /redis-cli|(mysql|mariadb)(-?admin)?\s+-|curl|wget|stat\s+-f|touch/.test(word),
  );
  return !queriesService && words.some((word) => /is-active|killall\s+-0|pidof|pgrep/.test(word));
}
