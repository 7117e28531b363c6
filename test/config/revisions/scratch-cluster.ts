// A cluster whose hosts are scratch directories. The stages that record a revision run their real programs there.

import {spawnSync} from 'node:child_process';
import {existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {onTestFinished} from 'vitest';
import {HpchaError} from '../../../src/base/core/error.ts';
import type {Plan} from '../../../src/base/core/plan.ts';
import {revealContent} from '../../../src/base/core/secret.ts';
import {emptySnapshot} from '../../../src/base/core/snapshot.ts';
import {allHosts} from '../../../src/engine/config/hosts.ts';
import {loadConfig} from '../../../src/engine/config/load.ts';
import {revisionContents} from '../../../src/engine/operate/revisions/contents.ts';
import {planWithRevisions} from '../../../src/engine/operate/revisions/plan-with-revisions.ts';
import {stateDirectory} from '../../../src/engine/runner/record/run-directory.ts';
import type {Transport} from '../../../src/engine/transport/host.ts';
import {readOptions} from '../../../src/terminal/cli/options.ts';

export const firstText = `# The cluster.
cluster: {name: demo}
environment:
  REDIS_PASSWORD: first-redis-secret
  DB_SLURM_PASSWORD: first-slurm-secret
nodes:
  controllers:
    - {hostname: s1, ip_address: 10.0.0.1}
    - {hostname: s2, ip_address: 10.0.0.2}
    - {hostname: s3, ip_address: 10.0.0.3}
  compute_nodes:
    - {hostname: n1, ip_address: 10.0.0.11, cpus: 2, memory: 1000}
network: {vip: 10.0.0.100}
database: {password: first-database-secret}
redis: {password: "\${REDIS_PASSWORD}"}
web: {session_secret: first-session-secret-of-32-characters}
slurm:
  partitions:
    - {name: short, default: true, max_time: "04:00:00"}
users:
  - {name: kim, uid: 2001}
`;

export function scratchCluster() {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'hpcha-revisions-')));
  onTestFinished(() => rmSync(root, {recursive: true}));
  const down = new Set<string>();
  const pathOn = (host: string, path: string) => join(root, host, path);
  const write = (path: string, text: string) => {
    mkdirSync(dirname(path), {recursive: true});
    writeFileSync(path, text, {mode: 0o600});
  };
  const run = (host: string, [program = '', ...args]: readonly string[], input = '') => {
    if (down.has(host)) throw new HpchaError({code: 'unreachable', where: host, what: 'down'});
    const words = args.map((word) => (word.startsWith('/') ? pathOn(host, word) : word));
    const {status, stdout, stderr} = spawnSync(program, words, {input, encoding: 'utf8'});
    return {exitCode: status, stdout, stderr};
  };
  const inspector = (host: string) => ({
    host,
    inspect: async (argv: readonly string[]) => run(host, argv),
    readFile: async (path: string) =>
      existsSync(pathOn(host, path)) ? {content: readFileSync(pathOn(host, path), 'utf8')} : null,
  });
  const transport = {
    connection: (host: string) => ({host, inspector: inspector(host)}),
    close: async () => undefined,
  } as unknown as Transport;
  const {signal} = new AbortController();
  let epoch = 0;

  function administrator(name: string, text?: string, variables: Record<string, string> = {}) {
    const directory = join(root, name);
    const path = join(directory, 'cluster.yaml');
    const env: Record<string, string> = {HOME: directory, XDG_STATE_HOME: join(directory, 'state'), ...variables};
    mkdirSync(directory);
    if (text !== undefined) write(path, text);
    const read = (file = 'cluster.yaml') => readFileSync(join(directory, file), 'utf8');

    async function plan(input: object = {}, edited?: string, action = 'phases', stored?: object) {
      const loaded = await loadConfig(path, env, edited);
      const {config} = loaded;
      const source = {...loaded.source, stored};
      const empty = emptySnapshot('demo', 0);
      const survey = Object.fromEntries(
        allHosts(config).map(({hostname}) => [
          hostname,
          down.has(hostname)
            ? {kind: 'lost', error: {code: 'unreachable', where: hostname, what: 'down'}}
            : {kind: 'seen', value: {}},
        ]),
      );
      const context = {snapshot: {...empty, hosts: {...empty.hosts, survey}}, config, input, overrides: []};
      const deps = {config, source, transport, state: stateDirectory(env)};
      return {source, result: await planWithRevisions(action, context as never, deps, signal)};
    }

    /** Returns the refusal, or the plan that was executed. It stops before the stage `failsAt`. */
    async function apply({failsAt = '', input = {}, edited = undefined as string | undefined, action = 'phases'} = {}) {
      const {source, result} = await plan(input, edited, action);
      if (result.kind === 'refusal') return result;
      epoch += 1;
      const lock = {
        opId: `run-${epoch}`,
        action,
        operator: `${name}@desk`,
        startedAt: '2027-01-08T09:00:00.000Z',
        epoch,
      };
      const controllers = ['s1', 's2', 's3'];
      for (const host of controllers) write(pathOn(host, '/run/hpcha/op.json'), `${JSON.stringify(lock)}\n`);
      execute(
        result.plan,
        await revisionContents(result.plan, source, controllers.map(transport.connection), signal),
        failsAt,
      );
      return result;
    }

    /** Runs the function of a command, and returns its exit code and everything that it has printed. */
    async function command(
      handler: (io: never, options: never, args: never) => Promise<number>,
      options = {},
      args?: unknown,
    ) {
      let output = '';
      const print = (more: string) => {
        output += more;
      };
      const io = {stdout: print, stderr: print, env, cwd: directory, signal};
      const all = readOptions({optsWithGlobals: () => ({config: [path], lang: 'en', ...options})} as never);
      return {code: await handler(io as never, all as never, args as never), output};
    }

    return {
      ...{directory, path, env, read, plan, apply, command},
      write: (content: string, file = 'cluster.yaml') => write(join(directory, file), content),
      edit: (from: string, to: string) => write(path, read().replace(from, to)),
      addUser: (user: string, uid: number) => write(path, `${read()}  - {name: ${user}, uid: ${uid}}\n`),
    };
  }

  function execute({stages, steps}: Plan, secrets: Parameters<typeof revealContent>[1], failsAt: string): void {
    for (const stage of stages.filter(({when}) => when === undefined)) {
      if (stage.id === failsAt) return;
      for (const {on, operation} of steps.filter((step) => step.stage === stage.id)) {
        if (operation.kind === 'file') write(pathOn(on, operation.path), revealContent(operation.content, secrets));
        if (operation.kind !== 'exec' || !operation.argv[3]?.match(/^hpcha-revisions-(store|set-aside)/)) continue;
        if (run(on, operation.unless.argv).exitCode === 0) continue;
        const {stderr} = run(on, operation.argv, revealContent(operation.stdin ?? [], secrets));
        if (run(on, operation.unless.argv).exitCode !== 0) throw new Error(`${on}: ${stderr}`);
      }
    }
  }

  return {
    down,
    transport,
    administrator,
    pathOn,
    read: (host: string, path: string) => readFileSync(pathOn(host, path), 'utf8'),
  };
}
