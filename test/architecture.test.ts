// Holds the house rules of the layout: who may import whom, and the words that a room may not contain.

import {existsSync, readdirSync, readFileSync, statSync} from 'node:fs';
import {join, relative, resolve} from 'node:path';
import {parseAst} from 'rolldown/parseAst';
import {describe, expect, it} from 'vitest';

/** These directories only group others by the program that runs them. The rules are about the directories in them. */
const groups = ['base', 'engine', 'terminal', 'controller'];
const ungrouped = (path: string): string => path.replace(new RegExp(`^(${groups.join('|')})/`), '');

const src = resolve(import.meta.dirname, '../src');
const web = resolve(import.meta.dirname, '../browser');

type Room = {
  /** Rooms that may be imported with their values. */
  readonly rooms: readonly string[];
  /** Rooms of which only types may be imported. */
  readonly types?: readonly string[];
  /** Packages, besides node's own modules. */
  readonly packages: readonly string[];
  /** Node modules that may not be imported; '*' means none may. */
  readonly noNode?: readonly string[];
  readonly banned?: readonly {readonly pattern: RegExp; readonly why: string}[];
};

const io = [
  'fs',
  'fs/promises',
  'net',
  'child_process',
  'os',
  'dns',
  'http',
  'https',
  'tls',
  'worker_threads',
  'timers',
  'timers/promises',
];
const clock = {pattern: /\bDate\.now\(|\bnew Date\(\)|\bperformance\.now\(/, why: 'the clock'};
const timers = {pattern: /\bset(Timeout|Interval|Immediate)\(/, why: 'timers'};
const asynchronous = {pattern: /\basync\b|\bawait\b/, why: 'async'};
const react = ['ink', 'react'];

const rooms: Readonly<Record<string, Room>> = {
  // Of findings only the type of their records, by which the compiler checks codes and placeholders.
  core: {rooms: [], types: ['findings'], packages: ['zod', 'p-map'], noNode: io, banned: [clock, timers]},
  text: {rooms: ['core'], packages: [], noNode: ['*'], banned: [clock, timers, asynchronous]},
  // The catalogue also imports the `*.findings.ts` files of other directories; see `complaint`.
  findings: {rooms: ['core'], types: ['probes'], packages: [], noNode: ['*'], banned: [clock, timers, asynchronous]},
  config: {
    rooms: ['core', 'text'],
    packages: ['diff', 'yaml', 'zod'],
    noNode: ['net', 'child_process', 'dns', 'http', 'https', 'tls'],
  },
  transport: {
    rooms: ['core', 'text'],
    types: ['config'],
    packages: ['ssh2', 'mysql2', 'mysql2/promise', 'ioredis', 'fast-xml-parser'],
  },
  // Facts of the cluster, each decided once from what was read.
  cluster: {
    rooms: ['core', 'text'],
    types: ['config'],
    packages: [],
    noNode: ['*'],
    banned: [clock, timers, asynchronous],
  },
  probes: {
    rooms: ['core', 'text', 'cluster'],
    types: ['config', 'transport'],
    packages: ['fast-xml-parser', 'zod'],
    noNode: ['fs', 'fs/promises', 'net', 'child_process'],
  },
  actions: {
    rooms: ['core', 'text', 'cluster'],
    types: ['config', 'probes'],
    packages: ['eta'],
    noNode: io.filter((name) => name !== 'fs'),
    banned: [clock, timers, asynchronous],
  },
  incidents: {
    rooms: ['core', 'text', 'cluster'],
    types: ['config'],
    packages: [],
    noNode: ['*'],
    banned: [clock, timers, asynchronous],
  },
  monitor: {
    rooms: ['core', 'text', 'cluster', 'probes', 'incidents'],
    types: ['config', 'transport'],
    packages: [],
    noNode: io,
  },
  ansible: {rooms: ['core', 'text', 'config'], packages: ['p-map', 'yaml', 'zod']},
  discover: {rooms: ['core', 'text', 'config', 'cluster', 'probes', 'transport'], packages: ['yaml']},
  doctor: {rooms: ['core', 'text', 'config', 'probes', 'actions'], types: ['transport'], packages: []},
  workload: {rooms: ['core', 'text', 'transport', 'probes'], types: ['config'], packages: []},
  report: {
    rooms: ['core', 'text', 'transport', 'probes', 'incidents', 'runner', 'workload'],
    types: ['config'],
    packages: [],
  },
  bundle: {rooms: ['core', 'text'], packages: ['zod']},
  operate: {rooms: ['bundle', 'core', 'text', 'config', 'transport', 'monitor', 'actions', 'runner'], packages: []},
  runner: {
    rooms: ['bundle', 'core', 'text', 'transport'],
    types: ['config'],
    packages: [
      'diff',
      'zod',
      'env-paths',
      '@peculiar/asn1-schema',
      '@peculiar/asn1-x509',
      '@peculiar/x509',
      'reflect-metadata',
    ],
  },
  // The services that run slurmctld under the lease, on the controllers.
  supervisor: {rooms: ['core'], packages: []},
  launch: {rooms: ['core', 'main.ts'], packages: []},
  state: {rooms: ['core', 'text', 'incidents'], packages: []},
  keys: {rooms: ['core', 'text'], packages: [], noNode: ['*']},
  views: {
    rooms: ['core', 'text', 'cluster', 'incidents', 'state', 'keys'],
    packages: [...react, 'string-width'],
    noNode: ['*'],
    banned: [clock, timers, {pattern: /\bawait\b/, why: 'await'}, {pattern: /\bprocess\./, why: 'process'}],
  },
  lab: {rooms: ['bundle', 'core', 'text', 'config'], packages: ['yaml', 'zod']},
  cli: {
    rooms: [
      'ansible',
      'bundle',
      'core',
      'text',
      'config',
      'transport',
      'cluster',
      'probes',
      'actions',
      'runner',
      'monitor',
      'operate',
      'incidents',
      'state',
      'keys',
      'discover',
      'doctor',
      'workload',
      'report',
      'lab',
      'launch',

      'version.ts',
    ],
    packages: ['commander', 'zod', 'string-width', 'env-paths', 'diff'],
  },
  system: {rooms: ['core'], types: ['text'], packages: ['execa']},
  bricks: {rooms: ['core', 'cluster'], packages: ['zod']},
  disks: {rooms: ['core', 'bricks'], packages: []},
  backup: {rooms: ['core'], packages: []},
  'user-checks': {rooms: ['core', 'portal'], packages: ['zod']},
  peer: {rooms: ['core', 'text', 'config', 'transport', 'portal'], packages: ['zod']},
  'galera-comparison': {
    rooms: ['core', 'text', 'config', 'transport', 'cluster', 'probes', 'peer', 'galera-recovery'],
    packages: ['zod', 'mysql2'],
  },
  'catch-up': {
    rooms: ['core', 'text', 'config', 'transport', 'actions', 'operate', 'runner'],
    packages: [],
  },
  'galera-recovery': {
    rooms: ['core', 'text', 'config', 'transport', 'cluster', 'operate', 'runner', 'peer'],
    packages: ['zod'],
  },
  portal: {
    rooms: [
      'core',
      'text',
      'config',
      'transport',
      'cluster',
      'probes',
      'actions',
      'runner',
      'monitor',
      'operate',
      'incidents',
      'workload',
      'report',

      'version.ts',
    ],
    packages: [
      'zod',
      'fastify',
      '@fastify/helmet',
      '@fastify/rate-limit',
      '@fastify/cookie',
      '@fastify/static',
      '@fastify/websocket',
      '@fastify/swagger',
      '@fastify/multipart',
      'jose',
      'fast-json-patch',
      'lru-cache',
      '@tus/server',
      'prom-client',
      'openid-client',
      'otpauth',
      'reflect-metadata',
      '@peculiar/x509',
      'nodemailer',
      'http-proxy-3',
      'ws',
      '@node-saml/node-saml',
      'fast-xml-parser',
      'mysql2',
      'mysql2/promise',
      'ioredis',
    ],
  },
};

/** What every room may use: pure functions of the configuration, and the texts of templates and programs. */
const pureConfig = new Set([
  'config/hosts.ts',
  'config/nearest.ts',
  'config/networks.ts',
  'config/people.ts',
  'config/power.ts',
  'config/probe-user.ts',
  'config/public-config.ts',
  'config/setting-keys.ts',
  'config/slurm-options.ts',
  'config/software.ts',
  'config/spellings.ts',
  'config/storage.ts',
  'config/portal-names.ts',
  'config/portal-storage.ts',
  'config/trusted-hosts.ts',
  'config/user-checks.ts',
  'assets.ts',
]);

type Import = {readonly file: string; readonly target: string; readonly typeOnly: boolean; readonly dynamic: boolean};

function sources(directory: string): readonly string[] {
  return readdirSync(directory).flatMap((name) => {
    const path = join(directory, name);
    return statSync(path).isDirectory() ? sources(path) : /\.tsx?$/.test(name) ? [path] : [];
  });
}

function importsOf(path: string): readonly Import[] {
  const text = readFileSync(path, 'utf8');
  const file = relative(src, path);
  const found: Import[] = [];
  const pattern =
    /(?:^|\n)\s*(?:import|export)\s+(type\s+)?([^'";]*?)\s*from\s*['"]([^'"]+)['"]|(?:^|\n)\s*import\s*['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]\s*\)/g;
  for (const match of text.matchAll(pattern)) {
    const target = match[3] ?? match[4] ?? match[5] ?? '';
    const names = match[2] ?? '';
    const allTypes =
      /^\{[^}]*\}$/.test(names.trim()) &&
      names
        .replace(/[{}]/g, '')
        .split(',')
        .filter((name) => name.trim() !== '')
        .every((name) => name.trim().startsWith('type '));
    found.push({file, target, typeOnly: match[1] !== undefined || allTypes, dynamic: match[5] !== undefined});
  }
  return found;
}

/** `src/` path of a relative import, or the package's name. */
function resolved(
  one: Import,
):
  | {readonly kind: 'room'; readonly path: string; readonly room: string}
  | {readonly kind: 'package'; readonly name: string} {
  if (!one.target.startsWith('.')) return {kind: 'package', name: one.target};
  const path = ungrouped(relative(src, resolve(src, one.file, '..', one.target)));
  return {kind: 'room', path, room: path.split('/')[0] ?? ''};
}

/** The catalogue of findings imports these directories, or what it imports does. */
const belowCatalogue = ['config', 'transport', 'cluster', 'probes', 'actions', 'doctor'];

const onControllers = [
  'portal',
  'catch-up',
  'backup',
  'bricks',
  'disks',
  'peer',
  'galera-comparison',
  'galera-recovery',
  'user-checks',
];

function complaint(room: string, rule: Room, one: Import): string | undefined {
  const target = resolved(one);
  const says = `${one.file} imports ${one.target}`;
  if (target.kind === 'package') {
    if (target.name.startsWith('node:')) {
      const name = target.name.slice('node:'.length);
      const bad = rule.noNode?.includes('*') === true || rule.noNode?.includes(name) === true;
      return bad && !one.typeOnly ? says : undefined;
    }
    const base = target.name
      .split('/')
      .slice(0, target.name.startsWith('@') ? 2 : 1)
      .join('/');
    return rule.packages.includes(base) || rule.packages.includes(target.name) || one.typeOnly ? undefined : says;
  }
  if (target.room === room || rule.rooms.includes(target.room) || pureConfig.has(target.path)) return undefined;
  if (room === 'findings' && target.path.endsWith('.findings.ts')) return undefined;
  if (target.room === 'findings' && rule.rooms.includes('text') && !belowCatalogue.includes(room)) return undefined;
  if (target.room === 'system' && rule.noNode?.includes('*') !== true && !['core', 'actions'].includes(room))
    return undefined;
  if (one.typeOnly && rule.types?.includes(target.room) === true) return undefined;
  // The console is the one thing that the command line loads by a dynamic import.
  if (
    room === 'cli' &&
    target.room === 'views' &&
    (one.dynamic || one.file === 'terminal/cli/console.ts' || one.file.startsWith('terminal/cli/console/'))
  )
    return undefined;
  // The web services are loaded only by the commands that serve (docs/development/web-services.md).
  if (room === 'cli' && onControllers.includes(target.room) && (one.dynamic || one.typeOnly)) return undefined;
  return says;
}

/**
 * What the pages in the browser (`browser/`) may take from the program: pure parts of core, text and report, so that a finding is told in the very
 * same words as in the terminal, and types of the services.
 */
const browserPackages = [
  'react',
  'react-dom',
  'react-dom/client',
  '@mantine/core',
  '@mantine/core/styles.css',
  '@mantine/charts',
  '@mantine/hooks',
  '@mantine/notifications',
  '@tabler/icons-react',
  'recharts',
  'fast-json-patch',
  'zod/mini',
  'tus-js-client',
  '@codemirror/commands',
  '@codemirror/search',
  '@codemirror/state',
  '@codemirror/view',
  'qrcode.react',
  '@novnc/novnc',
  '@novnc/novnc/lib/rfb',
  '@xterm/xterm',
  '@xterm/xterm/css/xterm.css',
  '@xterm/addon-fit',
];

function browserComplaint(one: Import): string | undefined {
  const says = `browser/${relative(web, resolve(src, one.file))} imports ${one.target}`;
  if (!one.target.startsWith('.')) return browserPackages.includes(one.target) ? undefined : says;
  const path = resolve(src, one.file, '..', one.target);
  if (path.startsWith(`${web}/`)) return undefined;
  const room = ungrouped(relative(src, path)).split('/')[0] ?? '';
  if (room === 'portal') return one.typeOnly ? undefined : says;
  if (!['core', 'text', 'findings', 'report'].includes(room)) return says;
  return one.typeOnly || reachesOnlyPure(path) ? undefined : `${says}, which needs node or zod`;
}

/** Whether that file, and all that it imports with values, can run in a browser. */
function reachesOnlyPure(path: string, seen = new Set<string>()): boolean {
  if (seen.has(path)) return true;
  seen.add(path);
  return importsOf(path)
    .filter(({typeOnly}) => !typeOnly)
    .every(({target}) => target.startsWith('.') && reachesOnlyPure(resolve(path, '..', target), seen));
}

/** Every node of every source file. */
const parsed = sources(src).map((path) => {
  const nodes: SyntaxNode[] = [];
  const visit = (node: unknown): void => {
    if (typeof node !== 'object' || node === null) return;
    if ('type' in node) nodes.push(node as SyntaxNode);
    Object.values(node).forEach(visit);
  };
  visit(parseAst(readFileSync(path, 'utf8'), {lang: path.endsWith('x') ? 'tsx' : 'ts'}, path));
  return {file: relative(src, path), nodes};
});

type SyntaxNode = {type: string; value?: string; quasis: {value: {raw: string}}[]};

describe('the layout', () => {
  it('lets the browser take pure parts of core and text and types of the services, nothing else', () => {
    const files = sources(web);
    expect(files.length).toBeGreaterThan(0);
    expect(files.flatMap(importsOf).flatMap((one) => browserComplaint(one) ?? [])).toEqual([]);
  });

  it('lets an application of the browser import nothing of another one', () => {
    const crossing = sources(web)
      .flatMap(importsOf)
      .filter(({file, target}) => target.startsWith('.') && appOf(resolve(src, file)) !== 'shared')
      .filter(({file, target}) => {
        const other = appOf(resolve(src, file, '..', target));
        return other !== undefined && other !== 'shared' && other !== appOf(resolve(src, file));
      });
    expect(crossing).toEqual([]);
    const upwards = sources(join(web, 'shared'))
      .flatMap(importsOf)
      .filter(({file, target}) => target.startsWith('.') && appOf(resolve(src, file, '..', target)) !== 'shared')
      .filter(({file, target}) => resolve(src, file, '..', target).startsWith(`${web}/`));
    expect(upwards).toEqual([]);
  });

  for (const [room, rule] of Object.entries(rooms)) {
    const files = sources(src).filter((path) => ungrouped(relative(src, path)).startsWith(`${room}/`));

    it(`${room} imports only what it may`, () => {
      const complaints = files.flatMap(importsOf).flatMap((one) => complaint(room, rule, one) ?? []);
      expect(complaints).toEqual([]);
    });

    for (const {pattern, why} of rule.banned ?? []) {
      it(`${room} does without ${why}`, () => {
        const hits = files
          .filter((path) => pattern.test(withoutComments(readFileSync(path, 'utf8'))))
          .map((path) => relative(src, path));
        expect(hits).toEqual([]);
      });
    }
  }

  it('has no room that these rules do not know', () => {
    const known = new Set([
      ...Object.keys(rooms),
      'assets.ts',

      'main.ts',
      'version.ts',
    ]);
    const found = readdirSync(src).flatMap((name) => (groups.includes(name) ? readdirSync(join(src, name)) : [name]));
    expect(found.filter((name) => !known.has(name))).toEqual([]);
  });

  it.each([
    // The others read Korean: units of time, and the sound before a particle.
    [
      'what is said in Korean',
      /[가-힣]/,
      ['text/', '.findings.ts', 'config/spellings.ts', 'core/slurm-units.ts', 'core/korean-particles.ts'],
    ],
    // A keepalived that reloads runs, and is no target for the address.
    ['whether a unit runs', /\.active [=!]== 'active'/, ['core/service.ts', 'actions/keepalived/candidates.ts']],
    ['a majority', /Math\.floor\([^;]* \/ 2\) \+ 1/, ['core/service.ts']],
    ['who holds the address', /\.vipOn !==? null/, ['cluster/keepalived.ts', 'probes/keepalived/']],
    ['whether a database is Primary', /\['wsrep_cluster_status'\] [=!]==/, ['cluster/mariadb.ts']],
    ['which role a Redis has', /\['role'\] [=!]==/, ['cluster/', 'probes/redis/', 'views/']],
    // Two sockets with frames of their own, and ssh's keys (docs/decisions/0030-where-the-layout-stops.md).
    [
      'a length before bytes',
      /readUInt32BE/,
      [
        'transport/peer-protocol.ts',
        'portal/helpers/user/wire.ts',
        'transport/known-hosts.ts',
        'core/ssh-public-key.ts',
        'supervisor/state/job-state.ts',
        'supervisor/state/accounting-index.ts',
      ],
    ],
    ['which sentence a string was made from', /\bphrases\b[^'\n]*from '/, ['text/stored.ts']],
    ['who writes the heartbeat of Slurm', /heartbeat\??\.index\]/, ['cluster/slurm.ts', 'probes/slurm/', 'views/']],
  ])('decides %s in one place', (_, pattern, homes) => {
    const elsewhere = sources(src)
      .map((path) => relative(src, path))
      .filter(
        (path) =>
          !homes.some((home) => ungrouped(path).startsWith(home) || path.endsWith(home)) &&
          pattern.test(readFileSync(join(src, path), 'utf8')),
      );
    expect(elsewhere).toEqual([]);
  });

  it.each([
    [
      'sleeping',
      /import \{[^}]*setTimeout[^}]*\} from 'node:timers\/promises'|await new Promise.*setTimeout/,
      ['system/sleep.ts'],
    ],
    [
      'retrying',
      /\n( +)(for|while) \((?:(?!\n {0,2}\})[\s\S])*?\n\1 +(if .*)?await (\w+\.)*sleep\(/,
      [
        'system/retry.ts',
        // Its loops wait on the simulator's time, and end with the lease or the term.
        'supervisor/',
        // These do their work at intervals, whatever its result.
        'bricks/run-brick-helpers.ts',
        'monitor/follow-galera.ts',
        'portal/alerts/job-mail/run-job-mail.ts',
        'portal/helpers/probes/look-client.ts',
        'portal/realtime/event-publisher.ts',
        'probes/keepalived/checks.ts',
        'runner/drill/',
        'runner/lock/heartbeat.ts',
        'runner/record/follow-journal.ts',
        'runner/stop-reasons.ts',
        'transport/follow.ts',
        'user-checks/run-user-checks.ts',
      ],
    ],
    ['running a process', /from 'execa'|\b(execFile|execFileSync|execSync|spawnSync)\b/, ['system/run-process.ts']],
    [
      'starting a process',
      /from 'node:child_process'/,
      // These processes are detached, run beside their caller, or take over the terminal.
      [
        'bricks/',
        'cli/console/terminal-command.ts',
        'cli/run/lab-power.ts',
        'cli/status-keeper.ts',
        'lab/',
        'portal/alerts/command.ts',
        'portal/apps/sessions.ts',
        'runner/spawn-runner.ts',
        'supervisor/system/launcher.ts',
        'supervisor/system/linux.ts',
        'transport/proxy-command.ts',
      ],
    ],
    [
      'an HTTP request',
      /await fetch\(|import \{[^}]*\b(request|get)\b[^}]*\} from 'node:https?'/,
      // The second file contains a script for the browser.
      ['system/http-request.ts', 'portal/apps/entry.ts'],
    ],
    [
      'replacing a file',
      /writeFile(Sync)?\((`[^`]*`|\w+),[^;]*;[^}]*rename(Sync)?\(\2,/,
      // The supervisor's files are in memory, where a sync would only wait for the thread pool.
      ['system/write-durably.ts', 'supervisor/'],
    ],
  ])('has one implementation of %s', (_, pattern, homes) => {
    const found = sources(src)
      .filter((path) => pattern.test(readFileSync(path, 'utf8')))
      .map((path) => ungrouped(relative(src, path)));
    expect(found).not.toEqual([]);
    expect(found.filter((path) => !homes.some((home) => path.startsWith(home)))).toEqual([]);
  });

  it('keeps programs in shell and Perl as files', () => {
    const keywords = /\b(if|elif) .*[;\n] *then\b|\b(for|while|until) .*[;\n] *do\b.*\bdone\b|\besac\b|\bmy ?[($]/s;
    const inline = parsed.flatMap(({file, nodes}) =>
      nodes
        .filter(({type, value}) => type === 'TemplateLiteral' || (type === 'Literal' && typeof value === 'string'))
        .filter(({value, quasis}) => keywords.test(value ?? quasis.map((piece) => piece.value.raw).join('_')))
        .map(() => file),
    );
    // Both are printed for the operator's own shell, never sent.
    expect([...new Set(inline)].sort()).toEqual(['terminal/cli/completion.ts', 'terminal/cli/old-lines/aliases.ts']);
  });

  it('has no circle of imports', () => {
    // The types of core describe each other, and the finding codes are the keys of the catalogue.
    const counts = ({file, typeOnly, dynamic}: Import) => !dynamic && !(typeOnly && file.startsWith('base/core/'));
    const needs = new Map(
      sources(src).map((path) => [
        path,
        importsOf(path)
          .filter(counts)
          .map(({target}) => resolve(path, '..', target)),
      ]),
    );
    for (let before = 0; before !== needs.size; ) {
      before = needs.size;
      for (const [path, targets] of needs) if (!targets.some((each) => needs.has(each))) needs.delete(path);
    }
    expect([...needs.keys()]).toEqual([]);
  });

  it('gives a Permit to nobody but the Runner', () => {
    const makers = sources(src)
      .filter((path) => /new Permit\(/.test(readFileSync(path, 'utf8')))
      .map((path) => relative(src, path));
    expect(makers).toEqual(['engine/runner/permit.ts']);
  });

  it('has no file named after a drawer', () => {
    const drawers = [...sources(src), ...sources(web)].filter((path) =>
      /\/(utils?|helpers?|common|manager|misc)\.tsx?$/.test(path),
    );
    expect(drawers).toEqual([]);
  });

  it('opens every file with a sentence that says what it is for', () => {
    const silent = [...sources(src), ...sources(web)]
      .filter((path) => !/^(#!.*\n)?\/\/ \S/.test(readFileSync(path, 'utf8')))
      .map((path) => relative(src, path));
    expect(silent).toEqual([]);
  });
});

/** First folder below browser/; undefined outside of it. */
function appOf(path: string): string | undefined {
  return path.startsWith(`${web}/`) ? relative(web, path).split('/')[0] : undefined;
}

function withoutComments(text: string): string {
  return text
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/(^|\s)\/\/[^\n]*/g, '$1')
    .replace(/'[^'\n]*'|"[^"\n]*"/g, "''");
}

describe('what the sources say of documents', () => {
  const root = resolve(src, '..');
  const everywhere = [src, web, join(root, 'test'), join(root, 'scripts')].flatMap(sources);
  const self = join(root, 'test/architecture.test.ts');

  it('can be looked up: each page and section that a comment names is there', () => {
    const missing = everywhere
      .filter((path) => path !== self)
      .flatMap((path) =>
        [...readFileSync(path, 'utf8').matchAll(/docs\/([\w/-]+\.md)(?:#([\w-]+))?/g)]
          .filter(([, page = '', section]) => !hasSection(join(root, 'docs', page), section))
          .map(([named]) => `${relative(root, path)}: ${named}`),
      );
    expect(missing).toEqual([]);
  });

  it('names no section of a page that is not in the repository', () => {
    // Standards have sections too, and say which.
    const standard = /RFC \d|ECMA-\d|NIST|CSP3|UI Events/;
    const bare = everywhere
      // It holds that the sign survives a build.
      .filter((path) => path !== self && !path.endsWith('ascii-only.test.ts'))
      .flatMap((path) =>
        readFileSync(path, 'utf8')
          .split('\n')
          .filter((line) => line.includes('§') && !standard.test(line))
          .map((line) => `${relative(root, path)}: ${line.trim()}`),
      );
    expect(bare).toEqual([]);
  });

  it('finds each file that the documents name', () => {
    const pages = readdirSync(join(root, 'docs'), {recursive: true, encoding: 'utf8'}).filter((name) =>
      name.endsWith('.md'),
    );
    const gone = pages.flatMap((page) =>
      [
        ...readFileSync(join(root, 'docs', page), 'utf8').matchAll(
          /`((?:src|browser|test|templates|scripts)\/[\w./-]+)`/g,
        ),
      ]
        .filter(([, path = '']) => !existsSync(join(root, path)))
        .map(([, path]) => `docs/${page}: ${path}`),
    );
    expect(gone).toEqual([]);
  });
});

/** Whether that page is there, with a heading of that name as GitHub makes anchors of headings. */
function hasSection(page: string, section: string | undefined): boolean {
  if (!existsSync(page)) return false;
  const headings = readFileSync(page, 'utf8').matchAll(/^#{1,6} (.*)$/gm);
  const anchors = [...headings].map(([, title = '']) =>
    title
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
  return section === undefined || anchors.includes(section);
}
