// The whole site for browser tests: the real services and the built pages behind one loopback port, with everything outside of them in memory.

import {chmodSync, mkdtempSync, rmSync} from 'node:fs';
import {HpchaError} from '../../../../src/base/core/error.ts';
import {Secret} from '../../../../src/base/core/secret.ts';
import {type WebServiceName, webServices} from '../../../../src/base/core/web/services.ts';
import {decodeValue} from '../../../../src/base/text/json-codec.ts';
import {buildApp} from '../../../../src/portal/app/build-app.ts';
import type {AppDeps, RegisterService, WebApp} from '../../../../src/portal/app/web-app.ts';
import {makePasswords} from '../../../../src/portal/auth/passwords.ts';
import {registerAuthWith} from '../../../../src/portal/auth/register-auth.ts';
import type {User} from '../../../../src/portal/auth/user.ts';
import {makeRegisterFiles} from '../../../../src/portal/files/register-files.ts';
import {makeRegisterJobs} from '../../../../src/portal/jobs/register-jobs.ts';
import {registerMetricsWith} from '../../../../src/portal/metrics/register-metrics.ts';
import {pagesOf} from '../../../../src/portal/pages/register-pages.ts';
import type {LiveEvent} from '../../../../src/portal/realtime/live-events.ts';
import {registerRealtimeWith} from '../../../../src/portal/realtime/register-realtime.ts';
import {type InternalSnapshot, snapshotPath} from '../../../../src/portal/realtime/serve-internal.ts';
import {makeVerifyToken} from '../../../../src/portal/session/verify-token.ts';
import type {WebSettings} from '../../../../src/portal/settings.ts';
import {MemoryEventStore} from '../../../portal/realtime/memory-event-store.ts';
import {openAsSocket} from '../../../portal/support/as-socket.ts';
import {memorySecondFactors, noPam} from '../../../portal/support/memory-sign-in.ts';
import {memoryAttempts, memoryHistory, memorySessions, memoryUsers} from '../../../portal/support/memory-stores.ts';
import {makeTestKey, testSettings} from '../../../portal/support/test-service.ts';
import {labConfig} from '../../../support/lab-config.ts';
import {type ActHelper, makeActHelper} from './act-helper.ts';
import {helperReader, type Moment, makeCluster, otherControllers} from './cluster.ts';
import {type Front, openFront} from './front.ts';
import {memoryRedis} from './memory-redis.ts';
import {accounts, somePeople} from './people.ts';
import {startPrometheus} from './prometheus.ts';
import {makeSlurm, type Slurm, someJobs} from './slurm.ts';
import {makeStorage, type Storage} from './storage.ts';

export type Site = Pick<Front, 'origin' | 'seen' | 'away' | 'faults' | 'live'> & {
  readonly front: Front;
  readonly slurm: Slurm;
  readonly storage: Storage;
  readonly runs: ActHelper['runs'];
  /** Redis answers nobody: no session begins, goes on or ends, no event is told. */
  readonly redisAway: (isAway: boolean) => void;
  /** The database of users answers nobody. */
  readonly databaseAway: (isAway: boolean) => void;
  /** All sessions of that user end, as when an administrator signs them out. Services notice within five seconds. */
  readonly endSessions: (name: string) => Promise<void>;
  /** Time goes on for the services: ten minutes end every access token, twelve hours every session. */
  readonly pass: (ms: number) => void;
  readonly changeUser: (name: string, change: Partial<User>) => void;
  /** The cluster is in that state from now on. */
  readonly show: (moment: Moment) => void;
  readonly tell: (event: LiveEvent) => Promise<void>;
  /** Everything that the services wrote to their logs. */
  readonly log: readonly string[];
  readonly close: () => Promise<void>;
};

export type SiteOptions = {
  readonly port?: number;
  /** The outside provider: none where left out; one that works; one whose secret cannot be read. */
  readonly provider?: 'ready' | 'not-ready';
  readonly settings?: Partial<WebSettings>;
};

/** Needs root, as the helper that acts as other accounts does. Close it after the test. */
export async function openSite(options: SiteOptions = {}): Promise<Site> {
  const folder = mkdtempSync('/dev/shm/hpcha-site-');
  // The helper goes on as somebody else.
  chmodSync(folder, 0o755);
  const storage = makeStorage(`${folder}/storage`);
  const slurm = makeSlurm(`${folder}/slurm`, storage.home);
  someJobs(slurm);
  const [front, prometheus, cluster] = await Promise.all([openFront(options.port), startPrometheus(), makeCluster()]);
  const key = makeTestKey();
  const settings = testSettings(key.tokenKey, {
    controllers: [1, 2, 3].map((n) => ({hostname: `server${n}`, address: '127.0.0.1'})),
    origins: [front.origin],
    files: {mount: storage.mount, roots: ['home/{user}', 'shared'], maxUploadBytes: 64 * 2 ** 20},
    slurm: {enabled: true, bin: slurm.bin},
    prometheus: {url: prometheus.url},
    ...(options.provider === undefined
      ? {}
      : {oidc: {issuer: `${front.origin}/provider`, clientId: 'x', claim: 'name'}}),
    ...options.settings,
  });
  const helper = await openAsSocket(settings, accounts);
  let shift = 0;
  const now = (): number => Date.now() + shift;
  const passwords = makePasswords({memory: 64, passes: 1, parallelism: 1});
  const [users, sessions, attempts] = [memoryUsers(await somePeople(passwords)), memorySessions(), memoryAttempts()];
  const counted = behind(attempts, () => sessions.away);
  const events = new MemoryEventStore();
  const redis = memoryRedis(sessions, events);
  const log: string[] = [];
  const stop = new AbortController();
  const credentials: Readonly<Record<string, string | undefined>> = {
    jwt_seed: String(key.privateKey.export({format: 'jwk'}).d),
    session_key: 'a session key of these tests',
    second_factor_key: 'a key for the second factors of these tests',
    cluster_key: 'a cluster key of these tests',
    app_key: 'an app key of these tests',
    oidc_secret: options.provider === 'not-ready' ? '' : 'a secret of the provider',
  };
  const deps: AppDeps = {
    now,
    write: (line) => void log.push(line),
    redis: () => redis,
    credential: async (name) => {
      const value = credentials[name] ?? '';
      if (value === '') throw new HpchaError({code: 'config', where: name, what: 'the credential is empty'});
      return new Secret(value);
    },
    signal: stop.signal,
  };
  const act = makeActHelper(makeVerifyToken({tokenKey: settings.tokenKey, cluster: settings.cluster, now}));
  const config = labConfig();
  const [own] = config.nodes.controllers;
  if (own === undefined) throw new Error('the lab has no controllers');
  const reader = helperReader(own.hostname, slurm);
  const ask = async (): Promise<InternalSnapshot> => {
    const answer = await apps.get('realtime')?.inject(snapshotPath);
    if (answer?.statusCode !== 200) throw new Error('realtime does not answer');
    return decodeValue(answer.body) as InternalSnapshot;
  };
  const services: Readonly<Record<WebServiceName, RegisterService>> = {
    auth: registerAuthWith({
      history: memoryHistory(),
      users,
      sessions,
      attempts: counted,
      pam: noPam,
      secondFactors: memorySecondFactors(users),
      passwords,
      accounts: async (name) => (accounts[name] === undefined ? 'there is no such account' : undefined),
    }),
    jobs: makeRegisterJobs(helper.socketPath),
    files: makeRegisterFiles(helper.socketPath),
    realtime: registerRealtimeWith({config, own, reader, store: events, asked: () => 0, watch: cluster.watch}),
    metrics: registerMetricsWith({config, reader, ask, act: act.ask, peers: otherControllers}),
    dashboard: pagesOf('dashboard'),
    monitoring: pagesOf('monitoring'),
    admin: pagesOf('admin'),
  };
  const apps = new Map<WebServiceName, WebApp>();
  for (const service of webServices) {
    apps.set(service.name, await buildApp(service, settings, deps, services[service.name]));
  }
  front.serve(apps);
  const userNamed = (name: string): User => {
    const found = [...users.all.values()].find((user) => user.name === name);
    if (found === undefined) throw new Error(`there is no user ${name}`);
    return found;
  };
  return {
    origin: front.origin,
    seen: front.seen,
    away: front.away,
    faults: front.faults,
    live: front.live,
    front,
    slurm,
    storage,
    runs: act.runs,
    log,
    redisAway: (isAway) => {
      sessions.away = isAway;
      events.isDown = isAway;
    },
    databaseAway: (isAway) => {
      users.away = isAway;
    },
    endSessions: async (name) => {
      const {id} = userNamed(name);
      await sessions.raiseEpoch(id, await users.signOut(id));
    },
    pass: (ms) => {
      shift += ms;
    },
    changeUser: (name, change) => {
      const user = userNamed(name);
      users.all.set(user.id, {...user, ...change});
    },
    show: cluster.show,
    tell: async (event) => {
      const holder = events.holder ?? 'a test';
      await events.hold(holder);
      await events.tell(holder, [{event, subject: 'told by a test', known: null}]);
    },
    close: async () => {
      stop.abort();
      await front.close();
      for (const app of apps.values()) await app.close();
      await Promise.all([helper.close(), prometheus.close()]);
      rmSync(folder, {recursive: true, force: true});
    },
  };
}

/** The same store, which rejects everything while it is away. */
function behind<T extends object>(store: T, isAway: () => boolean): T {
  return new Proxy(store, {
    get: (target, name) => {
      if (isAway()) return async () => Promise.reject(new Error('Connection is closed.'));
      return Reflect.get(target, name);
    },
  });
}
